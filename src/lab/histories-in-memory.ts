// Histories for a lab without a page. To change history, the lab forgets what it knows and takes the other journal from
// its first record.

import { Conductor } from '../sim/conductor.ts';
import { memoryHosts } from '../sim/memory-hosts.ts';
import type { JournalRecord } from '../sim/record.ts';
import { planOf } from '../sim/recording.ts';
import { replay } from '../sim/replay.ts';
import { Lab } from './lab.ts';
import { runTo } from './histories/destination.ts';
import { Histories, type Draft } from './histories/histories.ts';
import { memoryShelf } from './histories/shelf.ts';

interface Readers {
  /** Passes records to the lab, and to whoever else reads the journal. */
  readonly onRecords: (records: readonly JournalRecord[]) => void;
  /** The next record is the first of another history. */
  readonly onReset?: () => void;
}

export function historiesInMemory(
  lab: Lab,
  { onRecords, onReset }: Readers,
): Histories & NonNullable<Lab['histories']> {
  let live = 1;
  const enter =
    (conductor: Conductor): Draft['enter'] =>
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
    shelf: memoryShelf(),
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
  return Object.assign(histories, { copyOfLab: () => copyOf(lab) });
}

async function copyOf(lab: Lab): Promise<Lab> {
  const recording = lab.conductor.recording();
  const { base } = recording;
  const copy = new Lab({ ...lab.version, edition: lab.edition });
  if (base !== undefined) copy.begin(base);
  const hosts = memoryHosts({ images: base ?? [] });
  copy.attach(await replay(recording, { hosts, onRecords: (records) => copy.take(records) }));
  return copy;
}
