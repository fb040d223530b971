// Defines the three commands of a merge, and the Regions that result from them. PrepareMerge freezes the source. Then
// either the target's CommitMerge takes over its keys, or the source's RollbackMerge unfreezes it. No data moves. (TiKV:
// fsm/apply.rs exec_prepare_merge, exec_commit_merge, exec_rollback_merge)

import { must } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';
import type { Entry, EntryType } from '../raft/entry.ts';
import { sized, varint, type ByteReader } from './byte-codec.ts';
import { decodeRegion, encodeRegion } from './region-codec.ts';
import { type Bounds, peerOn, type Region } from './region.ts';

export type MergeCommand =
  /** Every source peer has all entries below `minIndex`. The merge is valid only for this epoch of `target`. */
  | { readonly type: 'prepare-merge'; readonly minIndex: number; readonly target: Region }
  /** `commit` is the index of the source's PrepareMerge, and `entries` is the source's log from `minIndex` to `commit`. */
  | {
      readonly type: 'commit-merge';
      readonly source: Region;
      readonly commit: number;
      readonly entries: readonly Entry[];
    }
  | { readonly type: 'rollback-merge'; readonly commit: number };

export type CommitMerge = Extract<MergeCommand, { type: 'commit-merge' }>;

/** What a frozen source keeps on disk. (raft_serverpb: MergeState) */
export interface MergeState {
  readonly minIndex: number;
  readonly target: Region;
  readonly commit: number;
}

/** Checks whether one Region ends where the other begins. (util.rs is_sibling_regions) */
export const areAdjacent = (a: Region, b: Region): boolean =>
  a.id !== b.id &&
  ((a.endKey !== '' && a.endKey === b.startKey) || (b.endKey !== '' && b.endKey === a.startKey));

/** Checks that both Regions have their peers on the same stores, in the same roles. (util.rs region_on_same_stores) */
export const areOnSameStores = (a: Region, b: Region): boolean =>
  a.peers.length === b.peers.length &&
  a.peers.every(({ storeId, role }) => peerOn(b, storeId)?.role === role);

/** True if every key of `inner` lies in `outer`. */
export const covers = (outer: Bounds, inner: Bounds): boolean =>
  outer.startKey <= inner.startKey &&
  (outer.endKey === '' || (inner.endKey !== '' && inner.endKey <= outer.endKey));

/** Returns `region` extended to cover the keys of `other` too. */
export function spanning(region: Region, other: Region): Region {
  const startKey = other.startKey < region.startKey ? other.startKey : region.startKey;
  const isEndless = region.endKey === '' || other.endKey === '';
  const laterEnd = other.endKey > region.endKey ? other.endKey : region.endKey;
  return { ...region, startKey, endKey: isEndless ? '' : laterEnd };
}

/**
 * Returns the source Region after PrepareMerge. Both epoch counters increase, which invalidates any write, split or
 * membership change proposed earlier.
 */
export function afterPrepare(region: Region): Region {
  const { confVer, version } = region.epoch;
  return { ...region, epoch: { confVer: confVer + 1, version: version + 1 } };
}

export const afterRollback = (region: Region): Region => ({
  ...region,
  epoch: { ...region.epoch, version: region.epoch.version + 1 },
});

/** Returns a version higher than any of the merged Regions have, so that PD and clients treat the result as the newest. */
export const mergedVersion = (regions: readonly Region[]): number =>
  Math.max(...regions.map(({ epoch }) => epoch.version)) + 1;

export function afterCommit(target: Region, source: Region): Region {
  const version = mergedVersion([target, source]);
  return { ...spanning(target, source), epoch: { ...target.epoch, version } };
}

const KINDS: readonly MergeCommand['type'][] = ['prepare-merge', 'commit-merge', 'rollback-merge'];
const ENTRY_TYPES: readonly EntryType[] = ['EntryNormal', 'EntryConfChange', 'EntryConfChangeV2'];

export const isMergeCommand = (command: { readonly type: string }): command is MergeCommand =>
  KINDS.some((kind) => kind === command.type);

export function encodeMerge(command: MergeCommand): Bytes {
  const kind = varint(KINDS.indexOf(command.type));
  if (command.type === 'prepare-merge')
    return kind + varint(command.minIndex) + sized(encodeRegion(command.target));
  if (command.type === 'rollback-merge') return kind + varint(command.commit);
  const { source, commit, entries } = command;
  const carried = varint(entries.length) + entries.map(encodeEntry).join('');
  return kind + varint(commit) + sized(encodeRegion(source)) + carried;
}

const encodeEntry = ({ entryType, term, index, data, context = '' }: Entry): Bytes =>
  varint(ENTRY_TYPES.indexOf(entryType)) +
  varint(term) +
  varint(index) +
  sized(data) +
  sized(context);

export function decodeMerge(reader: ByteReader): MergeCommand {
  const type = must(KINDS[reader.varint()], 'a kind of merge command');
  const index = reader.varint();
  if (type === 'rollback-merge') return { type, commit: index };
  const region = decodeRegion(reader.sized());
  if (type === 'prepare-merge') return { type, minIndex: index, target: region };
  const entries = Array.from({ length: reader.varint() }, () => decodeEntry(reader));
  return { type, source: region, commit: index, entries };
}

function decodeEntry(reader: ByteReader): Entry {
  const entryType = must(ENTRY_TYPES[reader.varint()], 'a kind of entry');
  const entry = { entryType, term: reader.varint(), index: reader.varint(), data: reader.sized() };
  const context = reader.sized();
  return context === '' ? entry : { ...entry, context };
}

/** Summarizes the command in a few words, such as `into r5`. */
export function mergeSummary(command: MergeCommand): string {
  if (command.type === 'prepare-merge') return `into r${command.target.id}`;
  return command.type === 'commit-merge' ? `r${command.source.id}` : `entry ${command.commit}`;
}
