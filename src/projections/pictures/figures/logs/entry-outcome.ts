// Determines a log entry's outcome for the Logs figure: which disks have it, and whether it is committed or lost.

import type { NodeId, RegionId } from '../../../../tikv/ids.ts';
import { canDecide, leaderOf } from '../../../topics/cluster/selectors.ts';
import type { World } from '../../../state/world.ts';
import { figureEntryOf, holds, isSameEntry, isWrite, rememberedAt } from './replica-logs.ts';
import type { FigureEntry, ReplicaLog } from './replica-logs.ts';

/** The logs of one Region. */
export interface RegionLogs {
  readonly world: World;
  readonly region: RegionId;
  readonly logs: readonly ReplicaLog[];
  /** The newest entries that any replica has applied. They count as committed even if that replica later failed. */
  readonly applied: readonly FigureEntry[];
}

export interface EntryOutcome {
  readonly entry: FigureEntry;
  /** The voters that have the entry on disk. */
  readonly disks: readonly NodeId[];
  readonly hasMajority: boolean;
  readonly kind:
    | 'committed'
    /** The entry was committed, but now no disk has it, or another entry has been committed in its place. */
    | 'lost'
    /** The entry was never committed, and another entry has been committed in its place. */
    | 'replaced'
    /** A majority has the entry, but it is from an earlier term, so the leader cannot commit it by counting replicas. */
    | 'old-term'
    /** A majority has the entry, but no leader knows that yet. */
    | 'uncounted'
    | 'minority'
    | 'memory'
    /** The entry never reached a disk, and no store has it in memory anymore. */
    | 'gone';
}

/** How many recently applied entries to examine on each frame. The figure shows only the ends of the logs anyway. */
const MAX_APPLIED = 64;

export function regionLogsOf(
  world: World,
  region: RegionId,
  logs: readonly ReplicaLog[],
): RegionLogs {
  const applied = world.recovery.applied
    .slice(-MAX_APPLIED)
    .filter((each) => each.region.id === region)
    .map(figureEntryOf);
  return { world, region, logs, applied };
}

/** The Region's highest commit index. Applied entries count too, as a commit index can go backward after a power cut. */
export const commitIn = ({ logs, applied }: RegionLogs): number =>
  Math.max(
    applied.at(-1)?.index ?? 0,
    ...logs.map(({ replica, isDestroyed }) => (isDestroyed ? 0 : replica.commit)),
  );

/**
 * The terms of the entries committed at `index`. After a recovery or with a Raft rule disabled, there can be two, and
 * the newer one counts.
 */
function committedTerms({ logs, applied }: RegionLogs, index: number): number[] {
  const known = logs.map((log) => (log.replica.commit >= index ? rememberedAt(log, index) : null));
  return [...known, ...applied].flatMap((entry) => (entry?.index === index ? [entry.term] : []));
}

const recoveryLosses = ({ world, region }: RegionLogs): FigureEntry[] =>
  world.recovery.losses
    .flatMap(({ entries }) => entries)
    .filter((each) => each.region.id === region)
    .map(figureEntryOf);

export function entryOutcomeOf(group: RegionLogs, entry: FigureEntry): EntryOutcome {
  const { world, region, logs } = group;
  const terms = committedTerms(group, entry.index);
  const isReverted = recoveryLosses(group).some((each) => isSameEntry(each, entry));
  const isReplaced = isReverted || (terms.length > 0 && Math.max(...terms) !== entry.term);
  const wasCommitted = isReverted || terms.includes(entry.term);
  const holders = logs.filter((log) => holds(log, entry, wasCommitted && !isReplaced));
  const disks = holders
    .filter(({ isVoter, lastOnDisk }) => isVoter && lastOnDisk >= entry.index)
    .map(({ store }) => store);
  const hasMajority = canDecide(world, region, (store) => disks.includes(store));
  const kindOf = (): EntryOutcome['kind'] => {
    if (wasCommitted) return isReplaced || holders.length === 0 ? 'lost' : 'committed';
    if (isReplaced) return 'replaced';
    if (hasMajority)
      return (leaderOf(world, region)?.term ?? 0) > entry.term ? 'old-term' : 'uncounted';
    if (disks.length > 0) return 'minority';
    return holders.length > 0 ? 'memory' : 'gone';
  };
  return { entry, disks, hasMajority, kind: kindOf() };
}

/** The outcome of each distinct entry at an index. The committed or most replicated entry comes first. */
export function outcomesAt(group: RegionLogs, index: number): EntryOutcome[] {
  const entries = group.logs.flatMap((log) => rememberedAt(log, index) ?? []);
  const weight = ({ kind, disks }: EntryOutcome): number =>
    kind === 'committed' ? 100 : disks.length;
  return entries
    .filter((entry, i) => entries.findIndex((other) => isSameEntry(entry, other)) === i)
    .map((entry) => entryOutcomeOf(group, entry))
    .toSorted((a, b) => weight(b) - weight(a));
}

/** The newest write that was committed and then lost. */
export function lostWriteIn(group: RegionLogs): EntryOutcome | null {
  const writes = [...recoveryLosses(group).slice(-MAX_APPLIED), ...group.applied].filter(isWrite);
  const isEverywhere = (entry: FigureEntry): boolean =>
    group.logs.every(
      (log) => isSameEntry(rememberedAt(log, entry.index), entry) && !log.isDestroyed,
    );
  const lost = writes.findLast(
    (entry) => !isEverywhere(entry) && entryOutcomeOf(group, entry).kind === 'lost',
  );
  return lost === undefined ? null : entryOutcomeOf(group, lost);
}
