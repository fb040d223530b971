// Runs a cluster and collects the narrator's headlines, along with any errors that the test oracle finds in them.

import { pageDialect } from '../../../lab/dialects/meanings.ts';
import { firstWrites } from '../../../lab/sample-data/sample-writes.ts';
import { NEWEST_EDITION } from '../../../tikv/editions.ts';
import { ClusterLab } from '../../../lab/lab.ts';
import { narrate } from '../../../projections/explanations/narrator/narrate.ts';
import { LONGEST_HEADLINE } from '../../../projections/explanations/narrator/activity-narration.ts';
import { memoryHosts } from '../../../sim/memory-hosts.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { replay } from '../../../sim/replay.ts';
import type { SettingChanges } from '../../../tikv/config.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { runAll } from './lab-of.ts';
import { NarrationOracle } from '../oracles/narration-oracle.ts';
import type { Narration } from '../../../projections/explanations/narrator/narration.ts';
import type { Recording } from '../../../sim/recording.ts';

/** How long `hear` waits, in virtual time, before it reports that the narration does not end. */
const LISTEN_MICROS = 40e6;

export interface TimedNarration extends Narration {
  readonly at: Micros;
}

export interface NarrationListener {
  readonly lab: ClusterLab;
  readonly oracle: NarrationOracle;
  readonly problems: readonly string[];
  /** Runs the lines, and collects narrations until `isDone` or for 40 s. By default, it stops when the narrator is idle. */
  readonly hear: (
    lines: readonly string[],
    isDone?: (now: TimedNarration) => boolean,
  ) => Promise<TimedNarration[]>;
}

/** Runs the lines, and collects narrations until this many seconds have passed since the call. */
export function hearFor(
  { hear, lab }: NarrationListener,
  seconds: number,
  ...lines: string[]
): Promise<TimedNarration[]> {
  const end = lab.conductor.now + seconds * 1_000_000;
  return hear(lines, ({ at }) => at >= end);
}

export const narrationText = (narration: TimedNarration | undefined): string =>
  `${narration?.what} / ${narration?.then}`;

/** Replays the initial recording in a new lab, which also forwards its journal records to the oracle. */
export async function watchedLab(opening: Recording, oracle: NarrationOracle): Promise<ClusterLab> {
  const lab = new ClusterLab({ loom: 'test', build: 'test', paced: true, dialect: pageDialect() });
  const onRecords = (records: readonly JournalRecord[]): void => {
    lab.take(records);
    oracle.take(records);
  };
  lab.attach(await replay(opening, { hosts: memoryHosts(), onRecords }));
  return lab;
}

export async function listener(
  seed: number,
  settings: SettingChanges = {},
): Promise<NarrationListener> {
  const oracle = new NarrationOracle();
  const opening = await firstWrites(
    {
      edition: NEWEST_EDITION,
      seed,
      cluster: { stores: 3, clients: 1, settings },
    },
    pageDialect(),
  );
  const lab = await watchedLab(opening, oracle);
  const problems: string[] = [];
  const hear: NarrationListener['hear'] = async (lines, isDone = ({ pace }) => pace === 'rest') => {
    await runAll(lab, lines);
    const narrations: TimedNarration[] = [];
    for (
      const end = lab.conductor.now + LISTEN_MICROS;
      lab.conductor.now < end;
      await lab.pass(5000)
    ) {
      const at = lab.conductor.now;
      const now = { ...narrate(lab.world, at), at };
      problems.push(...oracle.check(now, at));
      if (now.what.length > LONGEST_HEADLINE) problems.push(`“${now.what}” is too long`);
      if (narrationText(now) !== narrationText(narrations.at(-1))) narrations.push(now);
      if (isDone(now)) return narrations;
    }
    problems.push(`“${narrationText(narrations.at(-1))}” does not end`);
    return narrations;
  };
  return { lab, oracle, problems, hear };
}
