// Classifies the outcome of running a transaction schedule: `right`, `waited`, `failed` or `wrong`.

import { must } from '../../base/assert.ts';
import type { ReadPair } from '../../projections/state/txn-log.ts';
import { unitsOf } from '../../projections/topics/attempts/units.ts';
import {
  valueAt,
  judgeUnits,
  type SerialVerdict,
} from '../../projections/topics/attempts/verdict.ts';
import { allJudges } from '../../sim/judges/invariant-monitor.ts';
import { keysOf } from '../notation/schedule.ts';
import type { RunPlan } from './prepared-cluster.ts';
import { SchedulePlayer } from './schedule-player.ts';

/** The possible outcomes, from best to worst. A run gets the worst one that applies. */
export const OUTCOMES = ['right', 'waited', 'failed', 'wrong'] as const;

export type OrderOutcome = (typeof OUTCOMES)[number];

export interface EndedRun {
  readonly player: SchedulePlayer;
  readonly verdict: SerialVerdict;
  readonly outcome: OrderOutcome;
}

export async function playToEnd(plan: RunPlan): Promise<EndedRun> {
  const player = await SchedulePlayer.start(plan);
  await player.playAll();
  return judgeRun(player);
}

export function judgeRun(player: SchedulePlayer): EndedRun {
  const { world } = player.lab;
  const units = unitsOf(world).filter(({ isSetup }) => !isSetup);
  const verdict = must(judgeUnits(world, units), 'a verdict on transactions that have ended');
  const { results } = player;
  const applies = {
    right: true,
    waited: results.some((result) => result?.hasWaited),
    failed: results.some((result) => result?.hasFailed),
    wrong: verdict.type === 'wrong',
  };
  return { player, verdict, outcome: OUTCOMES.findLast((each) => applies[each]) ?? 'right' };
}

export const endValues = ({ lab, plan }: SchedulePlayer): ReadPair[] =>
  keysOf(plan.schedule).map((key) => [key, valueAt(lab.world, key, Infinity)]);

/** Returns the name of the invariant with this id, such as `no-lost-update` for `inv:M8`. */
export const checkName = (id: string): string =>
  must(
    allJudges().find((judge) => judge.id === id),
    'a judge',
  ).name;

/** Returns the ids of the violated invariants. There should be none unless an engine rule is switched off. */
export const brokenChecks = ({ monitor }: SchedulePlayer): string[] =>
  monitor.verdicts().flatMap(({ id, holds }) => (holds ? [] : id));
