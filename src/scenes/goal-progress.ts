// Decides which of a challenge's goals are met, given the conditions that hold after each journal record.

import type { GoalSource } from './scene-format.ts';

export interface GoalState {
  /** When the goal was met, in milliseconds, or null if it is unmet. */
  readonly metAt: number | null;
  /** Whether its condition held at the previous record, or null before the attempt's first record. */
  readonly held: boolean | null;
  /** Whether it is a `then` goal whose condition holds, but became true too early to count. */
  readonly isEarly: boolean;
  /** Set once a `then` goal came true by a request that was sent too early. It stays set until the goal is met. */
  readonly isOvertaken?: true;
  /** The student's last action other than a request when the goal was met, counted from 1. */
  readonly afterAction?: number;
}

/** The moment of a record: its time in milliseconds, and the student's latest actions, which are 0 before the first. */
export interface GoalMoment {
  readonly at: number;
  readonly lastRequest: number;
  readonly lastOther: number;
}

export const UNJUDGED: GoalState = { metAt: null, held: null, isEarly: false };

/** Matches a condition about what a request writes or answers. */
const ABOUT_REQUESTS = /\b(?:key|ops?|client)\s*\(/;

/** Returns the goals' states after a record. `holds` evaluates the condition of one goal. */
export function nextGoalStates(
  goals: readonly GoalSource[],
  before: readonly GoalState[],
  holds: (index: number) => boolean,
  moment: GoalMoment,
): GoalState[] {
  const states: GoalState[] = [];
  for (const [i, goal] of goals.entries()) {
    const state = before[i] ?? UNJUDGED;
    // A goal stays met, except for an `end` goal, which lapses when its condition does.
    const isSettled = state.metAt !== null && goal.end !== true;
    // The previous goal's new state is used, so that one record can meet a whole chain.
    const { metAt = null, afterAction = 0 } = states.at(-1) ?? {};
    // A write that is sent just before a kill takes effect just after it, but the student still wrote first.
    const isOvertaken =
      moment.lastRequest > 0 && moment.lastRequest < afterAction && ABOUT_REQUESTS.test(goal.when);
    const isItsTurn = metAt !== null && !isOvertaken;
    const next = isSettled ? state : nextState(goal, state, { held: holds(i), isItsTurn, moment });
    const wasOvertaken = state.isOvertaken || (isOvertaken && next.isEarly && !state.isEarly);
    states.push(wasOvertaken && next.metAt === null ? { ...next, isOvertaken: true } : next);
  }
  return states;
}

function nextState(
  goal: GoalSource,
  state: GoalState,
  { held, isItsTurn, moment }: { held: boolean; isItsTurn: boolean; moment: GoalMoment },
): GoalState {
  if (!held) return { metAt: null, held, isEarly: false };
  const becameTrue = state.held === false;
  if (state.metAt !== null) return state;
  if (goal.then !== true || (becameTrue && isItsTurn))
    return { metAt: moment.at, held, isEarly: false, afterAction: moment.lastOther };
  // A condition that has held from the start is not early yet, because meeting the previous goal may make it false.
  return { metAt: null, held, isEarly: state.isEarly || becameTrue || isItsTurn };
}
