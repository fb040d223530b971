// The “Save for my class” button, which saves all of Loom as one file, along with any custom lessons.

import { useState, type ReactNode } from 'react';
import { classContent } from '../../../grading/class-file.ts';
import { t } from '../../../language/translate.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { Checkbox } from '../../components/fields.tsx';
import { useClassFile } from '../../panels/share/use-class-file.ts';
import { Button } from '../../components/button.tsx';
import { Modal } from '../../components/modal.tsx';
import { hasMistake, lessonTitle, useCustomScenes } from '../../state/library/custom-scenes.ts';
import type { CustomLesson } from '../../state/library/stored-scenes.ts';
import { LessonNote } from './lesson-note.tsx';

export function SaveForClass(): ReactNode {
  const { lessons } = useCustomScenes();
  const [isChoosing, setChoosing] = useState(false);
  const { status, save } = useClassFile();
  const saveWith = (scenes: readonly Scene[]): void => {
    setChoosing(false);
    save(classContent(null, scenes), scenes.length === 1 ? `loom-${scenes[0]?.id}` : 'loom');
  };
  return (
    <div className="teachers-save">
      <Button
        icon="download"
        onClick={() => (lessons.length === 0 ? saveWith([]) : setChoosing(true))}
      >
        {t('Save for my class')}
      </Button>
      <p role="status">
        {status || t('One file with all of Loom and your lessons, but no assignment.')}
      </p>
      <Modal
        className="dialog-narrow"
        title={t('Which of your lessons go into the file?')}
        about={t(
          'The built-in course is always there. Your challenges go without their solutions.',
        )}
        open={isChoosing}
        onClose={() => setChoosing(false)}
      >
        <LessonChoice lessons={lessons} save={saveWith} />
      </Modal>
    </div>
  );
}

interface ChoiceProps {
  readonly lessons: readonly CustomLesson[];
  readonly save: (scenes: readonly Scene[]) => void;
}

function LessonChoice({ lessons, save }: ChoiceProps): ReactNode {
  const [choices, setChoices] = useState<ReadonlyMap<string, boolean>>(new Map());
  const isChosen = (lesson: CustomLesson): boolean =>
    !hasMistake(lesson) && (choices.get(lesson.id) ?? lesson.sharedId === null);
  return (
    <>
      <div className="class-lessons">
        {lessons.map((lesson) => (
          <Checkbox
            key={lesson.id}
            checked={isChosen(lesson)}
            disabled={hasMistake(lesson)}
            onChange={(checked) => setChoices(new Map(choices).set(lesson.id, checked))}
          >
            {lessonTitle(lesson)} <LessonNote lesson={lesson} />
          </Checkbox>
        ))}
      </div>
      <div className="dialog-actions">
        <Button
          look="primary"
          icon="download"
          onClick={() => save(lessons.filter(isChosen).flatMap(({ scene }) => scene ?? []))}
        >
          {t('Save the file')}
        </Button>
      </div>
    </>
  );
}
