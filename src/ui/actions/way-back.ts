// The way back to the visitor's cluster, for actions that open another one in its place.

import type { Session } from '../../browser/protocol/session-types.ts';
import { t } from '../../language/translate.ts';
import type { Notice, NoticeButton } from '../platform/notices.ts';
import { chooseScreen } from './cluster-screen.ts';
import { say } from './say-done.ts';

export interface WayBack {
  readonly buttons: NoticeButton[];
  /** What to say in place of a promise that the cluster is kept. Null if it is stored. */
  readonly warning: Notice | null;
}

/** Call it before leaving: a cluster in memory ends then, and only its recording can bring it back. */
export async function wayBack(session: Session): Promise<WayBack> {
  const { phase, cluster, storage } = session.state();
  if (cluster === null || phase.name === 'elsewhere') return { buttons: [], warning: null };
  const recording = storage.kind === 'memory' ? await session.exportRecording() : null;
  const goBack = async (): Promise<void> => {
    const opening =
      recording === null ? session.clusters.open(cluster.id) : session.importRecording(recording);
    say('open', await opening, '');
    chooseScreen('bench');
  };
  const buttons = [
    { label: t('Back to {cluster}', { cluster: cluster.name }), run: () => void goBack() },
  ];
  const text = t(
    'This is a new cluster. Yours is not stored, so only this note can bring it back.',
  );
  return {
    buttons,
    warning: recording === null ? null : { topic: `back-${cluster.id}`, text, buttons },
  };
}
