// What a leader knows of a follower, in words. The states have the names that raft-rs gives them.

import { t } from '../../language/translate.ts';
import type { PeerProgress, Replica } from '../../projections/state/raft.ts';
import type { World } from '../../projections/state/world.ts';
import { capital, commas } from '../../projections/state/format.ts';

const inWindow = (world: World, { inflight }: PeerProgress): string =>
  `${inflight}/${world.settings['raftstore.raft-max-inflight-msgs']}`;

/** `Replicate, 2 in flight` · `Probe, waiting` · `Snapshot to 40` */
export function progressWords({ state, paused, inflight, pendingSnapshot }: PeerProgress): string {
  if (state === 'snapshot') return t('Snapshot to {index, number}', { index: pendingSnapshot });
  if (state === 'probe') return paused ? t('Probe, waiting') : capital(state);
  return paused ? t('Replicate, window full') : t('Replicate, {inflight} in flight', { inflight });
}

function stateCell({ state, paused, pendingSnapshot }: PeerProgress): string {
  if (state === 'snapshot') return t('Snapshot, to {index, number}', { index: pendingSnapshot });
  return paused ? t('{state}, paused', { state: capital(state) }) : capital(state);
}

/** Each part with its name, for the table of a leader. */
export const progressCells = (world: World, line: PeerProgress): string[] => [
  stateCell(line),
  commas(line.matched),
  commas(line.next),
  inWindow(world, line),
  line.recentActive ? t('yes') : t('no'),
];

const STAGES = { kv: 1, raft: 2, data: 3 } as const;

/**
 * `snapshot to 44, 3 of 8 chunks` while it comes; then `snapshot to 44, step 2 of 3`: announced to the kv engine, the old log
 * cleared, the data exchanged.
 */
export function installWords({ arriving, installing }: Replica): string | null {
  if (installing !== null)
    return t('snapshot to {index, number}, step {step} of 3', {
      index: installing.index,
      step: STAGES[installing.stage],
    });
  return arriving === null
    ? null
    : t('snapshot to {index, number}, {chunk} of {chunks} chunks', {
        index: arriving.index,
        chunk: arriving.chunk,
        chunks: arriving.chunks,
      });
}
