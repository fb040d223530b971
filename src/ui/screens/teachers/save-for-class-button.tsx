// The “Save for my class” button, which saves all of Loom as one file, along with any custom lessons.

import { useState, type ReactNode } from 'react';
import { classContent } from '../../../grading/class-file.ts';
import { t } from '../../../language/translate.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { sceneTitle } from '../../../scenes/scene-words.ts';
import { Checkbox } from '../../components/fields.tsx';
import { useClassFile } from '../../panels/share/use-class-file.ts';
import { Button } from '../../components/button.tsx';
import { Modal } from '../../components/modal.tsx';
import { useCustomScenes } from '../../state/library/custom-scenes.ts';

export function SaveForClass(): ReactNode {
  const lessons = useCustomScenes(({ scenes }) => scenes);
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
  readonly lessons: readonly Scene[];
  readonly save: (scenes: readonly Scene[]) => void;
}

function LessonChoice({ lessons, save }: ChoiceProps): ReactNode {
  const [leftOut, setLeftOut] = useState<readonly string[]>([]);
  const toggle = (id: string): void =>
    setLeftOut(leftOut.includes(id) ? leftOut.filter((each) => each !== id) : [...leftOut, id]);
  return (
    <>
      <div className="class-lessons">
        {lessons.map(({ id, title }) => (
          <Checkbox key={id} checked={!leftOut.includes(id)} onChange={() => toggle(id)}>
            {sceneTitle({ id, title })}
          </Checkbox>
        ))}
      </div>
      <div className="dialog-actions">
        <Button
          look="primary"
          icon="download"
          onClick={() => save(lessons.filter(({ id }) => !leftOut.includes(id)))}
        >
          {t('Save the file')}
        </Button>
      </div>
    </>
  );
}
