// Reads a script into a lesson, so that whatever plays, checks, films or embeds a lesson does the same for a script.

import { digestOf } from '../base/hash.ts';
import { clipped } from '../base/printable.ts';
import { refuse } from '../lab/recording/recording-format.ts';
import { readScript, type Script, type ScriptLine } from '../lab/script-runs/script.ts';
import { t } from '../language/translate.ts';
import { NEWEST_EDITION } from '../tikv/editions.ts';
import { LINES_MAX, LONGEST_LINE } from './field-schemas.ts';
import { SCENE_FORMAT, type Scene, type SceneSource, type StepSource } from './scene-format.ts';
import { readData } from './file-format.ts';
import { SCENE_FILE, LONGEST_SAY, LONGEST_TITLE, STEPS_MAX } from './scene-reader.ts';
import { refuseLine, type YamlLineProblem, type YamlRead } from './yaml-text.ts';
import { lineAt, withSourceLines } from './story-source.ts';
import {
  isPlayed,
  isPlayedOrChapter,
  isStoryLine,
  leading,
  partLinesOf,
  partsOf,
  type PartLine,
} from './story-parts.ts';
import { readView, type StoryView } from './story-pictures.ts';
import { commandsOf, openingStep, stepOf, type PlacedStep } from './story-step.ts';

type StoryRead = YamlRead<{ readonly scene: Scene }>;

/** Never throws on invalid input. Errors name the script's line. */
export function readStory(text: string): StoryRead {
  const read = readScript(text);
  if (!read.ok) return read;
  const { script } = read;
  const mistake = script.lines.map(lengthMistake).find((each) => each !== null);
  if (mistake !== undefined) return refuseLine(mistake);
  const all = partLinesOf(script);
  const views = new Map<number, StoryView>();
  for (const { number: line, story } of all) {
    const view = story?.word === 'view' ? readView(story) : null;
    if (view?.ok === false) return refuseLine({ line, message: view.reason });
    if (view !== null) views.set(line, view.view);
  }
  const viewAfter = (lines: readonly PartLine[]): StoryView | null =>
    [...views].findLast(([line]) => line <= (lines.at(-1)?.number ?? 0))?.[1] ?? null;

  const opening = leading(all, isOpening);
  const title = opening.find((line) => isStoryLine(line, 'title'));
  const setup = opening.filter(({ role }) => role !== 'story').slice(0, LINES_MAX);
  const parts = partsOf(all.filter((line) => line !== title && !setup.includes(line)));
  if (setup.length === 0 && parts.flat().every(isOpening))
    return refuse(t('This script has nothing to show. Add a command, such as: kill leader'));

  const commands = all.filter(({ role }) => role !== 'story');
  const words = new Set(commands.flatMap((line) => line.text.split(/\s+/)));
  const steps = parts.map((part) => stepOf(part, viewAfter(part), words));
  // A lesson opens with its first step already played, so one that a viewer should see must come second.
  if (parts[0]?.some(isPlayedOrChapter) ?? true)
    steps.unshift(openingStep(title, viewAfter(opening)));
  const tooMuch = sizeMistake(steps);
  if (tooMuch !== null) return refuseLine(tooMuch);

  const lines = new Map([
    ...(title === undefined ? [] : [['title', title.number] as const]),
    ...setup.map(({ number }, i) => [`setup.${i}`, number] as const),
    ...steps.flatMap(({ places }, i) =>
      places.map(([field, number]) => [['script', i, ...field].join('.'), number] as const),
    ),
  ]);
  const lesson = readData(SCENE_FILE, {
    ...headOf(script, title?.story?.rest ?? madeUpTitle(all)),
    ...(setup.length > 0 && { setup: commandsOf(setup) }),
    script: steps.map(({ step }, i): StepSource => ({ ...step, id: `step-${i + 1}` })),
  });
  if (lesson.ok) return { ok: true, scene: withSourceLines(lesson.scene, lines) };
  const { path, message } = lesson.problem;
  return refuseLine({ line: lineAt(lines, path) ?? 1, message });
}

/** Whether the line may still belong to what comes before the first step. */
const isOpening = (line: PartLine): boolean =>
  line.role === 'story' ? isStoryLine(line, 'title') || isStoryLine(line, 'view') : line.isHidden;

function lengthMistake({ number: line, text, story }: ScriptLine): YamlLineProblem | null {
  const { length } = story?.rest ?? text;
  if (story?.word === 'say' && length > LONGEST_SAY) {
    const message = t(
      'This sentence has {length} characters, and a step shows at most {most}. Divide it between two say lines.',
      { length, most: LONGEST_SAY },
    );
    return { line, message };
  }
  const most = story?.word === 'title' ? LONGEST_TITLE : LONGEST_LINE;
  const message = t('This line of a story may have at most {most} characters. Shorten it.', {
    most,
  });
  return (story?.word === 'title' ? length : text.length) > most ? { line, message } : null;
}

function sizeMistake(steps: readonly PlacedStep[]): YamlLineProblem | null {
  const extra = steps[STEPS_MAX];
  if (extra !== undefined) {
    const message = t(
      'A story has at most {most} steps, and this line is in the next. Each say ends a step, and without any, each command does. Join steps, or put lines between hide and show.',
      { most: STEPS_MAX },
    );
    return { line: extra.places[0]?.[1] ?? 1, message };
  }
  const [, line] =
    steps.flatMap(({ places }) => places).find(([field]) => field[1] === LINES_MAX) ?? [];
  const message = t(
    'A step has at most {most} lines. Divide it with a say, or write many keys with one load.',
    {
      most: LINES_MAX,
    },
  );
  return line === undefined ? null : { line, message };
}

/** A title is stored with its lesson, so it is made of the script's own words and not of a reader's language. */
function madeUpTitle(lines: readonly PartLine[]): string {
  const sentence = lines.find((line) => isStoryLine(line, 'say'))?.story?.rest;
  const played = lines.filter(isPlayed);
  const commands = commandsOf(played.length > 0 ? played : lines).join(', ');
  return clipped(sentence ?? commands, LONGEST_TITLE - 1);
}

/** Two stories get different ids, even if their titles differ only after 40 characters or are not in English. */
function idOf(title: string): string {
  const words = title.toLowerCase().match(/[a-z\d]+/g) ?? [];
  const slug = words.join('-');
  const isWhole = /^[a-z].{0,39}$/.test(slug) && !/[^\P{L}a-z]/iu.test(title);
  return isWhole ? slug : `script-${digestOf(title).slice(0, 8)}`;
}

function headOf(script: Script, title: string): Omit<SceneSource, 'script'> {
  const { edition, seed, cluster, dialect, waits } = script;
  return {
    format: SCENE_FORMAT,
    id: idOf(title),
    title,
    edition: edition ?? NEWEST_EDITION,
    ...(dialect.api !== null && { api: dialect.api }),
    ...(!waits && { manualTime: true, start: 'empty' }),
    seed,
    cluster: { stores: cluster.stores, clients: cluster.clients, config: cluster.settings },
  };
}
