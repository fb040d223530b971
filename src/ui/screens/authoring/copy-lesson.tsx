// Opens the editor with a copy of a built-in lesson.

import { useState, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { Select } from '../../components/fields.tsx';
import { Modal } from '../../components/modal.tsx';
import { sceneOptions, useKnownGroups } from '../../state/library/known-scenes.ts';
import { useCustomScenes } from '../../state/library/custom-scenes.ts';
import { sceneText } from '../../actions/lesson/scene-file.ts';

interface Props {
  readonly close: () => void;
  readonly edit: (text: string) => void;
}

export function CopyLesson({ close, edit }: Props): ReactNode {
  const custom = useCustomScenes(({ scenes }) => scenes);
  const groups = useKnownGroups().filter(({ scenes }) => scenes !== custom);
  const [id, setId] = useState('');
  const builtIn = groups.flatMap(({ scenes }) => scenes);
  const chosen = builtIn.find((scene) => scene.id === id) ?? builtIn[0];
  if (chosen === undefined) return null;
  const copyId = `my-${chosen.id}`;
  // Reopen an existing copy if there is one, because a new copy with the same id would overwrite it.
  const existing = custom.find((scene) => scene.id === copyId);
  const open = async (): Promise<void> => {
    const text = await sceneText(existing ?? { ...chosen, id: copyId });
    close();
    edit(text);
  };
  return (
    <Modal
      className="dialog-narrow"
      title={t('Copy a built-in lesson')}
      about={t('The original stays as it is, and so do your drafts.')}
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
        <Button look="primary" onClick={() => void open()}>
          {existing === undefined ? t('Edit a copy') : t('Edit your copy')}
        </Button>
      </div>
    </Modal>
  );
}
