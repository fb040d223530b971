// Plays a step's `try` exercise: the scene up to the fork point, then the console lines for the student's handle moves.
// The same moves produce the same journal in any lab, so a figure can update from one thread while the lesson's lab
// catches up.

import { must } from '../base/assert.ts';
import type { Value } from '../base/expression.ts';
import type { FigureRun } from '../projections/pictures/figures/kit/run.ts';
import type { JournalRecord } from '../sim/record.ts';
import type { HandleValue, Scene, StepTry } from './scene-format.ts';
import type { SceneLab } from './step-parts.ts';
import { boundNames, plainText } from './scene-words.ts';

/** The student set the handle `name` to `value`. */
export interface HandleMove {
  readonly name: string;
  readonly value: HandleValue;
}

export const tryOf = (scene: Scene, step: number): StepTry =>
  must(scene.script[step]?.try, 'a try');

/** Returns the number of steps that are played before this step's try. `step` is a zero-based index. */
export function forkOf(scene: Scene, step: number): number {
  const { from } = tryOf(scene, step);
  return from === undefined ? step + 1 : scene.script.findIndex(({ id }) => id === from);
}

/** A try that continues from its step appends each move. One that replays keeps only handles not at their start values. */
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

/** Runs the lines for these moves in a lab that is at the fork point. Returns why a line was refused, or null. */
export async function playMoves(
  lab: SceneLab,
  tried: StepTry,
  moves: readonly HandleMove[],
  bound: Readonly<Record<string, Value>>,
): Promise<string | null> {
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
      const answer = await lab.run(plainText(line, values));
      // A timeout is a valid outcome: the student prevented the awaited event.
      if (!answer.ok && answer.kind !== 'timed-out') return answer.reason;
    }
  }
  return null;
}

export interface TryResult {
  readonly run: FigureRun;
  readonly hash: string;
  /** The reason that the cluster refused a line, which ends the run. */
  readonly refused: string | null;
  /** Whether the try's goal holds at the end of the run. */
  readonly meetsGoal: boolean;
}

/** Prepends the records from before the fork to a try's run. */
export const withRecordsBefore = (
  before: readonly JournalRecord[],
  tried: TryResult,
): TryResult => ({
  ...tried,
  run: { ...tried.run, records: [...before, ...tried.run.records] },
});
