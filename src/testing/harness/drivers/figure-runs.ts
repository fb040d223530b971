// Enumerates every state of a figure (a lesson's interactive diagram) in the built-in lessons: after each step, and with
// each handle (draggable control) in each position.

import { must } from '../../../base/assert.ts';
import type { ClusterLab } from '../../../lab/lab.ts';
import { SCENE_FILE } from '../../../scenes/scene-reader.ts';
import { readData } from '../../../scenes/file-format.ts';
import { SCRIPTED } from '../../../lessons/catalogue.ts';
import type { FigureOptions } from '../../../projections/pictures/figures/kit/figure.ts';
import { isDrawnFrom, type FigureRun } from '../../../projections/pictures/figures/kit/run.ts';
import { playScene } from '../../../scenes/play-scene.ts';
import { type SceneSource, type Scene, type StepTry } from '../../../scenes/scene-format.ts';
import { figureRequestOf, shownParts, pictureOf } from '../../../scenes/scene-picture.ts';
import { withMove, withRecordsBefore, type HandleMove } from '../../../scenes/scene-try.ts';
import { startTry, type TryPlayer } from '../../../scenes/try-player.ts';
import { memoryHosts } from '../../../sim/memory-hosts.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { replay } from '../../../sim/replay.ts';
import { figureOf, type FigureName } from '../../../projections/pictures/views/names.ts';
import { newRng, pick } from '../../../base/rng.ts';
import { isWholeMatrix } from '../whole-matrix.ts';

export interface ShownFigure {
  /** A label for test failures, such as `split-vote/elected $s1=1.2`. */
  readonly where: string;
  readonly run: FigureRun;
  /** The options to draw the figure with. */
  readonly ask: FigureOptions;
  /** The whole journal, which is the only input that a test oracle may read. */
  readonly journal: readonly JournalRecord[];
  readonly lab: ClusterLab;
}

export function sceneOf(source: unknown): Scene {
  const read = readData(SCENE_FILE, source);
  if (!read.ok) throw new Error(read.reason);
  return read.scene;
}

/** The built-in scenes that show this figure in at least one step. */
export const scenesWith = (name: FigureName): Scene[] =>
  SCRIPTED.filter(({ picture, script }) =>
    script.some((step) => figureOf(step.picture ?? picture ?? null) === name),
  ).map(sceneOf);

/** Calls `visit` after each step that shows the figure. The callback must not advance the lab. */
export async function atEachStep(
  scene: Scene,
  name: FigureName,
  visit: (shown: ShownFigure) => void,
): Promise<void> {
  const journal: JournalRecord[] = [];
  let current: ClusterLab | null = null;
  await playScene(scene, {
    onRecord(lab, record) {
      current = lab;
      journal.push(record);
    },
    onStep(done) {
      const step = scene.script.find(({ id }) => id === done.id);
      if (!done.ok || figureOf(pictureOf(scene, step)) !== name) return;
      const lab = must(current, 'a lab');
      const run = {
        world: lab.world,
        records: journal.filter(isDrawnFrom),
        now: lab.conductor.now,
      };
      const ask = figureRequestOf(shownParts(scene, step), done.highlight, 1);
      visit({ where: `${scene.id}/${done.id}`, run, ask, journal, lab });
    },
  });
}

async function playFrom(player: TryPlayer, moves: readonly HandleMove[]) {
  const { lab, tried } = await player.play(moves);
  return { lab, tried: withRecordsBefore(player.before, tried) };
}

/** Plays a step's “Try it” with these handle moves. Steps are counted from 0. */
export const playTry = async (scene: Scene, step: number, moves: readonly HandleMove[]) =>
  playFrom(await startTry(scene, step), moves);

/** Above this many combinations of control positions, a “Try it” step is tested by moving only one or two controls at a time. */
const COMBINATIONS_MAX = 150;

/**
 * Lists every combination of control positions. If there are more than `COMBINATIONS_MAX`, or if moves are cumulative, it
 * lists only single moves and pairs.
 */
export function movesOf(tried: StepTry): HandleMove[][] {
  const movesByHandle = tried.handles.map(({ name, values }) =>
    values.map((value) => ({ name, value })),
  );
  const single = movesByHandle.flat();
  const pairs = single.flatMap((first) => single.map((second) => [first, second]));
  const all = movesByHandle.reduce<HandleMove[][]>(
    (lists, moves) => lists.flatMap((list) => moves.map((move) => [...list, move])),
    [[]],
  );
  const isExhaustive = tried.from !== undefined && all.length <= COMBINATIONS_MAX;
  const lists = (isExhaustive ? all : [...single.map((move) => [move]), ...pairs]).map((list) =>
    list.reduce<HandleMove[]>((moves, move) => withMove(tried, moves, move), []),
  );
  return [...new Map(lists.map((list) => [JSON.stringify(list), list])).values()];
}

/** The maximum number of positions per “Try it” step that are also replayed from scratch, to compare journal hashes. */
const REPLAYED_MAX = 3;

/** Calls `visit` for each position of the diagram's draggable controls. */
export async function atEachMove(
  scene: Scene,
  name: FigureName,
  visit: (
    shown: ShownFigure & { moves: readonly HandleMove[]; refused: string | null },
  ) => Promise<void> | void,
  positions: (tried: StepTry) => HandleMove[][] = movesOf,
): Promise<void> {
  const { steps } = await playScene(scene);
  for (const [i, step] of scene.script.entries()) {
    if (step.try === undefined || pictureOf(scene, step) !== name) continue;
    const done = steps[i];
    const ask = figureRequestOf(
      shownParts(scene, step),
      done?.ok === true ? done.highlight : [],
      1,
    );
    const player = await startTry(scene, i, () => true);
    const all = positions(step.try);
    const rng = newRng(i, scene.id);
    const sample = Array.from({ length: REPLAYED_MAX }, () => pick(rng, all));
    for (const moves of all) {
      const where = `${scene.id}/${step.id} ${moves.map((m) => `${m.name}=${m.value}`).join(' ')}`;
      const { lab, tried } = await playFrom(player, moves);
      if (isWholeMatrix || sample.includes(moves)) {
        const again = await replay(lab.conductor.recording(), { hosts: memoryHosts() });
        if (again.hash() !== tried.hash) throw new Error(`${where} does not replay to its hash.`);
      }
      const journal = tried.run.records;
      const run = { ...tried.run, records: journal.filter(isDrawnFrom) };
      await visit({ where, run, ask, journal, lab, moves, refused: tried.refused });
    }
  }
}

/** Plays a scene, and returns a function that looks up the result of `draw` for each step. */
export async function pictures<T>(source: SceneSource, draw: (lab: ClusterLab, scene: Scene) => T) {
  const scene = sceneOf(source);
  const drawn = new Map<string | null, T>();
  await playScene(scene, { onStep: ({ id }, lab) => void drawn.set(id, draw(lab, scene)) });
  return (step: string) => drawn.get(step) as T;
}
