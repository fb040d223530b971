// Implements histories (alternative timelines) for a lab without a page. To switch histories, the lab resets and replays
// the other journal from its first record.

import { Conductor } from '../../sim/conductor.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { planOf, type Recording } from '../../sim/recording.ts';
import { replay } from '../../sim/replay.ts';
import { ClusterLab, type LabOptions } from '../lab.ts';
import { runTo } from '../histories/destination.ts';
import { Histories, type HistoryDraft } from '../histories/histories.ts';
import { memoryStorage } from '../histories/history-storage.ts';

interface JournalHooks {
  /** Passes records to the lab and to any other journal consumers. */
  readonly onRecords: (records: readonly JournalRecord[]) => void;
  /** Called on a history switch, before the new history's first record. */
  readonly onReset?: () => void;
}

export function historiesInMemory(
  lab: ClusterLab,
  { onRecords, onReset }: JournalHooks,
): Histories & NonNullable<ClusterLab['histories']> {
  let live = 1;
  const enter =
    (conductor: Conductor): HistoryDraft['enter'] =>
    (store) =>
      lab.serve(async () => {
        const stored = await store();
        if (!stored.ok) return stored;
        live += 1;
        lab.reset();
        onReset?.();
        lab.attach(await replay(conductor.recording(), { hosts: memoryHosts(), onRecords }));
        return stored;
      });
  const histories = new Histories({
    historyStore: memoryStorage(),
    conductor: () => lab.conductor,
    generations: () => ({ live, next: live + 1 }),
    date: () => 0,
    async draft(destination) {
      const plan = planOf(destination.recording);
      const conductor = await Conductor.start({ ...plan, hosts: memoryHosts() });
      const dropped = await runTo(conductor, destination);
      return { ok: true, draft: { conductor, dropped, enter: enter(conductor) } };
    },
  });
  const copyOfLab = () =>
    replayedLab(lab.conductor.recording(), {
      ...lab.version,
      edition: lab.edition,
      dialect: lab.dialect,
    });
  return Object.assign(histories, { copyOfLab });
}

/** Creates an in-memory lab and replays the whole recording in it. */
export async function replayedLab(recording: Recording, options: LabOptions): Promise<ClusterLab> {
  const { base } = recording;
  const lab = new ClusterLab(options);
  if (base !== undefined) lab.begin(base);
  const hosts = memoryHosts({ images: base ?? [] });
  lab.attach(await replay(recording, { hosts, onRecords: (records) => lab.take(records) }));
  return lab;
}
