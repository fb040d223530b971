// Writes an in-memory history's disks to IndexedDB. Each row takes a request, so large disks report their progress.

import type { Conductor } from '../../sim/conductor.ts';
import type { DiskImage } from '../../tikv/disk.ts';
import type { SessionState } from '../protocol/session-types.ts';
import type { StoredCluster } from './cluster-list.ts';
import { changeDisk, diskName, fillDisk, type DiskWrites } from './idb-disk.ts';
import type { DiskImages } from './lost-disks.ts';

export type NamedDisks = readonly (readonly [name: string, image: DiskImage])[];
export type OnFilling = (filling: SessionState['filling']) => void;

const MIN_ROWS_FOR_PROGRESS = 5000;

export const countRows = (disks: NamedDisks): number =>
  disks.flatMap(([, image]) => Object.values(image)).reduce((sum, rows) => sum + rows.length, 0);

export function disksByName(
  { entry }: StoredCluster,
  conductor: Conductor,
  images: DiskImages,
): NamedDisks {
  const lives = new Map(conductor.generations());
  return images.map(([node, image]) => [
    diskName(entry.id, entry.generation, node, lives.get(node)),
    image,
  ]);
}

export const fillDisks = (disks: NamedDisks, onFilling?: OnFilling): Promise<void> =>
  writeAll(
    disks.map((disk) => ({ rows: countRows([disk]), write: () => fillDisk(...disk) })),
    onFilling,
  );

export const changeDisks = (writes: DiskWrites, onFilling?: OnFilling): Promise<void> =>
  writeAll(
    writes.map(([name, ops]) => ({ rows: ops.length, write: () => changeDisk(name, ops) })),
    onFilling,
  );

/** Writes the disks. On failure it still waits for every database to close, so that they can be deleted. */
async function writeAll(
  disks: readonly { readonly rows: number; readonly write: () => Promise<void> }[],
  onFilling?: OnFilling,
): Promise<void> {
  const total = disks.reduce((sum, { rows }) => sum + rows, 0);
  if (total < MIN_ROWS_FOR_PROGRESS) {
    const written = await Promise.allSettled(disks.map(({ write }) => write()));
    for (const disk of written) if (disk.status === 'rejected') throw disk.reason;
    return;
  }
  try {
    let done = 0;
    for (const { rows, write } of disks) {
      onFilling?.({ done, of: total });
      await write();
      done += rows;
    }
  } finally {
    onFilling?.(null);
  }
}
