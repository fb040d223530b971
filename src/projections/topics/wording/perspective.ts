// Defines the perspective of generated sentences: who they say issued a command, and whether they may name a disabled
// rule. Only the page knows either, so it passes them in.

import { t } from '../../../language/translate.ts';
import type { Command } from '../../../sim/command.ts';
import type { Micros } from '../../../tikv/ids.ts';

export type Actor =
  | 'you'
  | 'lesson'
  | 'storm'
  | 'bank'
  | 'referee'
  | 'experiment'
  | 'students'
  | 'sample';

export interface Perspective {
  readonly actor: Actor;
  /** A true story's question is still unanswered, so no sentence may name the rule that is switched off. */
  readonly isRuleSecret: boolean;
}

/** The perspective can change within a run, because the user may act after a lesson's script. */
export type PerspectiveAt = (at: Micros, command?: Command) => Perspective;

/** The default perspective, used outside lessons, in the console and on the command line. */
export const AS_USER: Perspective = { actor: 'you', isRuleSecret: false };

const NAMES: Readonly<Record<Actor, { first: () => string; inside: () => string }>> = {
  you: { first: () => t('You'), inside: () => t('you') },
  lesson: { first: () => t('The lesson'), inside: () => t('the lesson') },
  storm: { first: () => t('The storm'), inside: () => t('the storm') },
  bank: { first: () => t('The bank’s setup'), inside: () => t('the bank’s setup') },
  referee: { first: () => t('The referee'), inside: () => t('the referee') },
  experiment: { first: () => t('The experiment'), inside: () => t('the experiment') },
  students: { first: () => t('They (context: students)'), inside: () => t('they') },
  sample: { first: () => t('The solution'), inside: () => t('the solution') },
};

/** The actor at the start of a sentence: `You`, `The lesson`. */
export const actorSubject = (actor: Actor): string => NAMES[actor].first();

/** The actor inside a sentence: `you`, `the lesson`. */
export const actorName = (actor: Actor): string => NAMES[actor].inside();

/** Whether the command's console line would name the secret rule. */
export const revealsRule = (
  { type }: Command,
  { isRuleSecret }: Pick<Perspective, 'isRuleSecret'>,
): boolean => isRuleSecret && type === 'mutate';

/** The text to show in place of anything that would name the secret rule. */
export const secretRuleWords = (): string =>
  t('One rule is switched off. It is named once you have answered.');
