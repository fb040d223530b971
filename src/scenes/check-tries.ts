// Validates each `try` of a scene, which is an exercise in which the student moves controls (handles) to reach a goal.
// Every handle must work, and some sequence of moves should reach the goal.

import { paragraph, t } from '../language/translate.ts';
import { FIGURES } from '../projections/pictures/figures/all.ts';
import { figureOf, type Picture } from '../projections/pictures/views/names.ts';
import { series } from '../projections/state/format.ts';
import type { World } from '../projections/state/world.ts';
import type { TryHandle, HandleValue, Scene, StepTry } from './scene-format.ts';
import { pictureOf } from './scene-picture.ts';
import { withMove, type HandleMove } from './scene-try.ts';
import type { SceneFinding } from './scene-warnings.ts';
import { startTry, type TryPlayer } from './try-player.ts';

interface TryContext {
  /** The id of the lesson step that contains the `try`. */
  readonly step: string;
  readonly tried: StepTry;
  readonly player: TryPlayer;
}

export async function checkTries(scene: Scene): Promise<SceneFinding[]> {
  const findings: SceneFinding[] = [];
  for (const [i, { id: step, try: exercise }] of scene.script.entries()) {
    if (exercise === undefined) continue;
    const context = { step, tried: exercise, player: await startTry(scene, i) };
    const path = ['script', i, 'try'];
    const nodes = new Set<string>();
    for (const [j, handle] of exercise.handles.entries()) {
      const finding = await checkHandle(context, handle, nodes);
      findings.push({ ...finding, path: [...path, 'handles', j] });
    }
    for (const [j, handle] of exercise.handles.entries()) {
      const says = handleAdvice(handle, exercise, pictureOf(scene, scene.script[i]), nodes);
      if (says !== null)
        findings.push({ ok: true, isAdvice: true, says, path: [...path, 'handles', j] });
    }
    if (exercise.goal !== undefined)
      findings.push({ ...(await checkGoal(context)), path: [...path, 'goal'] });
  }
  return findings;
}

/**
 * Checks that a handle (a control that the student moves) has at least one position that works as the first move.
 * Rejected positions are retried after that move, because they may depend on it. For example, a store can be restarted
 * only after it is killed. The nodes that exist after each first move are added to `nodes`.
 */
async function checkHandle(
  { step, tried: exercise, player }: TryContext,
  { name, values }: TryHandle,
  nodes: Set<string>,
): Promise<SceneFinding> {
  const refused: HandleValue[] = [];
  for (const value of values) {
    const played = await player.play([{ name, value }]);
    if (played.tried.refused !== null) refused.push(value);
    for (const node of Object.keys(played.lab.world.nodes)) nodes.add(node);
  }
  const first = values.find((value) => !refused.includes(value));
  const refusals: string[] = [];
  for (const value of refused) {
    const move = { name, value };
    const moves = first === undefined ? [move] : withMove(exercise, [{ name, value: first }], move);
    const reason = (await player.play(moves)).tried.refused;
    if (reason !== null)
      refusals.push(t('`{line}` is refused: {reason}', { line: String(value), reason }));
  }
  const plays = values.length - refusals.length;
  const says = t('step {step}: the handle {name} plays in {plays} of {all} positions.', {
    step,
    name,
    plays,
    all: values.length,
  });
  return { ok: plays > 0, says: paragraph([says, refusals[0] ?? null]) };
}

/** The search for a goal gives up after this many runs, so it may miss a goal that is achievable. */
const RUNS_MAX = 600;

/**
 * Returns a key by which the search recognizes similar cluster states. It lists the nodes' statuses without their
 * names, so killing S2 and killing S3 give the same key.
 */
const statusKeyOf = ({ nodes }: World): string =>
  Object.values(nodes)
    .map(({ status }) => status)
    .toSorted()
    .join();

/**
 * Searches for moves that reach the goal, alternating between two breadth-first searches. The first tries every
 * sequence, so with many controls it reaches a depth of only about two moves. The second goes deeper, because it
 * extends a sequence only if it led to a new combination of node statuses.
 */
async function checkGoal({ step, tried: exercise, player }: TryContext): Promise<SceneFinding> {
  const choices = exercise.handles.flatMap(({ name, values }) =>
    values.map((value) => ({ name, value })),
  );
  const played = new Set<string>();
  const statusKeys = new Set<string>();
  const broad: HandleMove[][] = [[]];
  const deep: HandleMove[][] = [];
  while (played.size < RUNS_MAX) {
    const moves = (played.size % 2 === 1 ? deep.shift() : undefined) ?? broad.shift();
    if (moves === undefined) break;
    const key = JSON.stringify(moves);
    if (played.has(key)) continue;
    played.add(key);
    const { meetsGoal, refused, run } = (await player.play(moves)).tried;
    if (meetsGoal) return goalMet(step, moves);
    if (refused !== null) continue;
    const statusKey = statusKeyOf(run.world);
    const longer = choices.map((move) => withMove(exercise, moves, move));
    broad.push(...longer);
    if (!statusKeys.has(statusKey)) deep.push(...longer);
    statusKeys.add(statusKey);
  }
  const says = t(
    'step {step}: {runs, plural, one {no run} other {none of # runs}} achieved the try’s goal. Make sure that its handles can make `when` true',
    { step, runs: played.size },
  );
  return { ok: true, isAdvice: true, says };
}

function goalMet(step: string, moves: readonly HandleMove[]): SceneFinding {
  if (moves.length === 0) {
    const says = t(
      'step {step}: the try’s goal holds before any move. Make `when` ask for something that a handle changes',
      { step },
    );
    return { ok: true, isAdvice: true, says };
  }
  const values = series(moves.map(({ name, value }) => `${name} = ${value}`));
  const says = t('step {step}: the try’s goal is achieved with {values}', { step, values });
  return { ok: true, says };
}

/**
 * Warns about a handle that the figure would misplace or not draw. This is not an error, because saved lessons must
 * still open. `nodes` also includes nodes that join only after a handle is moved.
 */
function handleAdvice(
  handle: TryHandle,
  exercise: StepTry,
  picture: Picture | null,
  nodes: ReadonlySet<string>,
): string | null {
  const { name, on = '', values } = handle;
  const [place = '', node = ''] = on.split(':');
  // Skip `split:` handles, whose target is a key that may happen to look like a node's name.
  if (place !== 'split' && /^(?:s|c|pd)\d+$/.test(node) && !nodes.has(node))
    return t('The handle {name} is on `{on}`, but this cluster has no node {node}.', {
      name,
      on,
      node,
    });

  const placeholder = `{{${name}}}`;
  const uses = [...handle.do, ...exercise.do].flatMap((line) => usesIn(line, placeholder));
  const figure = figureOf(picture);
  const unit = figure === null ? undefined : FIGURES[figure].handleUnits?.[place];
  const hasWords = values.some((value) => Number.isNaN(Number(value)));
  const hasOtherUnit = uses.some(({ suffix }) => /^(?:us|ms|s|m)$/.test(suffix) && suffix !== unit);
  if (unit !== undefined && (hasWords || hasOtherUnit))
    return t(
      'The figure reads the values of {name} as numbers of {unit, select, ms {milliseconds} other {seconds}}. List such numbers, and write `{example}` in the lines.',
      { name, unit, example: placeholder + unit },
    );

  const timers = uses
    .filter(({ verb, before }) => verb === 'set-timer' && /^s\d+$/.test(before))
    .map(({ before }) => before);
  const [store] = timers;
  return place === 'timer' && store !== undefined && !timers.includes(node)
    ? t('The handle {name} is on `{on}`, but it sets the timer of {store}.', { name, on, store })
    : null;
}

/** Lists a placeholder's uses in a console line: the line's verb, the preceding word, and the placeholder's suffix. */
function usesIn(line: string, placeholder: string) {
  const words = line.trim().split(/\s+/);
  return words.flatMap((word, i) => {
    const [, suffix] = word.split(placeholder);
    if (suffix === undefined) return [];
    return { verb: words[0] ?? '', before: words[i - 1] ?? '', suffix };
  });
}
