// Selects the last few log entries that fit on a replica's card in the cluster picture.

import { RAFT_INIT_LOG_INDEX } from '../../../tikv/raftstore/bootstrap.ts';
import { entryAt } from '../../state/log-window.ts';
import type { LogEntry, Replica } from '../../state/raft.ts';
import type { World } from '../../state/world.ts';
import { entryState, lastIndexOf, type EntryState } from '../../topics/raft/entry-state.ts';
import { isHiddenEntry, isSetupEntry } from '../../topics/raft/setup-entry.ts';
import { entryLabel, entryLines, hiddenLabel, shortEntryLabel } from './entry-label.ts';
import { overrules } from './write-outcome.ts';

export interface LogCell {
  readonly index: number;
  readonly state: EntryState;
  readonly label: string;
  /** The label in one or two lines, for a tall cell. */
  readonly lines?: readonly string[];
  readonly shortLabel?: string | undefined;
  /** The entry's term. It is omitted if the replica does not have the entry. */
  readonly term?: number;
  /** Set for the empty entry with which a new leader begins its term. */
  readonly beginsTerm?: true;
  /** Set for an entry that Loom wrote to prepare the cluster. Its cell is gray. */
  readonly isSetup?: true;
  /** Set if another replica has a different entry at this index. */
  readonly isDisputed?: true;
  /** Whether the entry will be overwritten, because a newer term has committed without it. */
  readonly isDoomed: boolean;
}

/**
 * Chooses the log indexes to show. A Region's replicas all get the same ones, so that entries line up across cards. If
 * every replica has compacted its log, one index before the oldest entry stands for all that is gone.
 */
export function shownIndexes(world: World, group: readonly Replica[], cells: number): number[] {
  const logs = group.filter(({ initialized }) => initialized);
  if (logs.length === 0) return [];
  const last = Math.max(...logs.map((each) => lastIndexOf(world, each)));
  const oldest = Math.min(...logs.map(({ log }) => log.firstIndex));
  const first = Math.max(last - cells + 1, oldest - 1, RAFT_INIT_LOG_INDEX + 1);
  return Array.from({ length: Math.max(0, last - first + 1) }, (_, i) => first + i);
}

function heldEntry(world: World, replica: Replica, index: number): LogEntry | null {
  const state = entryState(world, replica, index);
  return state === 'missing' || state === 'compacted' ? null : entryAt(replica.log, index);
}

/** Returns a cell for each of the group's `shownIndexes`, including those that this replica lacks. */
export function cardLog(
  world: World,
  replica: Replica,
  group: readonly Replica[],
  cells: number,
): LogCell[] {
  return shownIndexes(world, group, cells).map((index) => {
    const state = entryState(world, replica, index);
    const entry = heldEntry(world, replica, index);
    if (entry === null) return { index, state, label: '', isDoomed: false };
    const { term, content } = entry;
    const differs = (other: Replica): boolean =>
      (heldEntry(world, other, index)?.term ?? term) !== term;
    return {
      index,
      state,
      term,
      label: entryLabel(content),
      lines: entryLines(content),
      shortLabel: shortEntryLabel(content),
      isDoomed: index > replica.commit && group.some((other) => overrules(other, entry)),
      ...(content.type === 'empty' && { beginsTerm: true }),
      ...(isSetupEntry(world, replica.region, entry) && { isSetup: true }),
      ...(isHiddenEntry(world, replica.region, entry) && hiddenCell()),
      ...(group.some(differs) && { isDisputed: true }),
    };
  });
}

function hiddenCell(): Partial<LogCell> {
  const label = hiddenLabel();
  return { label, lines: [label], shortLabel: undefined, isSetup: true };
}
