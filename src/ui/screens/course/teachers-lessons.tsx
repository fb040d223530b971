// Lists the lessons that a teacher has packaged into this file, above the course map.

import { useState, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { readSceneLink } from '../../../scenes/scene-link.ts';
import { sceneTitle } from '../../../scenes/scene-words.ts';
import { Button } from '../../components/button.tsx';
import { navigate } from '../../navigation/navigate.ts';
import { carriedLessons } from '../../navigation/page-meta.ts';

export function TeachersLessons(): ReactNode {
  const [lessons] = useState(() =>
    carriedLessons().map((source) => ({ source, read: readSceneLink(source) })),
  );
  if (lessons.length === 0) return null;
  return (
    <section className="road-assignments" aria-label={t('From your teacher')}>
      <h2>{t('From your teacher')}</h2>
      {lessons.map(({ source, read }) => (
        <Button
          key={source}
          icon={read.ok && read.scene.challenge !== null ? 'target' : 'book'}
          onClick={() => navigate({ screen: 'scene', source })}
        >
          <span className="ellipsis">
            {read.ok ? sceneTitle(read.scene) : t('A damaged lesson')}
          </span>
        </Button>
      ))}
    </section>
  );
}
