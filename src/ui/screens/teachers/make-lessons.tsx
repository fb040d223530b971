// Lists the ways to create a custom lesson (writing it, opening a file, or recording it in the workbench) or a puzzle.

import { useState } from 'react';
import { t } from '../../../language/translate.ts';
import { useScreenKind } from '../../components/use-size.ts';
import { navigate } from '../../navigation/navigate.ts';
import { askForFile } from '../../platform/file-text.ts';
import { openWorkbench } from '../../actions/cluster-screen.ts';
import { ActionRow, RowGroup } from '../course/row-group.tsx';
import { CopyLesson } from '../authoring/copy-lesson.tsx';
import { openEditor } from '../../state/library/editor-store.ts';
import type { ShowFeedback } from './list-rows.tsx';
import { openLesson } from '../../actions/files/open-file.ts';

export function MakeLessons({ say }: { readonly say: ShowFeedback }) {
  const { phone } = useScreenKind();
  const [isCopying, setCopying] = useState(false);
  const showError = (name: string, reason: string): void =>
    say(t('Loom could not open {name}. {reason}', { name, reason }));
  const openFile = async () => {
    const file = await askForFile('.yaml,.yml,.json,.loom,.txt', showError);
    if (file === null) return;
    const opened = await openLesson(file.text);
    if (!opened.ok) showError(file.name, opened.reason);
  };
  return (
    <RowGroup icon="add" title={t('Make your own')} about={t('A lesson is one short text file.')}>
      {!phone && (
        <>
          <ActionRow
            icon="console"
            title={t('Write a lesson')}
            about={t('Edit it beside its cluster')}
            onClick={() => openEditor()}
          />
          <ActionRow
            icon="book"
            title={t('Copy a built-in lesson')}
            about={t('Change a sentence, a question or a step')}
            onClick={() => setCopying(true)}
          />
        </>
      )}
      {isCopying && <CopyLesson close={() => setCopying(false)} edit={openEditor} />}
      <ActionRow
        icon="upload"
        title={t('Open a lesson from a file')}
        about={t('It can also be a challenge, a rule exercise, an experiment or a hand-in')}
        onClick={() => void openFile()}
      />
      <ActionRow
        icon="panels"
        title={t('Start from what you did')}
        about={t('In the workbench, choose Share, then Save as a lesson')}
        onClick={openWorkbench}
      />
      <ActionRow
        icon="lock"
        title={t('Start a puzzle')}
        about={t('Write a schedule, then choose Make a puzzle')}
        onClick={() => navigate({ screen: 'schedule', source: 'lost-update', mode: 'pessimistic' })}
      />
    </RowGroup>
  );
}
