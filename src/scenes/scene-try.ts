// Plays a step's `try` exercise, in which the student moves controls called handles. The lesson runs up to a fork point,
// and then the console lines for each move run. This is deterministic, so another thread can compute the diagram before
// the lesson's own cluster reaches the same state.

import { must } from '../base/assert.ts';
import type { Value } from '../base/expression.ts';
import type { FigureRun } from '../projections/pictures/figures/kit/run.ts';
import type { JournalRecord } from '../sim/record.ts';
import type { HandleValue, Scene, StepTry } from './scene-format.ts';
import type { SceneRun } from './scene-run.ts';
import type { SceneLab } from './step-parts.ts';
import { boundNames, plainText } from './scene-words.ts';

/** The student set the handle `name` to `value`. */
export interface HandleMove {
  readonly name: string;
  readonly value: HandleValue;
}

export const tryOf = (scene: Scene, step: number): StepTry =>
  must(scene.script[step]?.try, 'a try');

/** Returns how many steps are played before the `try` exercise of step `step` (zero-based) branches off. */
export function forkOf(scene: Scene, step: number): number {
  const { from } = tryOf(scene, step);
  return from === undefined ? step + 1 : scene.script.findIndex(({ id }) => id === from);
}

/** Adds a move. If the exercise rewinds (`from`), keeps only each handle's latest value, unless it is the start value. */
export function withMove(
  tried: StepTry,
  moves: readonly HandleMove[],
  move: HandleMove,
): HandleMove[] {
  if (tried.from === undefined) return [...moves, move];
  return tried.handles.flatMap(({ name, start }) => {
    const value = [...moves, move].findLast((each) => each.name === name)?.value;
    return value === undefined || value === start ? [] : [{ name, value }];
  });
}

/** Runs the console lines for these moves on a fork of `run`. Returns why a line was rejected, or null. */
export async function playMoves(
  lab: SceneLab,
  tried: StepTry,
  moves: readonly HandleMove[],
  run: SceneRun,
): Promise<string | null> {
  const { bound } = run;
  const lines = run.lines.on(lab);
  const values: Record<string, Value> = { ...bound };
  const set = async (name: string, value: Value): Promise<void> => {
    values[name] = value;
    await lab.bind(name, value);
  };
  for (const [name, value] of Object.entries(bound)) await lab.bind(name, value);
  for (const { name, start } of tried.handles) await set(name, start ?? null);
  const rounds = tried.from === undefined ? moves.map((move) => [move]) : [moves];
  for (const round of rounds) {
    for (const { name, value } of round) await set(name, value);
    const moved = round.flatMap(({ name }) => tried.handles.filter((each) => each.name === name));
    for (const line of [...moved.flatMap((handle) => handle.do), ...tried.do]) {
      for (const name of boundNames(line)) {
        const expression = tried.bind?.[name];
        if (expression === undefined) continue;
        const found = await lab.evaluate(expression);
        if (!found.ok) return found.reason;
        await set(name, found.value);
      }
      const answer = await lines.run(plainText(line, values));
      // A wait that times out is not an error: the student's move prevented the event from happening.
      if (!answer.ok && answer.kind !== 'timed-out') return answer.reason;
    }
  }
  return null;
}

export interface TryResult {
  readonly run: FigureRun;
  readonly hash: string;
  /** Why a console line was rejected, which ends the run. Null if none was. */
  readonly refused: string | null;
  /** Whether the exercise's goal holds at the end of the run. */
  readonly meetsGoal: boolean;
}

/** Prepends the journal records from before the fork point to the result of a `try` exercise. */
export const withRecordsBefore = (
  before: readonly JournalRecord[],
  tried: TryResult,
): TryResult => ({
  ...tried,
  run: { ...tried.run, records: [...before, ...tried.run.records] },
});
