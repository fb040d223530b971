// Plays a schedule in which the user picks the next transaction, and returns the picture so far and the steps left.

import { t } from '../../language/translate.ts';
import type { Wording } from '../../projections/explanations/narrator/narration.ts';
import { listed } from '../../projections/state/format.ts';
import { indexesOf, inOrder, interleavingOf, serialForm } from '../notation/orders.ts';
import { nameOfTxn, programsOf, txnsOf, type Schedule } from '../notation/schedule.ts';
import { defaultWriteValues } from '../notation/step-values.ts';
import { judgeRun } from '../runs/outcome.ts';
import type { RunPlan } from '../runs/prepared-cluster.ts';
import { SchedulePlayer } from '../runs/schedule-player.ts';
import { pictureOf, wordsAfter, type RunPicture } from './run-picture.ts';
import { runWords } from './run-words.ts';
import { plannedLabel, scheduleTable } from './schedule-table.ts';

export interface TurnRequest {
  readonly plan: RunPlan;
  /** The indexes of the transactions that the user has picked so far, such as `010`. */
  readonly given: string;
}

export interface RemainingProgram {
  readonly txn: number;
  /** The labels of the transaction's steps that have not run yet. */
  readonly steps: readonly string[];
  readonly state: 'ready' | 'waiting' | 'failed' | 'done';
}

export interface TurnPicture extends RunPicture {
  /** The schedule, reordered so that the steps picked so far come first. `table.stepAt` indexes into it. */
  readonly schedule: Schedule;
  /** Each transaction's remaining steps, in the order of `txnsOf`. The digits in `given` are indexes into this list. */
  readonly programs: readonly RemainingProgram[];
  /** The complete interleaving, or null until every transaction has ended. */
  readonly order: string | null;
}

/** Expands the user's picks into steps. With transactions off, a commit does nothing, so it is added automatically. */
function stepsChosen({ schedule, mode }: RunPlan, given: string): string[] {
  const left = programsOf(schedule);
  return given.split('').flatMap((digit) => {
    const program = left[Number(digit)] ?? [];
    const count = mode === 'none' && program[1]?.does === 'commit' ? 2 : 1;
    return program.splice(0, count).map(() => digit);
  });
}

export async function drawTurns({ plan, given }: TurnRequest): Promise<TurnPicture> {
  const chosen = stepsChosen(plan, given);
  const rest = interleavingOf(serialForm(plan.schedule)).split('');
  for (const digit of chosen) rest.splice(rest.indexOf(digit), 1);
  const order = [...chosen, ...rest].join('');
  const schedule = inOrder(plan.schedule, order);
  const player = await SchedulePlayer.start({ ...plan, schedule });
  const due = indexesOf(schedule, chosen.join(''));
  let words: Wording = { what: t('Whose step comes first?'), then: null };
  for (;;) {
    const index = player.nextOf(due);
    if (!(await player.playNext({ index }))) break;
    const isSilent = plan.mode === 'none' && schedule.steps[index]?.does === 'commit';
    if (index >= 0 && !isSilent) words = wordsAfter(player, index);
  }
  const programs = txnsOf(schedule).map((txn) => programLeft(player, txn));
  if (programs.every(({ state }) => state === 'done' || state === 'failed')) {
    const run = judgeRun(player);
    const picture = { ...pictureOf(run), words: runWords(run, { tellsRemedy: false }) };
    return { ...picture, schedule, programs, order };
  }
  const failed = programs.flatMap(({ txn, state }) => (state === 'failed' ? nameOfTxn(txn) : []));
  if (failed.length > 0)
    words = {
      what: words.what,
      then: t('{names} had to roll back. Give the remaining steps to finish this order.', {
        names: listed(failed),
      }),
    };
  return {
    table: scheduleTable(player, { endsEarly: true }),
    words: { ...words, op: null },
    outcome: null,
    broken: [],
    schedule,
    programs,
    order: null,
  };
}

function programLeft(player: SchedulePlayer, txn: number): RemainingProgram {
  const { schedule, mode } = player.plan;
  const defaults = defaultWriteValues(schedule);
  const left = [...schedule.steps.entries()].filter(
    ([index, step]) => step.txn === txn && player.results[index] === undefined,
  );
  const steps = left
    .filter(([, { does }], place) => place === 0 || mode !== 'none' || does !== 'commit')
    .map(([index, step]) => plannedLabel(step, defaults.get(index)));
  const status = player.statusOf(txn);
  if (status !== 'running') return { txn, steps, state: status };
  return { txn, steps, state: left.length > 0 ? 'ready' : 'done' };
}
