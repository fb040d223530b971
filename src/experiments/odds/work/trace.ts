// Replays a recording one simulation input at a time, and notes each point at which a random draw was made.

import { foldRecord } from '../../../projections/fold/fold.ts';
import { worldOnDisks } from '../../../projections/fold/world-on-disks.ts';
import type { World } from '../../../projections/state/world.ts';
import { Conductor } from '../../../sim/conductor.ts';
import { isBefore } from '../../../sim/input-key.ts';
import { memoryHosts } from '../../../sim/memory-hosts.ts';
import { keyAt, type HistoryPosition } from '../../../sim/rebase.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { planOf, type Recording } from '../../../sim/recording.ts';
import { openDrawsIn, type Draw } from './draws.ts';

/** A position in a run, right after the input or command that made `draws`, with the number of commands and records so far. */
export interface DrawPoint extends HistoryPosition {
  readonly commands: number;
  readonly records: number;
  readonly draws: readonly Draw[];
}

/** Nodes make random draws while they boot, so the first point is before the cluster starts. */
const BEFORE_START: DrawPoint = { at: 0, after: null, commands: 0, records: 0, draws: [] };

export interface RunTrace {
  /** The run as re-recorded during this replay, so it is guaranteed to reproduce `hash`. */
  readonly recording: Recording;
  readonly hash: string;
  readonly records: readonly JournalRecord[];
  readonly moments: readonly DrawPoint[];
  readonly world: World;
}

/** Replays and traces the recording. Gives up and returns null once the journal exceeds `recordsMax` records. */
export async function traceOf(recording: Recording, recordsMax: number): Promise<RunTrace | null> {
  const world = worldOnDisks(recording.base);
  const records: JournalRecord[] = [];
  const moments = [BEFORE_START];
  const conductor = await Conductor.start({
    ...planOf(recording),
    hosts: memoryHosts({ images: recording.base ?? [] }),
    onRecords: (batch) => batch.forEach((record) => records.push(record)),
  });
  const noteDraws = (): void => {
    const fresh = records.slice(world.records);
    for (const record of fresh) foldRecord(world, record);
    const draws = openDrawsIn(fresh, world);
    const commands = conductor.commands.length;
    if (draws.length > 0)
      moments.push({ ...conductor.position, commands, records: records.length, draws });
  };
  const runTo = async (position: HistoryPosition): Promise<boolean> => {
    const until = keyAt(position);
    while (isBefore(conductor.nextKey() ?? until, until)) {
      await conductor.step();
      noteDraws();
      if (records.length > recordsMax) return false;
    }
    conductor.moveTo(position.at);
    return true;
  };
  noteDraws();
  for (const timed of recording.commands) {
    if (!(await runTo(timed))) return null;
    await conductor.give(timed.command, { mark: timed.mark });
    noteDraws();
  }
  if (recording.end !== null && !(await runTo(recording.end))) return null;
  return { recording: conductor.recording(), hash: conductor.hash(), records, moments, world };
}
