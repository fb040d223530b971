// Selects the last few log entries that fit on a replica's card in the cluster picture.

import { entryAt } from '../../state/log-window.ts';
import type { LogEntry, Replica } from '../../state/raft.ts';
import type { World } from '../../state/world.ts';
import { entryState, lastIndexOf, type EntryState } from '../../topics/raft/entry-state.ts';
import { isSetupEntry } from '../../topics/raft/setup-entry.ts';
import { entryDisplay, type EntryDisplay } from './entry-label.ts';
import { overrules } from './write-outcome.ts';

export interface LogCell extends EntryDisplay {
  readonly index: number;
  readonly state: EntryState;
  /** Whether the entry will be overwritten, because a newer term has committed without it. */
  readonly isDoomed: boolean;
}

const HOUSEKEEPING: readonly string[] = ['compact-log', 'compute-hash', 'verify-hash'];

const isHousekeeping = ({ content }: LogEntry): boolean =>
  content.type === 'admin' && HOUSEKEEPING.includes(content.command);

/** Chooses the log indexes to show. A Region's replicas all get the same ones, so that entries line up across cards. */
function shownIndexes(
  world: World,
  group: readonly Replica[],
  cells: number,
  isBrief: boolean,
): number[] {
  const last = Math.max(...group.map((each) => lastIndexOf(world, each)));
  const oldest = Math.min(
    ...group.flatMap((each) => (each.initialized ? each.log.firstIndex : [])),
  );
  const region = group[0]?.region ?? 0;
  const main: number[] = [];
  const housekeeping: number[] = [];
  let wasSetup = false;
  for (let index = last; index >= oldest && main.length < cells; index--) {
    const entries = isBrief ? group.flatMap(({ log }) => entryAt(log, index) ?? []) : [];
    const areAll = (test: (entry: LogEntry) => boolean): boolean =>
      entries.length > 0 && entries.every(test);
    if (areAll(isHousekeeping)) housekeeping.push(index);
    else {
      const isSetup = areAll((entry) => isSetupEntry(world, region, entry));
      if (!isSetup || !wasSetup) main.push(index);
      wasSetup = isSetup;
    }
  }
  return [...main, ...housekeeping].slice(0, cells).toSorted((a, b) => a - b);
}

/**
 * Returns the log cells for a replica's card. With `isBrief`, consecutive entries that Loom wrote to prepare the
 * cluster share one cell, and housekeeping entries appear only if there is room.
 */
export function cardLog(
  world: World,
  replica: Replica,
  group: readonly Replica[],
  { cells, isBrief }: { readonly cells: number; readonly isBrief: boolean },
): LogCell[] {
  return shownIndexes(world, group, cells, isBrief).map((index) => {
    const state = entryState(world, replica, index);
    const entry = state === 'missing' ? null : entryAt(replica.log, index);
    if (entry === null) return { index, state, label: '', isDoomed: false };
    const isDoomed = index > replica.commit && group.some((other) => overrules(other, entry));
    return { index, state, ...entryDisplay(world, replica.region, entry), isDoomed };
  });
}
