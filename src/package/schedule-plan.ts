// Validates a transaction schedule and its options from the library or the CLI, and turns them into a run plan.

import { closestWord } from '../base/closest-word.ts';
import { editionProblem, refuse } from '../lab/recording/recording-format.ts';
import { ruleNaming } from '../lab/verbs/raft-queries.ts';
import { suggestion } from '../projections/state/format.ts';
import { paperAnswers, type PaperAnswer } from '../schedules/answers/paper-answers.ts';
import { exampleNamed, SCHEDULE_EXAMPLES } from '../schedules/examples.ts';
import {
  readAnySchedule,
  type Reading,
  type ScheduleParse,
} from '../schedules/notation/read-schedule.ts';
import { busiestWriter, txnsOf } from '../schedules/notation/schedule.ts';
import type { RunPlan } from '../schedules/runs/prepared-cluster.ts';
import { ruleIdOf } from '../sim/broken-rules.ts';
import { MODES } from '../sim/mark.ts';
import { NEWEST_EDITION } from '../tikv/editions.ts';
import type { ScheduleRefused } from './schedule-types.ts';
import { isRecord } from '../base/plain.ts';

export interface ReadPlan {
  readonly ok: true;
  /** It must not be run if `reading` says that it is too large. */
  readonly plan: RunPlan;
  readonly reading: Reading;
  readonly answers: readonly PaperAnswer[];
  /** The number of the transaction whose commit is interrupted when testing crashes. */
  readonly txn: number;
}

const EXAMPLE = "Try 'r1(x) r2(x) w1(x) w2(x)' with { mode: 'pessimistic' }.";

const refused = (reason: string): ScheduleRefused => ({ ...refuse(reason), from: null, to: null });

/** Validates a schedule and its options, and returns a run plan or an error. `extra` lists caller-specific options. */
export function readPlan(
  source: unknown,
  options: unknown,
  extra: readonly string[] = [],
): ReadPlan | ScheduleRefused {
  if (typeof source !== 'string') return refused(`The schedule must be a string. ${EXAMPLE}`);
  if (!isRecord(options)) return refused(`The options must be an object. ${EXAMPLE}`);
  const known = ['mode', 'edition', 'without', ...extra];
  const unknown = Object.keys(options).find((name) => !known.includes(name));
  if (unknown !== undefined)
    return refused(
      `There is no option \`${unknown}\`. ${suggestion(closestWord(unknown, known), known)}`,
    );
  const { mode: named = 'optimistic', edition = NEWEST_EDITION, without: rule } = options;
  const mode = MODES.find((each) => each === named);
  if (mode === undefined) return refused(`mode: There is no such mode. ${suggestion(null, MODES)}`);
  if (typeof edition !== 'number') return refused('edition: It must be a number, such as 1.');
  const problem = editionProblem(edition);
  if (problem !== null) return refused(`edition: ${problem}`);
  const ruleId = typeof rule === 'string' ? ruleIdOf(rule) : null;
  const without = rule === undefined ? undefined : ruleId;
  if (without === null)
    return refused(`without: There is no such rule that can be switched off. ${ruleNaming()}`);
  const read = readSource(source, edition);
  if (!read.ok) return read;
  const { schedule } = read;
  const { transaction = busiestWriter(schedule) } = options;
  const txn = txnsOf(schedule).find((each) => each === transaction);
  if (txn === undefined)
    return refused(
      `transaction: It must be the number of one of the schedule’s transactions: ${txnsOf(schedule).join(', ')}.`,
    );
  const plan = { schedule, mode, edition, without };
  return { ok: true, plan, reading: read, answers: paperAnswers(read.written), txn };
}

function readSource(source: string, edition: number): ScheduleParse {
  const read = readAnySchedule(exampleNamed(source)?.text ?? source, edition);
  if (read.ok) return read;
  const ids = SCHEDULE_EXAMPLES.map(({ id }) => id);
  const near = closestWord(source, ids);
  if (near === null && !/^\p{L}[\p{L}_-]{0,40}$/u.test(source)) return read;
  const reason = `\`${source}\` is neither a schedule nor an example. ${suggestion(near, ids)}`;
  return { ...refuse(reason), from: 0, to: source.length };
}
