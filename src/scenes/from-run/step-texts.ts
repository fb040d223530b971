// Writes the ids and texts of a generated lesson's steps, based on what the narrator (Loom's live status text) says.

import { clipped } from '../../base/printable.ts';
import { inEnglish, paragraph, t } from '../../language/translate.ts';
import { narrateStatus } from '../../projections/explanations/narrator/faults.ts';
import type { NarrationKind, Wording } from '../../projections/explanations/narrator/narration.ts';
import { storyOf } from '../../projections/explanations/story/story.ts';
import { nodeName } from '../../projections/state/format.ts';
import { hasLoad, leaderOf } from '../../projections/topics/cluster/selectors.ts';
import { mapRegions } from '../../projections/topics/cluster/region-map.ts';
import type { StepSource } from '../scene-format.ts';
import { LONGEST_SAY, LONGEST_TITLE } from '../scene-reader.ts';
import { buttonOf } from './buttons.ts';
import { isReload, type RunSegment } from './segments.ts';
import type { LessonDryRun } from './dry-run.ts';
import {
  emptyTableWords,
  expiryWords,
  hasEndedWait,
  plainWrite,
  verdictSentences,
} from './table-words.ts';
import { AS_USER } from '../../projections/topics/wording/perspective.ts';

/** These headlines describe the cluster without mentioning the action. */
const GENERAL: ReadonlySet<NarrationKind> = new Set([
  'calm',
  'news',
  'traffic',
  'stopped',
  'broken',
  'data-lost',
  'moving',
]);

/** Builds the lesson step in which the student presses a button to perform an action. */
export function actionStep(
  dryRun: LessonDryRun,
  segment: RunSegment,
  lines: readonly string[],
  sideNotes: readonly string[],
): StepSource {
  const action = buttonOf(segment);
  if (action === null) return outcomeStep(dryRun, sideNotes);
  const narration = dryRun.narration();
  const name = inEnglish(() => buttonOf(segment)?.label ?? '');
  const id =
    name
      .toLowerCase()
      .match(/[a-z][a-z\d]*/g)
      ?.join('-')
      .slice(0, 36)
      .replace(/-$/, '') ?? narration.kind;
  const step = { id, action, do: lines };
  if (segment.commands.some(isReload)) {
    const what = t('Every computer lost power.');
    const then = paragraph([narration.what, narration.then]);
    return { ...step, ...textsOf({ what, then }, sideNotes) };
  }
  const { world } = dryRun.lab;
  const story = storyOf(world, { perspectiveAt: () => AS_USER, keepsActionsWhole: true });
  const actionEvent =
    narration.then === null || GENERAL.has(narration.kind)
      ? story.find(({ kind }) => kind === 'action')
      : undefined;
  const verdict = verdictSentences(world, narration);
  // Show the serializability verdict instead of the text about a routine commit, unless that commit ended a wait.
  const isRoutine =
    narration.kind === 'finished' && !hasEndedWait(world, world.deeds.list.at(-1)?.at ?? 0);
  const reason = isRoutine && verdict.length > 0 ? null : narration.then;
  // Use a shorter title for a buffered write, since the usual headline names both the transaction and its client.
  const write = plainWrite(world, narration.what);
  const what = write?.isBuffered ? write.title : narration.what;
  const words = { what, then: paragraph([actionEvent?.text ?? null, reason]) };
  return { ...step, ...textsOf(words, sideNotes, verdict) };
}

/** Builds the lesson's first step, which introduces the cluster. `first` is the action that follows it. */
export function openingStep(
  dryRun: LessonDryRun,
  sideNotes: readonly string[],
  isAboutSteps: boolean,
  first: RunSegment | undefined,
): StepSource {
  const words = isAboutSteps
    ? emptyTableWords(dryRun.lab.world, first?.request?.type === 'step')
    : null;
  return words
    ? { id: 'start', ...textsOf(words, sideNotes) }
    : restingStep('start', dryRun, sideNotes);
}

/** Builds a lesson step for time that the user let pass in the Transactions tab, such as waiting for a lock to expire. */
export function pauseStep(dryRun: LessonDryRun, sideNotes: readonly string[]): StepSource {
  const words = expiryWords(dryRun.lab.world);
  return words ? { id: 'expired', ...textsOf(words, sideNotes) } : outcomeStep(dryRun, sideNotes);
}

/** Builds a lesson step with no action, which only waits and describes the result. */
export function outcomeStep(dryRun: LessonDryRun, sideNotes: readonly string[]): StepSource {
  const narration = dryRun.narration();
  const verdict = verdictSentences(dryRun.lab.world, narration);
  return { id: narration.kind, ...textsOf(narration, sideNotes, verdict) };
}

/**
 * Builds a step that follows hidden setup lines. It describes the cluster's status, because the usual headline would
 * mention those lines.
 */
export function restingStep(
  id: string,
  dryRun: LessonDryRun,
  sideNotes: readonly string[],
): StepSource {
  const { world } = dryRun.lab;
  const leaders = mapRegions(world).map((region) => leaderOf(world, region.id)?.store);
  const [leader] = leaders;
  if (leader === undefined || leaders.includes(undefined) || hasLoad(world))
    return { ...outcomeStep(dryRun, sideNotes), id };
  const { what, then } = narrateStatus(world);
  const led =
    leaders.length === 1 ? t('{store} is their leader.', { store: nodeName(leader) }) : null;
  return { id, ...textsOf({ what, then: then ?? led }, sideNotes) };
}

/** Matches a word that a lesson would parse as a placeholder or link. Only user-entered keys and values can match. */
const MARKUP = /\S*(?:\{\{|\}\}|\]\()\S*/g;

/** The maximum length of a generated text. It leaves room for placeholders and for the author's own additions. */
const SAY_MAX = LONGEST_SAY - LONGEST_TITLE;

/**
 * Builds a step's title and text. Words that look like markup are inserted through variables, so that they are not
 * parsed. If the text gets too long, the reason for the serializability verdict is dropped.
 */
function textsOf(
  { what, then: reason }: Wording,
  sideNotes: readonly string[],
  verdict: readonly string[] = [],
): Pick<StepSource, 'title' | 'say' | 'bind'> {
  const narration = [reason, ...sideNotes.filter((aside) => !reason?.includes(aside))];
  const fullText = paragraph([...narration, ...verdict]);
  const body =
    fullText.length <= SAY_MAX ? fullText : paragraph([...narration, ...verdict.slice(0, 1)]);
  const bind: Record<string, string> = {};
  const literal = (text: string): string =>
    text.replace(MARKUP, (word) => {
      const name = `$text${Object.keys(bind).length + 1}`;
      bind[name] = `'${word.replace(/['\\]/g, '\\$&')}'`;
      return `{{${name}}}`;
    });
  const say = (text: string): string => literal(clipped(text, SAY_MAX));
  const title = literal(what);
  return body && title.length <= LONGEST_TITLE
    ? { title, say: say(body), bind }
    : { say: say(paragraph([what, body])), bind };
}
