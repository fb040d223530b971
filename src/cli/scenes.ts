// `loom scene`, `loom check` and `npm run lab -- scenes`: play and check scenes (lessons and challenges).

import { readFileSync, writeFileSync } from 'node:fs';
import { checkExercise } from '../exercises/check-exercise.ts';
import { BUILT_IN, SCRIPTED } from '../lessons/catalogue.ts';
import { PLAN_IDS } from '../lessons/plans.ts';
import { clock } from '../projections/state/format.ts';
import { checkScene, failuresOf } from '../scenes/check-scene.ts';
import { examineDraft } from '../scenes/draft-mistakes.ts';
import { goldenDifference, goldenOf, type Golden, type GoldenScene } from '../scenes/golden.ts';
import { playScene, type PlayedScene } from '../scenes/play-scene.ts';
import { canonicalJson } from '../lab/recording/recording-format.ts';
import { readData } from '../scenes/file-format.ts';
import type { Scene, SceneSource } from '../scenes/scene-format.ts';
import { SCENE_FILE, writeScene } from '../scenes/scene-reader.ts';
import { failureWords, type SceneStepResult } from '../scenes/scene-run.ts';
import { readSceneText, writeSceneText, type SceneTextRead } from '../scenes/scene-yaml.ts';
import type { SceneFinding } from '../scenes/scene-warnings.ts';
import type { YamlLineProblem } from '../scenes/yaml-text.ts';
import { sceneTitle, stepWords } from '../scenes/scene-words.ts';
import { SCENE_KINDS } from '../lab/files/wrong-kind.ts';
import { ExitError, readOptions, usageError } from './exit-error.ts';
import { experimentChecks } from './experiment.ts';
import { OperationLog } from './operation-log.ts';
import { say } from './program.ts';
import { puzzleChecks } from './puzzle.ts';
import { readAuthored, rejectOtherKind } from './read-file.ts';
import { exerciseFile } from './rule.ts';
import { ensureWritable, writeOut } from './write-file.ts';

/** The expected results of the built-in lessons. The path is relative to the project root, where the command is run. */
const GOLDEN_FILE = 'src/lessons/scenes/golden.json';

/** Plays one scene, step by step. `--json` and `--yaml` print it instead, and `--save FILE` writes its recording. */
export async function runScene(args: readonly string[]): Promise<void> {
  const usage = 'Write: scene NAME|FILE [--json|--yaml] [--save FILE]';
  const missing = `The scene is missing. Name a file, or one of: ${builtInIds()}.`;
  const { name, json, yaml, save } = readOptions(args, OPTIONS, usage, missing);
  if (yaml === true && (json === true || save !== undefined))
    throw usageError('--yaml only prints the lesson. Use it without --json and --save.');
  const scene = sceneNamed(name);
  if (yaml === true) return say(writeSceneText(scene).slice(0, -1));
  if (json === true) return say(writeScene(scene));
  ensureWritable(save);
  say(`${sceneTitle(scene)} (${scene.id}, seed ${scene.seed}, ${scene.cluster.stores} stores)\n`);
  const operations = new OperationLog();
  const { steps, hash, lab } = await playScene(scene, {
    onStep: (step) => printStep(scene, step),
    onRecord: (from, record) => operations.take(from, record),
  });
  if (save !== undefined) writeOut(save, `${lab.export()}\n`);
  const failure = firstFailure(steps);
  say('');
  for (const line of operations.lines(lab)) say(line);
  if (failure !== null) throw new ExitError(1, failure);
  say(`hash ${hash}`);
}

const OPTIONS = {
  json: { type: 'boolean' },
  yaml: { type: 'boolean' },
  save: { type: 'string' },
} as const;

/** Implements `loom check`, which authors run on their files before giving them to a class. */
export async function checkFiles(names: readonly string[]): Promise<void> {
  const usage = 'Write: check NAME|FILE…';
  if (names.length === 0 || names.some((name) => name.startsWith('-'))) throw usageError(usage);
  let wrong = 0;
  for (const name of names) {
    for (const finding of await checksOf(name)) {
      if (!finding.ok) wrong += 1;
      say(`  ${labelOf(finding)} ${finding.says}`);
    }
  }
  if (wrong > 0)
    throw new ExitError(1, `${wrong} ${wrong === 1 ? 'thing is' : 'things are'} wrong.`);
}

export function labelOf({ ok, isAdvice }: SceneFinding): string {
  if (!ok) return 'WRONG';
  return isAdvice ? 'NOTE ' : 'ok   ';
}

/** Checks one file. Its title is printed first, because the checks take a while. */
async function checksOf(name: string): Promise<readonly SceneFinding[]> {
  const experimentFindings = await experimentChecks(name);
  if (experimentFindings !== null) return experimentFindings;
  const puzzleFindings = await puzzleChecks(name);
  if (puzzleFindings !== null) return puzzleFindings;
  const file = exerciseFile(name);
  if (file !== null) {
    say(`${file.exercise.title} (${file.exercise.name})`);
    return [...cutFindings(file.cuts), ...(await checkExercise(file))];
  }
  const { read, text } = readNamed(name);
  if (!read.ok) {
    const { mistakes, intact } = examineDraft(text, read);
    const failures = intact === null ? [] : await failuresOf(intact);
    const all = [...mistakes.map(({ reason }) => reason), ...failures.map(({ says }) => says)];
    throw usageError(all.map((reason) => `${name}: ${reason}`).join('\n'));
  }
  const { scene, cuts } = read;
  say(`${sceneTitle(scene)} (${scene.id})`);
  return [...cutFindings(cuts), ...(await checkScene(scene))];
}

const cutFindings = (cuts: readonly YamlLineProblem[] = []): SceneFinding[] =>
  cuts.map(({ line, message }) => ({ ok: false, says: `line ${line}: ${message}` }));

const builtInIds = (): string => BUILT_IN.map(({ id }) => id).join(', ');

/** Loads a built-in lesson or challenge by its id, or else from a file. */
export function sceneNamed(name: string): Scene {
  const { read } = readNamed(name);
  if (!read.ok) throw usageError(`${name}: ${read.reason}`);
  return read.scene;
}

function readNamed(name: string): { readonly read: SceneTextRead; readonly text: string } {
  const source = BUILT_IN.find(({ id }) => id === name);
  if (source !== undefined) return { read: { ok: true, scene: sceneOf(source) }, text: '' };
  const file = readAuthored(name, SCENE_KINDS);
  if (file === null)
    throw usageError(
      `There is no scene or file ${name}. Scenes: ${builtInIds()}. In place of an assignment, you can name a plan: ${PLAN_IDS}.`,
    );
  if (!file.ok) return { read: file, text: '' };
  const read = readSceneText(file.text);
  if (!read.ok) rejectOtherKind(name, file.text, SCENE_KINDS);
  return { read, text: file.text };
}

function sceneOf(source: SceneSource): Scene {
  const read = readData(SCENE_FILE, source);
  if (!read.ok) throw usageError(`${source.id}: ${read.reason}`);
  return read.scene;
}

function printStep(scene: Scene, step: SceneStepResult): void {
  if (!step.ok) return;
  const at = clock(step.at * 1000).padStart(9);
  for (const line of step.lines) say(`${' '.repeat(11)}> ${line}`);
  const words = stepWords(scene, step);
  // Where Loom's headline stands in for the author's text, its first sentence is the title.
  const isTold = scene.script.some(({ id, say: text }) => id === step.id && text !== null);
  say(`${at}  ${step.id}: ${isTold ? words.say : [words.title ?? [], words.say].flat().join(' ')}`);
}

/** Plays every scene and compares it with its golden values; `--golden` updates them. */
export async function checkScenes(args: readonly string[]): Promise<void> {
  const unknown = args.find((word) => word !== '--golden');
  if (unknown !== undefined)
    throw usageError(`Unknown option ${unknown}. Usage: scenes [--golden]`);
  const updates = args.includes('--golden');
  const golden = updates ? {} : readGolden();
  const found: Record<string, GoldenScene> = {};
  let wrong = 0;
  for (const source of SCRIPTED) {
    const played = await playScene(sceneOf(source));
    found[source.id] = goldenOf(played);
    const verdict =
      firstFailure(played.steps) ??
      (updates ? null : goldenDifference(golden[source.id], goldenOf(played)));
    if (verdict !== null) wrong += 1;
    say(`${source.id.padEnd(20)} ${played.hash}  ${verdict ?? `${played.steps.length} steps`}`);
  }
  if (updates && wrong === 0)
    writeFileSync(GOLDEN_FILE, `${JSON.stringify(JSON.parse(canonicalJson(found)), null, 2)}\n`);
  if (wrong > 0)
    throw new ExitError(
      1,
      updates
        ? 'A scene failed, so the golden values were not updated.'
        : 'If you meant this change, update the golden values: npm run lab -- scenes --golden',
    );
}

/** Describes the first step that failed, or returns null if all succeeded. */
function firstFailure(steps: PlayedScene['steps']): string | null {
  const failed = steps.find((step) => !step.ok);
  return failed === undefined ? null : failureWords(failed);
}

function readGolden(): Golden {
  try {
    return JSON.parse(readFileSync(GOLDEN_FILE, 'utf8')) as Golden;
  } catch {
    throw usageError(`Cannot read ${GOLDEN_FILE}. Run this from the project’s root folder.`);
  }
}
