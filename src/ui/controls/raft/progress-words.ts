// What a leader knows of a follower, in words. The states have the names that raft-rs gives them.

import type { PeerProgress, Replica } from '../../../projections/state/raft.ts';
import type { World } from '../../../projections/state/world.ts';
import { capital, commas } from '../../../projections/state/format.ts';

const inWindow = (world: World, { inflight }: PeerProgress): string =>
  `${inflight}/${world.settings['raftstore.raft-max-inflight-msgs']}`;

/** `Replicate, 2 in flight` · `Probe, waiting` · `Snapshot to 40` */
export const progressWords = ({ state, paused, inflight, pendingSnapshot }: PeerProgress): string =>
  ({
    replicate: `Replicate, ${paused ? 'window full' : `${inflight} in flight`}`,
    probe: `Probe${paused ? ', waiting' : ''}`,
    snapshot: `Snapshot to ${commas(pendingSnapshot)}`,
  })[state];

/** Each part with its name, for the table of a leader. */
export const progressCells = (world: World, line: PeerProgress): string[] => [
  [
    capital(line.state),
    ...(line.state === 'snapshot' ? [`to ${commas(line.pendingSnapshot)}`] : []),
    ...(line.paused && line.state !== 'snapshot' ? ['paused'] : []),
  ].join(', '),
  commas(line.matched),
  commas(line.next),
  inWindow(world, line),
  line.recentActive ? 'yes' : 'no',
];

const STAGES = { kv: 1, raft: 2, data: 3 } as const;

/**
 * `snapshot to 44, 3 of 8 chunks` while it comes; then `snapshot to 44, step 2 of 3`: announced to the kv engine, the old log
 * cleared, the data exchanged.
 */
export function installWords({ arriving, installing }: Replica): string | null {
  if (installing !== null)
    return `snapshot to ${commas(installing.index)}, step ${STAGES[installing.stage]} of 3`;
  return arriving === null
    ? null
    : `snapshot to ${commas(arriving.index)}, ${arriving.chunk} of ${arriving.chunks} chunks`;
}
