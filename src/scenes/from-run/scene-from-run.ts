// Generates a lesson from a user's recorded run, with one step per action and per notable event. The lesson waits for
// conditions instead of repeating the user's pauses, so reenact.ts has to steer it to the same outcome.

import { assert, must } from '../../base/assert.ts';
import { textOf, type Bytes } from '../../base/bytes.ts';
import { dialectOf, inEdition, LESSON_FORMATS } from '../../lab/dialects/meanings.ts';
import { refuse, type Read } from '../../lab/recording/recording-format.ts';
import { t } from '../../language/translate.ts';
import { familyOf, type ViewName } from '../../projections/pictures/views/names.ts';
import { actionsOf } from '../../sim/actions.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import type { Recording } from '../../sim/recording.ts';
import { replayTo, type Cut } from '../../sim/replay.ts';
import { NEWEST_EDITION } from '../../tikv/editions.ts';
import { lastEdition } from './demo-text.ts';
import { locksOtherwise } from './step-request.ts';
import type { RegionId } from '../../tikv/ids.ts';
import { apiOfRun, hasRawSamples } from './run-keys.ts';
import { isTimedOpening } from './segment-lines.ts';
import { runSegmentsOf, type RunSegment } from './segments.ts';
import { pictureFor, regionHighlight } from './lesson-picture.ts';
import { Reenactment, type OnProgress } from './reenact.ts';
import { LessonDryRun } from './dry-run.ts';
import { differences, fingerprintOf, type FingerprintAspect } from './fingerprint.ts';
import { titleOf } from './lesson-title.ts';
import { playScene } from '../play-scene.ts';
import {
  FIRST_SCENE_FORMAT,
  SCENE_FORMAT,
  type Scene,
  type SceneSource,
  type StepSource,
} from '../scene-format.ts';
import { readData } from '../file-format.ts';
import { SCENE_FILE, STEPS_MAX } from '../scene-reader.ts';
import { clusterOf, failureWords, SceneRun } from '../scene-run.ts';

export interface GeneratedScene {
  readonly scene: Scene;
  /** How the lesson's final state differs from the run's. These warnings must be shown to the author. */
  readonly warnings: readonly string[];
}

/** Reserves two steps: the first introduces the cluster, and a last one may be needed to move leaders. */
const ACTIONS_MAX = STEPS_MAX - 2;

export interface LessonOptions {
  readonly id: string;
  /** The lesson's title. By default it names what the run is about. */
  readonly title?: string;
  /** The lesson leaves out the actions after this moment. */
  readonly until?: Cut | null;
  /** The view that the author is looking at. */
  readonly view?: ViewName | undefined;
  /** The Region that the lesson's diagram should show, by its id in the original run. */
  readonly region?: RegionId | null;
}

export async function sceneFromRun(
  run: Recording,
  { id, title, until, view, region }: LessonOptions,
  onProgress?: OnProgress,
): Promise<Read<GeneratedScene>> {
  const recording = until ? await recordingUntil(run, until) : run;
  const obstacle = obstacleIn(recording);
  if (obstacle !== null) return refuse(obstacle);
  const meanings = meaningsOf(recording);
  const ofFormat = dialectOf(LESSON_FORMATS[meanings.format], meanings);
  // Only the run's own edition repeats locking reads that have changed since.
  const isOutdated =
    ofFormat.locksLikeTidb && recording.commands.some((each) => locksOtherwise(each, ofFormat));
  const edition = isOutdated ? lastEdition(recording) : NEWEST_EDITION;
  const dialect = inEdition(ofFormat, edition);
  const segments = await runSegmentsOf(recording, dialect);
  const miscount = countProblem(segments.length - 1);
  if (miscount !== null) return refuse(miscount);
  const head = { ...meanings, edition, ...headOf(recording, segments, view), id };
  const blank = readData(SCENE_FILE, { ...head, title: id, script: [{ id, say: id }] });
  if (!blank.ok) return blank;
  const plan = { edition, seed: head.seed, cluster: clusterOf(blank.scene) };
  const dryRun = await LessonDryRun.start(plan, dialect);
  const failure = await new SceneRun(blank.scene, dryRun.lab).begin();
  if (failure !== null) return refuse(failureWords(failure));
  const isAboutSteps = head.picture === 'steps' || head.picture === 'race';
  const draft = await new Reenactment(segments, isAboutSteps, onProgress).search(dryRun);
  if (!draft.ok) return draft;
  const { setup, script } = draft;
  const generated = readData(SCENE_FILE, {
    ...head,
    title: title ?? titleOf(segments, isAboutSteps),
    ...(setup.length > 0 && { setup }),
    script: withUniqueIds(script),
  });
  if (!generated.ok) return generated;
  const { outcome, startKeys } = must(segments.at(-1), 'an episode');
  const isFigure = familyOf(head.picture ?? null) === 'figure';
  const startKey = isFigure ? startKeys.get(region ?? 0) : undefined;
  const { hash, scene } = await playAndHighlight(generated.scene, startKey);
  assert(hash === draft.hash, 'a lesson plays as it was rehearsed');
  const warnings = differences(fingerprintOf(draft.rehearsal), outcome).map(warningAbout);
  return { ok: true, scene, warnings: [...new Set(warnings)].filter((each) => each !== null) };
}

/** Plays the lesson. If `startKey` is given, highlights its Region in every step, so that the diagram shows it. */
async function playAndHighlight(
  scene: Scene,
  startKey: Bytes | undefined,
): Promise<{ readonly hash: string; readonly scene: Scene }> {
  const highlights: string[][] = [];
  const { hash } = await playScene(scene, {
    onStep: (_, lab) =>
      highlights.push(startKey === undefined ? [] : regionHighlight(lab, startKey)),
  });
  const script = scene.script.map((step, i) => ({ ...step, highlight: highlights[i] ?? [] }));
  return { hash, scene: { ...scene, script } };
}

async function recordingUntil(run: Recording, cut: Cut): Promise<Recording> {
  const hosts = memoryHosts({ images: run.base ?? [] });
  return (await replayTo(run, cut, { hosts })).recording();
}

function obstacleIn({ base, cluster, commands }: Recording): string | null {
  if (base !== undefined || cluster.joined !== undefined || cluster.begins !== undefined)
    return t(
      'This cluster goes on from older disks, and a lesson begins with empty ones. Start over, then do it again.',
    );
  if (commands.some(({ command }) => command.type === 'outside'))
    return t('A lesson cannot repeat the calls of an outside program. Save the recording instead.');
  return countProblem(actionsOf(commands).length);
}

function countProblem(count: number): string | null {
  if (count === 0) return t('You have done nothing in this cluster yet.');
  if (count <= ACTIONS_MAX) return null;
  return t(
    'This run has {count} actions, and a lesson has room for {most}. Start over, and do only what the lesson needs.',
    { count, most: ACTIONS_MAX },
  );
}

/** Time is manual, because the lesson's waits are found by rehearsal. */
const meaningsOf = (recording: Recording): Pick<SceneSource, 'format' | 'api' | 'manualTime'> =>
  hasRawSamples(recording)
    ? { format: FIRST_SCENE_FORMAT }
    : { format: SCENE_FORMAT, api: apiOfRun(recording), manualTime: true };

function headOf(
  { seed, cluster }: Recording,
  segments: readonly RunSegment[],
  view: ViewName | undefined,
): Omit<SceneSource, 'format' | 'id' | 'title' | 'script'> {
  const { stores, clients, settings, broken = [], accounts = [] } = cluster;
  const bank = bankAccounts(segments);
  const opening = must(segments[0], 'an opening');
  const isEmpty = opening.outcome.leaders.ofRegions.length === 0 || isTimedOpening(opening);
  return {
    seed,
    cluster: {
      stores,
      clients,
      config: settings,
      mutations: broken,
      accounts: bank.length > 0 ? bank : accounts.map(textOf),
    },
    ...(isEmpty && { start: 'empty' }),
    picture: pictureFor(segments, view, bank.length > 0),
  };
}

/** Returns the accounts if the run is a bank example, or none if the user wrote other keys or changed the total. */
function bankAccounts([opening, ...actions]: readonly RunSegment[]): string[] {
  const accounts = (opening?.unseen ?? []).flatMap(({ command, mark }) =>
    mark?.role === 'setup' && command.type === 'request' && command.request.type === 'put'
      ? command.request.key
      : [],
  );
  const onlyMoves = actions
    .flatMap(({ commands }) => commands)
    .every(({ command }) => {
      if (command.type !== 'request') return command.type !== 'load';
      const { request } = command;
      if (request.type !== 'move') return request.type === 'read';
      return accounts.includes(request.from) && accounts.includes(request.to);
    });
  return onlyMoves ? accounts.map(textOf) : [];
}

const withUniqueIds = (script: readonly StepSource[]): StepSource[] =>
  script.map((step, i) => {
    const earlier = script.slice(0, i).filter(({ id }) => id === step.id).length;
    return earlier === 0 ? step : { ...step, id: `${step.id}-${earlier + 1}` };
  });

function warningAbout(aspect: FingerprintAspect): string | null {
  switch (aspect) {
    case 'keys':
      return t('The lesson ends with other keys or values than your run.');
    case 'loadedKeys':
      return t(
        'A load’s writes depend on timing, so the lesson ends with other values than your run.',
      );
    case 'regions':
    case 'replicas':
    case 'leaders':
      return t(
        'At the end of the lesson, the Regions or their leaders are not where they are in your run.',
      );
    case 'violations':
      return t('The safety checks come to another result in the lesson than in your run.');
    case 'nodes':
    case 'steps':
    case 'answers':
    case 'locks':
      return t('A request ends differently in the lesson than in your run.');
    case 'headline':
      return null;
  }
}
