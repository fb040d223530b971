// Reads a stored cluster's disks after a reload: each one's contents, and the position of its last transaction.
// lost-disks.ts handles missing or damaged disks.

import { compareKeys, justAfter, startOf, type InputKey } from '../../sim/input-key.ts';
import type { TimedCommand } from '../../sim/recording.ts';
import type { NodeId } from '../../tikv/ids.ts';
import type { DiskImage } from '../../tikv/node/node.ts';
import { diskName, diskEpochOf, IdbDisk, type StoredWindow } from './idb-disk.ts';
import type { Locks } from './locks.ts';
import type { StoredClock } from './session-db.ts';
import { deleteDatabase, reportIfSlow } from '../protocol/database-requests.ts';
import { unlessDamaged } from '../protocol/open-database.ts';

export interface FoundDisk {
  readonly node: NodeId;
  /** The name of the disk's database. */
  readonly name: string;
  readonly state: DiskHealth;
  /** Null unless the disk is intact. */
  readonly image: DiskImage | null;
  readonly window: StoredWindow | null;
}

/**
 * `destroyed`: a command destroyed the disk. `lost`: its database is missing, or its last commit position is unreadable.
 * `damaged`: the position is readable, but some of the data is not.
 */
export type DiskHealth = 'whole' | 'damaged' | 'lost' | 'destroyed';

/**
 * Reads every node's current disk, first waiting for any exiting worker to release it. Also deletes what is left of
 * destroyed disks. Throws DamagedData if a newer Loom wrote a disk.
 */
export async function findDisks(
  options: { readonly cluster: string; readonly generation: number; readonly locks: Locks },
  nodes: readonly NodeId[],
  commands: readonly TimedCommand[],
): Promise<FoundDisk[]> {
  const { cluster, generation, locks } = options;
  const find = async (node: NodeId): Promise<FoundDisk> => {
    const destroyed = commands.filter(
      ({ command }) => command.type === 'destroy' && command.node === node,
    ).length;
    for (let life = 1; life <= destroyed; life++)
      await deleteDatabase(diskName(cluster, generation, node, life));
    const name = diskName(cluster, generation, node, destroyed + 1);
    if (destroyed > 0) return { node, name, state: 'destroyed', image: null, window: null };
    const release = await reportIfSlow(name, locks.hold(name));
    try {
      const { state, image, window } = await readDisk(name);
      // Ignore a stored window (batch of inputs) from an earlier incarnation, since the history already includes it.
      const isCurrent = window?.era === diskEpochOf(node, commands);
      return { node, name, state, image, window: isCurrent ? window : null };
    } finally {
      release();
    }
  };
  return Promise.all(nodes.map(find));
}

export async function readDisk(
  name: string,
): Promise<Pick<FoundDisk, 'state' | 'image' | 'window'>> {
  const lost = { state: 'lost', image: null, window: null } as const;
  const disk = await unlessDamaged(IdbDisk.openExisting(name));
  if (disk === null) return lost;
  try {
    const position = await unlessDamaged(disk.window().then((window) => ({ window })));
    if (position === null) return lost;
    const image = await unlessDamaged(disk.load());
    return { state: image === null ? 'damaged' : 'whole', image, ...position };
  } finally {
    disk.close();
  }
}

/** The point where a reload interrupted the history, and the nodes whose last transaction went past it. */
export interface CutPoint {
  readonly until: InputKey;
  readonly at: number;
  readonly kept: readonly (readonly [NodeId, InputKey])[];
}

/**
 * Finds where a reload interrupted the history: the latest point at which any disk's last transaction starts, or the
 * stored clock if that is later. (determinism.md#power-cuts)
 */
export function cutPoint(clock: StoredClock, disks: readonly FoundDisk[]): CutPoint {
  let until = clock.after === null ? startOf(0) : justAfter(clock.after);
  let at = clock.at;
  for (const { window } of disks) {
    if (window === null || compareKeys(window.from, until) <= 0) continue;
    until = window.from;
    at = Math.max(at, window.from[0]);
  }
  const kept = disks.flatMap(({ node, window }): [NodeId, InputKey][] =>
    window !== null && compareKeys(window.from, until) === 0 ? [[node, window.to]] : [],
  );
  return { until, at, kept };
}
