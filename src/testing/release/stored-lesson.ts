// Plays a stored lesson with all its branches: the run for each answer option, each position of its draggable controls,
// and each attempt at its challenge.

import { attemptIn } from '../../scenes/play-attempt.ts';
import { playScene } from '../../scenes/play-scene.ts';
import type { Scene } from '../../scenes/scene-format.ts';
import { forkOf, playMoves } from '../../scenes/scene-try.ts';
import { accepted } from './testdata.ts';

export async function openLesson(scene: Scene): Promise<object> {
  const { hash, steps } = await playScene(scene);
  return {
    hash,
    steps: steps.length,
    answers: steps.map((step) => accepted(step).answer),
    worlds: await playWorlds(scene),
    moves: await playHandles(scene),
    attempts: await playAttempts(scene),
  };
}

async function playWorlds(scene: Scene): Promise<object[]> {
  const results: object[] = [];
  for (const [steps, { ask }] of scene.script.entries())
    for (const world of ask?.options.flatMap((option) => option.world ?? []) ?? []) {
      const { lab, run } = await playScene(scene, { steps });
      const { answer } = accepted(await run.other(world));
      results.push({ answer, hash: lab.hash() });
    }
  return results;
}

async function playHandles(scene: Scene): Promise<object[]> {
  const results: object[] = [];
  for (const [i, { try: tried }] of scene.script.entries()) {
    if (tried === undefined) continue;
    const moves = tried.handles.flatMap(({ name, values }) =>
      values.map((value) => ({ name, value })),
    );
    for (const move of moves) {
      const { lab, steps, run } = await playScene(scene, { steps: forkOf(scene, i) });
      for (const step of steps) accepted(step);
      const refused = await playMoves(lab, tried, [move], run);
      const meetsGoal = accepted(lab.evaluate(tried.goal?.when ?? 'false')).value;
      results.push({ refused, meetsGoal, hash: lab.hash() });
    }
  }
  return results;
}

async function playAttempts(scene: Scene): Promise<boolean[]> {
  if (scene.challenge === null) return [];
  const results: boolean[] = [];
  for (const lines of [...scene.challenge.solution, ...scene.challenge.wrong])
    results.push((await attemptIn(await playScene(scene), scene, lines)).solved);
  return results;
}
