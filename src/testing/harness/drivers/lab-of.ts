// Wraps `startInMemory` with the defaults that most tests need, and runs console lines on the resulting lab.

import { MEANINGS, pageDialect } from '../../../lab/dialects/meanings.ts';
import { replayedLab } from '../../../lab/in-memory/memory-histories.ts';
import { startInMemory, type InMemory } from '../../../lab/in-memory/in-memory.ts';
import type { ClusterLab } from '../../../lab/lab.ts';
import { readRecording } from '../../../lab/recording/recording-format.ts';
import type { ClusterConfig } from '../../../sim/cluster-config.ts';
import type { JournalRecord } from '../../../sim/record.ts';

/** Starts a lab in which plain lines mean raw keys, so that a test can use both kinds side by side. */
export const labOf = (
  seed = 7,
  cluster: Partial<ClusterConfig> = {},
  onRecords: InMemory['onRecords'] = () => undefined,
): Promise<ClusterLab> =>
  startInMemory({
    seed,
    cluster: { clients: 2, ...cluster },
    onRecords,
    dialect: MEANINGS.early.dialect,
    lab: { loom: 'test', build: 'test', paced: true },
  });

/** Starts a lab whose keys are transactional from the start, as they are in the page. */
export async function txnLabOf(...options: Parameters<typeof labOf>): Promise<ClusterLab> {
  const lab = await labOf(...options);
  lab.dialect = pageDialect();
  return lab;
}

/** Runs these lines, and throws if one is refused. */
export async function runAll(lab: ClusterLab, lines: readonly string[]): Promise<void> {
  for (const line of lines) {
    const answer = await lab.run(line);
    if (!answer.ok) throw new Error(`${line}: ${answer.reason}`);
  }
}

/** Runs these console lines and returns the journal. A numeric step advances time to that second. */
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

/** Replays the text of a recording to its end. */
export async function labOfRecording(text: string): Promise<ClusterLab> {
  const read = readRecording(text);
  if (!read.ok) throw new Error(read.reason);
  return replayedLab(read.recording, {
    loom: 'test',
    build: 'test',
    dialect: MEANINGS.early.dialect,
  });
}
