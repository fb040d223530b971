// Opens the editor with a copy of a built-in lesson.

import { useState, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { writeSceneText } from '../../../scenes/scene-yaml.ts';
import { Button } from '../../components/button.tsx';
import { Select } from '../../components/fields.tsx';
import { Modal } from '../../components/modal.tsx';
import { sceneOptions, useKnownGroups } from '../../state/library/known-scenes.ts';
import { customLesson, useCustomScenes } from '../../state/library/custom-scenes.ts';
import type { CustomLesson } from '../../state/library/stored-scenes.ts';

interface Props {
  readonly close: () => void;
  readonly edit: (lesson: CustomLesson | string) => void;
}

export function CopyLesson({ close, edit }: Props): ReactNode {
  const custom = useCustomScenes(({ scenes }) => scenes);
  const groups = useKnownGroups().filter(({ scenes }) => scenes !== custom);
  const [id, setId] = useState('');
  const builtIn = groups.flatMap(({ scenes }) => scenes);
  const chosen = builtIn.find((scene) => scene.id === id) ?? builtIn[0];
  if (chosen === undefined) return null;
  const copyId = `my-${chosen.id}`;
  // Reopen an existing copy if there is one, because a new copy would take its id.
  const existing = customLesson(copyId);
  const open = (): void => {
    close();
    edit(existing ?? writeSceneText({ ...chosen, id: copyId }));
  };
  return (
    <Modal
      className="dialog-narrow"
      title={t('Copy a built-in lesson')}
      about={t('The original stays as it is, and so do your own lessons.')}
      onClose={close}
    >
      <Select
        options={sceneOptions(groups)}
        className="input copy-lesson"
        aria-label={t('Lesson or challenge')}
        value={chosen.id}
        onChange={setId}
      />
      <div className="dialog-actions">
        <Button look="primary" onClick={open}>
          {existing === undefined ? t('Edit a copy') : t('Edit your copy')}
        </Button>
      </div>
    </Modal>
  );
}
