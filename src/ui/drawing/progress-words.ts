// Describes a follower's replication progress as its leader tracks it, using the state names from raft-rs.

import { t } from '../../language/translate.ts';
import type { PeerProgress } from '../../projections/state/raft.ts';
import type { World } from '../../projections/state/world.ts';
import { capital, commas } from '../../projections/state/format.ts';

function stateCell({ state, paused, pendingSnapshot }: PeerProgress): string {
  if (state === 'snapshot') return t('Snapshot, to {index, number}', { index: pendingSnapshot });
  return paused ? t('{state}, paused', { state: capital(state) }) : capital(state);
}

/** The cells of one follower's row in the leader's progress table. */
export const progressCells = (world: World, progress: PeerProgress): string[] => [
  stateCell(progress),
  commas(progress.matched),
  commas(progress.next),
  `${progress.inflight}/${world.settings['raftstore.raft-max-inflight-msgs']}`,
  progress.recentActive ? t('yes') : t('no'),
];
