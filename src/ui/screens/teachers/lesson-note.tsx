// The note beside a custom lesson's title. It says why a class would not get the lesson, or tells it from a namesake.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { hasMistake, lessonTitle, useCustomScenes } from '../../state/library/custom-scenes.ts';
import type { CustomLesson } from '../../state/library/stored-scenes.ts';
import { isRepeated } from './list-rows.tsx';

export function LessonNote({ lesson }: { readonly lesson: CustomLesson }): ReactNode {
  const { lessons } = useCustomScenes();
  if (lesson.sharedId !== null)
    return (
      <span className="road-item-note">{t('Older version of {id}', { id: lesson.sharedId })}</span>
    );
  if (hasMistake(lesson)) return <span className="link-warning">{t('Has a mistake')}</span>;
  const hasNamesake = isRepeated(lessonTitle(lesson), lessons.map(lessonTitle));
  return hasNamesake && <span className="road-item-note">{lesson.id}</span>;
}
