// Writes the ids and texts of a generated lesson's steps, using the narrator's description of the lesson's cluster.

import { clipped } from '../../base/printable.ts';
import { inEnglish, paragraph, t } from '../../language/translate.ts';
import { standing } from '../../projections/explanations/narrator/faults.ts';
import type { Kind, Words } from '../../projections/explanations/narrator/told.ts';
import { storyOf } from '../../projections/explanations/story/story.ts';
import { nodeName } from '../../projections/state/format.ts';
import { hasLoad, leaderOf } from '../../projections/topics/cluster/questions.ts';
import { mapRegions } from '../../projections/topics/cluster/region-map.ts';
import type { StepSource } from '../scene-format.ts';
import { LONGEST_SAY } from '../scene-reader.ts';
import { buttonOf } from './buttons.ts';
import { isReload, type Episode } from './episodes.ts';
import type { Rehearsal } from './rehearsal.ts';
import {
  emptyTableWords,
  expiryWords,
  hasEndedWait,
  plainWrite,
  verdictSentences,
} from './table-words.ts';

export const LONGEST_TITLE = 80;

/** These headlines describe the cluster without mentioning the action. */
const GENERAL: ReadonlySet<Kind> = new Set([
  'calm',
  'news',
  'traffic',
  'stopped',
  'broken',
  'data-lost',
  'moving',
]);

/** The step in which an action is taken. */
export function actionStep(
  rehearsal: Rehearsal,
  episode: Episode,
  lines: readonly string[],
  asides: readonly string[],
): StepSource {
  const action = buttonOf(episode);
  if (action === null) return outcomeStep(rehearsal, asides);
  const told = rehearsal.told();
  const name = inEnglish(() => buttonOf(episode)?.label ?? '');
  const id =
    name
      .toLowerCase()
      .match(/[a-z][a-z\d]*/g)
      ?.join('-')
      .slice(0, 36)
      .replace(/-$/, '') ?? told.kind;
  const step = { id, action, do: lines };
  if (episode.commands.some(isReload))
    return {
      ...step,
      ...textsOf(
        {
          what: t('Every computer lost power.'),
          then: paragraph([told.what, told.then]),
        },
        asides,
      ),
    };
  const story = storyOf(rehearsal.lab.world, {
    voiceAt: () => ({ actor: 'you', isRuleSecret: false }),
  });
  const deed =
    told.then === null || GENERAL.has(told.kind)
      ? story.find(({ kind }) => kind === 'action')
      : undefined;
  const { world } = rehearsal.lab;
  const verdict = verdictSentences(world, told);
  // The verdict matters more than the explanation of an ordinary commit, but the end of a wait must be reported.
  const isRoutine =
    told.kind === 'finished' && !hasEndedWait(world, world.deeds.list.at(-1)?.at ?? 0);
  const reason = isRoutine && verdict.length > 0 ? null : told.then;
  // The narrator would name a buffered write's author twice, as a transaction and as a client.
  const write = plainWrite(world, told.what);
  const what = write?.isBuffered ? write.title : told.what;
  const words = { what, then: paragraph([deed?.text ?? null, reason]) };
  return { ...step, ...textsOf(words, asides, verdict) };
}

/** `first` is the lesson's first action. */
export function openingStep(
  rehearsal: Rehearsal,
  asides: readonly string[],
  isAboutSteps: boolean,
  first: Episode | undefined,
): StepSource {
  const words = isAboutSteps
    ? emptyTableWords(rehearsal.lab.world, first?.wish?.type === 'step')
    : null;
  return words
    ? { id: 'start', ...textsOf(words, asides) }
    : restingStep('start', rehearsal, asides);
}

/** A step for the time that the user let pass in the Transactions tab. */
export function pauseStep(rehearsal: Rehearsal, asides: readonly string[]): StepSource {
  const words = expiryWords(rehearsal.lab.world);
  return words ? { id: 'expired', ...textsOf(words, asides) } : outcomeStep(rehearsal, asides);
}

/** A step in which only time passes. */
export function outcomeStep(rehearsal: Rehearsal, asides: readonly string[]): StepSource {
  const told = rehearsal.told();
  return { id: told.kind, ...textsOf(told, asides, verdictSentences(rehearsal.lab.world, told)) };
}

/** A step that follows hidden lines. It describes the cluster, because the latest headline would be about those lines. */
export function restingStep(
  id: string,
  rehearsal: Rehearsal,
  asides: readonly string[],
): StepSource {
  const { world } = rehearsal.lab;
  const leaders = mapRegions(world).map((region) => leaderOf(world, region.id)?.store);
  const [leader] = leaders;
  if (leader === undefined || leaders.includes(undefined) || hasLoad(world))
    return { ...outcomeStep(rehearsal, asides), id };
  const { what, then } = standing(world);
  const led =
    leaders.length === 1 ? t('{store} is their leader.', { store: nodeName(leader) }) : null;
  return { id, ...textsOf({ what, then: then ?? led }, asides) };
}

/** Matches a word that a lesson would parse as a placeholder or mark. Only user-entered keys and values look like that. */
const MARKUP = /\S*(?:\{\{|\}\}|\]\()\S*/g;

/** Truncating here leaves room for the bound names and for the author's additions. */
const SAY_MAX = LONGEST_SAY - LONGEST_TITLE;

/** Words that match `MARKUP` are bound to names so that they stay literal. The verdict's reason is dropped if too long. */
function textsOf(
  { what, then: reason }: Words,
  asides: readonly string[],
  verdict: readonly string[] = [],
): Pick<StepSource, 'title' | 'say' | 'bind'> {
  const told = [reason, ...asides.filter((aside) => !reason?.includes(aside))];
  const whole = paragraph([...told, ...verdict]);
  const then = whole.length <= SAY_MAX ? whole : paragraph([...told, ...verdict.slice(0, 1)]);
  const bind: Record<string, string> = {};
  const literal = (text: string): string =>
    text.replace(MARKUP, (word) => {
      const name = `$text${Object.keys(bind).length + 1}`;
      bind[name] = `'${word.replace(/['\\]/g, '\\$&')}'`;
      return `{{${name}}}`;
    });
  const say = (text: string): string => literal(clipped(text, SAY_MAX));
  const title = literal(what);
  return then && title.length <= LONGEST_TITLE
    ? { title, say: say(then), bind }
    : { say: say(paragraph([what, then])), bind };
}
