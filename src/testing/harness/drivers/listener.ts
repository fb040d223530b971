// Runs a user's cluster and collects each narration, along with any problems that the test oracle finds in it.

import { firstWrites } from '../../../lab/first-writes.ts';
import { NEWEST_EDITION } from '../../../tikv/editions.ts';
import { Lab } from '../../../lab/lab.ts';
import { narrate } from '../../../projections/explanations/narrator/narrate.ts';
import { LONGEST_HEADLINE } from '../../../projections/explanations/narrator/news.ts';
import { memoryHosts } from '../../../sim/memory-hosts.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { replay } from '../../../sim/replay.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { runAll } from './lab-of.ts';
import { NarrationOracle } from '../oracles/narration-oracle.ts';
import type { Told } from '../../../projections/explanations/narrator/told.ts';
import type { Recording } from '../../../sim/recording.ts';

export interface Heard extends Told {
  readonly at: Micros;
}

export interface Listener {
  readonly lab: Lab;
  readonly oracle: NarrationOracle;
  readonly problems: readonly string[];
  /** Runs the lines, and collects narrations until `isDone` or for 40 s. By default, it stops when the narrator is idle. */
  readonly hear: (lines: readonly string[], isDone?: (now: Heard) => boolean) => Promise<Heard[]>;
}

export const textOf = (heard: Heard | undefined): string => `${heard?.what} / ${heard?.then}`;

/** Replays the opening in a lab that also sends its records to the oracle. */
export async function watchedLab(opening: Recording, oracle: NarrationOracle): Promise<Lab> {
  const lab = new Lab({ loom: 'test', build: 'test', paced: true });
  const onRecords = (records: readonly JournalRecord[]): void => {
    lab.take(records);
    oracle.take(records);
  };
  lab.attach(await replay(opening, { hosts: memoryHosts(), onRecords }));
  return lab;
}

export async function listener(seed: number): Promise<Listener> {
  const oracle = new NarrationOracle();
  const opening = await firstWrites({
    edition: NEWEST_EDITION,
    seed,
    cluster: { stores: 3, clients: 1, settings: {} },
  });
  const lab = await watchedLab(opening, oracle);
  const problems: string[] = [];
  const hear: Listener['hear'] = async (lines, isDone = ({ pace }) => pace === 'rest') => {
    await runAll(lab, lines);
    const heard: Heard[] = [];
    for (const end = lab.conductor.now + 40e6; lab.conductor.now < end; await lab.pass(5000)) {
      const at = lab.conductor.now;
      const now = { ...narrate(lab.world, at), at };
      problems.push(...oracle.check(now, at));
      if (now.what.length > LONGEST_HEADLINE) problems.push(`“${now.what}” is too long`);
      if (textOf(now) !== textOf(heard.at(-1))) heard.push(now);
      if (isDone(now)) return heard;
    }
    problems.push(`“${textOf(heard.at(-1))}” does not end`);
    return heard;
  };
  return { lab, oracle, problems, hear };
}
