// A lab over a cluster in memory, for tests.

import type { ClusterConfig } from '../sim/cluster-config.ts';
import { Conductor } from '../sim/conductor.ts';
import { memoryHosts } from '../sim/memory-hosts.ts';
import type { JournalRecord } from '../sim/record.ts';
import { historiesInMemory } from '../lab/histories-in-memory.ts';
import { Lab } from '../lab/lab.ts';

/** `watch` hears of every record after the lab has. */
export async function labOf(
  seed = 7,
  cluster: Partial<ClusterConfig> = {},
  watch: (records: readonly JournalRecord[]) => void = () => undefined,
  hosts = memoryHosts(),
): Promise<Lab> {
  const lab = new Lab({ loom: 'test', build: 'test', paced: true });
  const onRecords = (records: readonly JournalRecord[]): void => {
    lab.take(records);
    watch(records);
  };
  lab.histories = historiesInMemory(lab, { onRecords });
  lab.attach(
    await Conductor.start({
      seed,
      cluster: { stores: 3, clients: 2, settings: {}, ...cluster },
      hosts,
      onRecords,
    }),
  );
  return lab;
}

/** Runs lines that must be taken. */
export async function runAll(lab: Lab, lines: readonly string[]): Promise<void> {
  for (const line of lines) {
    const answer = await lab.run(line);
    if (!answer.ok) throw new Error(`${line}: ${answer.reason}`);
  }
}

/** All that a cluster lives under these lines; a number is the second to which time goes on. */
export async function recorded(
  seed: number,
  cluster: Partial<ClusterConfig>,
  steps: readonly (string | number)[],
): Promise<JournalRecord[]> {
  const records: JournalRecord[] = [];
  const lab = await labOf(seed, cluster, (more) => void records.push(...more));
  for (const step of steps)
    if (typeof step === 'string') await runAll(lab, [step]);
    else await lab.pass(step * 1_000_000 - lab.conductor.now);
  return records;
}
