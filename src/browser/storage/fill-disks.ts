// Gives a history that ran in memory its disks. IndexedDB takes one request for each row, so large ones show progress.

import type { Conductor } from '../../sim/conductor.ts';
import type { DiskImage } from '../../tikv/disk.ts';
import type { SessionState } from '../protocol/session-types.ts';
import type { Home } from './cluster-list.ts';
import { diskName, fillDisk } from './idb-disk.ts';
import type { Images } from './lost-disks.ts';

export type NamedDisks = readonly (readonly [name: string, image: DiskImage])[];
export type OnFilling = (filling: SessionState['filling']) => void;

const SHOWN_FROM_ROWS = 5000;

export const countRows = (disks: NamedDisks): number =>
  disks.flatMap(([, image]) => Object.values(image)).reduce((sum, rows) => sum + rows.length, 0);

export function disksByName({ entry }: Home, conductor: Conductor, images: Images): NamedDisks {
  const lives = new Map(conductor.generations());
  return images.map(([node, image]) => [
    diskName(entry.id, entry.generation, node, lives.get(node)),
    image,
  ]);
}

/** Even if it fails, every database is closed afterward, and can be deleted. */
export async function fillDisks(disks: NamedDisks, onFilling?: OnFilling): Promise<void> {
  const of = countRows(disks);
  if (of < SHOWN_FROM_ROWS) {
    const filled = await Promise.allSettled(disks.map((disk) => fillDisk(...disk)));
    for (const disk of filled) if (disk.status === 'rejected') throw disk.reason;
    return;
  }
  try {
    for (const [place, disk] of disks.entries()) {
      onFilling?.({ done: countRows(disks.slice(0, place)), of });
      await fillDisk(...disk);
    }
  } finally {
    onFilling?.(null);
  }
}
