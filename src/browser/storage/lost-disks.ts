// Handles disks that are missing, unreadable or changed after a reload. As in TiKV, a store without its disk counts as
// destroyed, provided that the other stores hold all its data. Any other disk is rebuilt from the history.
// Untranslated file: its descriptions of damaged data are stored, and are meant for bug reports.

import type { DiskImage } from '../../tikv/disk.ts';
import { isPdNode, parseNodeId, storeNode, type NodeId } from '../../tikv/ids.ts';
import { recoveredPd } from '../../tikv/pd/recover.ts';
import { regionStatesOn } from '../../tikv/raftstore/engines.ts';
import type { Region } from '../../tikv/raftstore/region.ts';
import { isSameImage } from './disk-changes.ts';
import type { FoundDisk } from './disks.ts';
import { deleteDatabase } from '../protocol/database-requests.ts';
import { fillDisk } from './idb-disk.ts';

export type DiskImages = readonly (readonly [NodeId, DiskImage])[];

/** Thrown when the disks do not match the replayed history. */
export class DisksDiffer extends Error {
  override readonly name = 'DisksDiffer';
}

const isStore = (node: NodeId): boolean => parseNodeId(node)?.kind === 'store';
const isEmpty = (image: DiskImage | undefined): boolean => Object.keys(image ?? {}).length === 0;

/**
 * Returns the stores that lost their disks, but only if every Region has a majority without them. Such a store has
 * forgotten its votes and the entries that it acknowledged, so it must not rejoin under its old ids if that can be
 * avoided.
 */
export function expendableStores(found: readonly FoundDisk[], history: DiskImages): NodeId[] {
  const imageByNode = new Map(history);
  const lost = found
    .filter(
      ({ node, state }) => state === 'lost' && isStore(node) && !isEmpty(imageByNode.get(node)),
    )
    .map(({ node }) => node);
  const survivors = history
    .filter(([node, image]) => !isEmpty(image) && !lost.includes(node))
    .map(([node]) => node);
  return haveMajorities(history, survivors) ? lost : [];
}

/** The nodes whose disk is missing or damaged, other than by a `destroy` command. Clients store nothing, so they are excluded. */
export const lostDisksOf = (disks: readonly FoundDisk[]): NodeId[] =>
  disks
    .filter(({ state }) => state === 'lost' || state === 'damaged')
    .map(({ node }) => node)
    .filter((node) => parseNodeId(node)?.kind !== 'client');

export const imagesOf = (disks: readonly FoundDisk[]): [NodeId, DiskImage][] =>
  disks.flatMap(({ node, image }) => (image === null ? [] : [[node, image]]));

/** How much of the cluster's data can be served without the lost disks. */
export function availableData(disks: readonly FoundDisk[]): 'all' | 'some' | 'none' {
  if (lostDisksOf(disks).length === 0) return 'all';
  const images = imagesOf(disks);
  const stores = images.map(([node]) => node).filter(isStore);
  if (stores.length === 0) return 'none';
  return haveMajorities(images, stores) ? 'all' : 'some';
}

/** Rebuilds PD's disks from the stores' data if a majority of them are lost, because no store can start without PD. */
export function withRecoveredPd(disks: readonly FoundDisk[]): FoundDisk[] {
  const stores = imagesOf(disks).flatMap(([node, image]) => (isStore(node) ? [image] : []));
  const members = disks.filter(({ node }) => isPdNode(node));
  const lostCount = lostDisksOf(members).length;
  const survivors = members.filter(({ state }) => state !== 'destroyed').length - lostCount;
  const hasLostMajority = lostCount > 0 && survivors * 2 <= members.length;
  return disks.map((disk) =>
    isPdNode(disk.node) && hasLostMajority && stores.length > 0
      ? { ...disk, state: 'whole', image: recoveredPd(stores) }
      : disk,
  );
}

/** Whether these stores form a majority of every Region that appears on any disk. */
function haveMajorities(images: DiskImages, stores: readonly NodeId[]): boolean {
  return regionsOn(images).every(({ peers }) => {
    const voters = peers.filter(({ role }) => role !== 'Learner');
    const survivors = voters.filter(({ storeId }) => stores.includes(storeNode(storeId)));
    return voters.length === 0 || survivors.length * 2 > voters.length;
  });
}

/** The newest version of each Region. Stores that fell behind or were removed from a Region have older versions. */
function regionsOn(images: DiskImages): Region[] {
  const newest = new Map<number, Region>();
  const keepIfNewer = (region: Region): void => {
    if (!Array.isArray((region as Partial<Region> | null)?.peers)) return;
    const latest = newest.get(region.id)?.epoch ?? { confVer: 0, version: 0 };
    const { confVer, version } = region.epoch;
    if (confVer >= latest.confVer && version >= latest.version) newest.set(region.id, region);
  };
  for (const [, image] of images) {
    for (const { region } of regionStatesOn(image)) keepIfNewer(region);
    // PD's disk may list Regions that are on none of the other disks.
    for (const [key, row] of image.meta ?? [])
      if (String(key).startsWith('region/')) keepIfNewer(row as unknown as Region);
  }
  return [...newest.values()];
}

/**
 * Rewrites the disks to match the replayed history, and returns the affected nodes. Throws DisksDiffer instead if the
 * history is probably at fault: an intact disk contradicts it, and either a second one does too, no store's disk agrees
 * with it, or the replay did not start from the beginning.
 */
export async function repairDisks(
  found: readonly FoundDisk[],
  history: DiskImages,
  isFullReplay: boolean,
): Promise<NodeId[]> {
  const expected = new Map(history);
  const matches = ({ node, image }: FoundDisk) =>
    isSameImage(image ?? {}, expected.get(node) ?? {});
  const mismatched = found.filter((disk) => disk.state !== 'destroyed' && !matches(disk));
  // A disk whose state is `whole` is intact, so a mismatch cannot be blamed on loss or damage.
  const [conflict, ...otherConflicts] = mismatched.filter(({ state }) => state === 'whole');
  const someStoreAgrees = found.some(
    (disk) => isStore(disk.node) && disk.state === 'whole' && matches(disk),
  );
  if (conflict !== undefined && (!isFullReplay || otherConflicts.length > 0 || !someStoreAgrees))
    throw new DisksDiffer(`The disk of ${conflict.node} does not match its history.`);
  for (const { node, name, state } of mismatched) {
    if (state === 'lost') await deleteDatabase(name);
    await fillDisk(name, expected.get(node) ?? {});
  }
  return mismatched.map(({ node }) => node);
}
