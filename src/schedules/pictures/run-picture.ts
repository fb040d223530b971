// Converts one run of a schedule into plain data for the page and the CLI: at its end, after each step, or with a crash.

import { t } from '../../language/translate.ts';
import type { Wording } from '../../projections/explanations/narrator/narration.ts';
import type { StepsTableOptions } from '../../projections/pictures/steps/steps-table.ts';
import { rowText } from '../../projections/pictures/steps/steps-text.ts';
import type { ReadPair } from '../../projections/state/txn-log.ts';
import { txnHistoryOf } from '../../projections/topics/attempts/attempts.ts';
import { leaderOfKey } from '../../projections/topics/transactions/key-lookup.ts';
import { playCrash, READER, type ScheduleCrash } from '../runs/crashes.ts';
import {
  brokenChecks,
  checkName,
  judgeRun,
  playToEnd,
  type EndedRun,
  type OrderOutcome,
} from '../runs/outcome.ts';
import type { RunPlan } from '../runs/prepared-cluster.ts';
import { SchedulePlayer } from '../runs/schedule-player.ts';
import { crashWords } from './grid-words.ts';
import { runWords, scheduleStepWords, type RunWords } from './run-words.ts';
import { scheduleTable, type ScheduleTable } from './schedule-table.ts';

export interface RunPicture {
  readonly table: ScheduleTable;
  readonly words: RunWords;
  /** The run's outcome, or null if the run is unfinished or includes a crash. */
  readonly outcome: OrderOutcome | null;
  /** The values that each step read, by step index. Present only for a complete run without a crash. */
  readonly values?: readonly (readonly ReadPair[] | undefined)[];
  /** The names of the safety checks that have failed. */
  readonly broken: readonly string[];
}

export interface RunPictureArgs {
  readonly plan: RunPlan;
  readonly crash?: ScheduleCrash | undefined;
  /** Whether each step of the table is expanded, keyed by `TxnStep.n`. */
  readonly folds?: StepsTableOptions['folds'];
}

export function pictureOf(run: EndedRun, folds: StepsTableOptions['folds'] = {}): RunPicture {
  const { player, verdict, outcome } = run;
  const table = scheduleTable(player, { verdict, folds });
  const values = player.results.map((result) => result?.values);
  return {
    table,
    words: runWords(run),
    outcome,
    values,
    broken: brokenChecks(player).map(checkName),
  };
}

export async function drawRun({ plan, crash, folds = {} }: RunPictureArgs): Promise<RunPicture> {
  if (crash === undefined) return pictureOf(await playToEnd(plan), folds);
  const { player, result } = await playCrash(plan, crash);
  // Expand the reads that hit a lock by default, because the point of a crash is to show how those locks are resolved.
  const reads =
    txnHistoryOf(player.lab.world).attempts.find(({ name }) => name === READER)?.steps ?? [];
  const lockedReads = reads.filter(({ parts }) => parts.length > 0);
  const unfolded = Object.fromEntries(lockedReads.map(({ n }) => [n, true]));
  const table = scheduleTable(player, { folds: { ...unfolded, ...folds }, endsEarly: true });
  const op = (lockedReads[0] ?? reads[0])?.op ?? null;
  const words = { ...crashWords(crash, result), op };
  // Name the leaders at the start, because the rows that kill and replace one come below the keys' headings.
  const { world } = (await SchedulePlayer.start(plan)).lab;
  const stacks = table.stacks.map((stack) => ({
    ...stack,
    leader: leaderOfKey(world, stack.key),
    hasNewLeader: false,
  }));
  return {
    table: { ...table, stacks },
    words,
    outcome: null,
    broken: result.broken.map(checkName),
  };
}

/** Describes what the step at `index` just did. If it sent no request, its text in the table is used instead. */
export function wordsAfter(player: SchedulePlayer, index: number): Wording {
  if (player.results[index]?.ops.length !== 0) return scheduleStepWords(player, index);
  const { rows, stepAt } = scheduleTable(player, {});
  const row = rows[stepAt.indexOf(index)];
  return { what: row ? rowText(row) : '', then: null };
}

/** Returns a slideshow of the run: one frame before the first step, one after each step, and one with the outcome. */
export async function drawFrames(plan: RunPlan): Promise<RunPicture[]> {
  const player = await SchedulePlayer.start(plan);
  const { lab, results } = player;
  const frames: RunPicture[] = [];
  const add = ({ what, then }: Wording): void => {
    const table = scheduleTable(player, {});
    frames.push({ table, words: { what, then, op: null }, outcome: null, broken: [] });
  };
  add({ what: t('What will each step get?'), then: null });
  for (;;) {
    const index = player.next;
    const issued = lab.conductor.commands.length;
    if (!(await player.playNext())) break;
    if (results[index]?.ops.length === 0 || lab.conductor.commands.length > issued)
      add(wordsAfter(player, index));
  }
  return [...frames, pictureOf(judgeRun(player))];
}

export async function recordSchedule({ plan, crash }: RunPictureArgs): Promise<string> {
  const { player } = await (crash === undefined ? playToEnd(plan) : playCrash(plan, crash));
  return player.lab.export();
}
