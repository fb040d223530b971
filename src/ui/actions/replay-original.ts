// Replays a cluster's original recording in a new cluster.

import { ORIGINAL, type Session } from '../../browser/protocol/session-types.ts';
import { t } from '../../language/translate.ts';
import { clusterName } from '../state/selection/cluster-name.ts';
import { reportResult } from './report-and-save.ts';
import { withReturnOffer } from './return-offer.ts';

export async function replayOriginal(
  session: Session,
  cluster: { readonly id: string; readonly name: string },
  onOpened: () => void,
): Promise<void> {
  const read = await session.clusters.history(cluster.id, ORIGINAL);
  const line = t('replay the original recording of {cluster}', {
    cluster: clusterName(cluster.name),
  });
  if (!read.ok) return reportResult(line, read, '');
  onOpened();
  await withReturnOffer(session, async () => {
    const done = await session.importRecording(read.text);
    reportResult(line, done, t('The recording runs in its own cluster.'));
    return done;
  });
}
