// The ways to get a lesson of one's own: writing it, opening a file, or saving what the visitor did.

import { useState } from 'react';
import { sceneOfRun } from '../../../browser/page/replays.ts';
import type { Session } from '../../../browser/protocol/session-types.ts';
import { readRecording } from '../../../lab/recording/recording-format.ts';
import { t } from '../../../language/translate.ts';
import { useScreenKind } from '../../components/use-size.ts';
import { askForFile } from '../../platform/file-text.ts';
import { freeSceneId, keepScene, useOwnScenes } from '../../state/library/own-scenes.ts';
import { clusterName } from '../../state/selection/cluster-name.ts';
import { useSession, useSessionState } from '../../state/cluster/live.ts';
import { ActionRow, Rows } from '../course/rows.tsx';
import { CopyLesson } from '../authoring/copy-lesson.tsx';
import { openEditor } from '../../state/library/editor-store.ts';
import type { Say } from './stored-rows.tsx';
import { openLesson } from '../../actions/files/open-file.ts';

interface Props {
  readonly say: Say;
  /** Takes away what was said last. */
  readonly forget: () => void;
}

export function MakeLessons({ say, forget }: Props) {
  const hasCluster = useSessionState().phase.name === 'running';
  const session = useSession();
  const { phone } = useScreenKind();
  const [isCopying, setCopying] = useState(false);
  const refuse = (name: string, reason: string): void =>
    say(t('Loom could not open {name}. {reason}', { name, reason }));
  const openFile = async () => {
    const file = await askForFile('.yaml,.yml,.json,.txt', refuse);
    if (file === null) return;
    const opened = await openLesson(file.text);
    if (!opened.ok) refuse(file.name, opened.reason);
  };
  return (
    <Rows icon="add" title={t('Make your own')} about={t('A lesson is one short text file.')}>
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
        icon="download"
        title={t('Save what I did as a lesson')}
        about={
          hasCluster
            ? t('Each command becomes a step')
            : t('Your cluster is not running in this tab')
        }
        disabled={!hasCluster}
        onClick={() => void saveRun(session, { say, forget })}
      />
    </Rows>
  );
}

async function saveRun(session: Session, { say, forget }: Props): Promise<void> {
  say(t('Loom is replaying what you did.'));
  const read = readRecording(await session.exportRecording());
  if (!read.ok) return say(read.reason);
  const { cluster } = session.state();
  const name = cluster ? clusterName(cluster.name) : t('my cluster');
  const title = t('What I did in {name}', { name }).slice(0, 80);
  const made = await sceneOfRun(read.recording, { id: 'my-run', title });
  if (!made.ok) return say(made.reason);
  // The id is chosen only now, because another tab may have taken one during the replay.
  const kept = keepScene({ ...made.scene, id: freeSceneId('my-run') });
  if (useOwnScenes.getState().unstored.some(({ id }) => id === kept.id)) return forget();
  return say(t('Saved. Each thing that you did is a step. To change the sentences, edit it.'));
}
