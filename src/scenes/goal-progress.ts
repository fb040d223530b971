// Decides which of a challenge's goals are met, given the conditions that hold after each journal record.

import type { GoalSource } from './scene-format.ts';

export interface GoalState {
  /** When the goal was met, in milliseconds, or null if it is unmet. */
  readonly metAt: number | null;
  /** Whether its condition held at the previous record, or null before the attempt's first record. */
  readonly held: boolean | null;
  /** Whether it is a `then` goal whose condition holds, but became true too early to count. */
  readonly isEarly: boolean;
}

export const UNJUDGED: GoalState = { metAt: null, held: null, isEarly: false };

/** Returns the goals' states after a record at `at` milliseconds. `holds` evaluates the condition of one goal. */
export function nextGoalStates(
  goals: readonly GoalSource[],
  before: readonly GoalState[],
  holds: (index: number) => boolean,
  at: number,
): GoalState[] {
  const states: GoalState[] = [];
  for (const [i, goal] of goals.entries()) {
    const state = before[i] ?? UNJUDGED;
    // A goal stays met, except for an `end` goal, which lapses when its condition does.
    const isSettled = state.metAt !== null && goal.end !== true;
    // The previous goal's new state is used, so that one record can meet a whole chain.
    const isItsTurn = (states.at(-1)?.metAt ?? null) !== null;
    states.push(isSettled ? state : nextState(goal, state, { held: holds(i), isItsTurn, at }));
  }
  return states;
}

function nextState(
  goal: GoalSource,
  state: GoalState,
  { held, isItsTurn, at }: { held: boolean; isItsTurn: boolean; at: number },
): GoalState {
  if (!held) return { metAt: null, held, isEarly: false };
  const becameTrue = state.held === false;
  if (state.metAt !== null || goal.then !== true || (becameTrue && isItsTurn))
    return { metAt: state.metAt ?? at, held, isEarly: false };
  // A condition that has held from the start is not early yet, because meeting the previous goal may make it false.
  return { metAt: null, held, isEarly: state.isEarly || becameTrue || isItsTurn };
}
