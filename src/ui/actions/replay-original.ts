// Replays a cluster's original recording in a new cluster.

import { ORIGINAL, type Session } from '../../browser/protocol/session-types.ts';
import { t } from '../../language/translate.ts';
import { clusterName } from '../state/selection/cluster-name.ts';
import { say } from './say-done.ts';
import { withWayBack } from './way-back.ts';

export async function replayOriginal(
  session: Session,
  cluster: { readonly id: string; readonly name: string },
  onOpened: () => void,
): Promise<void> {
  const read = await session.clusters.history(cluster.id, ORIGINAL);
  const line = t('replay the original recording of {cluster}', {
    cluster: clusterName(cluster.name),
  });
  if (!read.ok) return say(line, read, '');
  onOpened();
  await withWayBack(session, async () => {
    const done = await session.importRecording(read.text);
    say(line, done, t('The recording runs in its own cluster.'));
    return done;
  });
}
