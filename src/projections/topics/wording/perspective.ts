// Defines the perspective of generated sentences: who is credited with a command ("You" or "The lesson"), and whether a
// switched-off rule may be named. Only the UI knows these two things, so it passes them in.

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
  /** True while the student has yet to guess which rule is switched off, so no sentence may name that rule. */
  readonly isRuleSecret: boolean;
}

/** Returns the perspective at a given time. It can change within a run, as when the user takes over from a lesson. */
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

/** Checks whether showing this command would reveal the switched-off rule that the student has to guess. */
export const revealsRule = (
  { type }: Command,
  { isRuleSecret }: Pick<Perspective, 'isRuleSecret'>,
): boolean => isRuleSecret && type === 'mutate';

/** Returns the text that replaces anything that would reveal the switched-off rule before the student has answered. */
export const secretRuleWords = (): string =>
  t('One rule is switched off. It is named once you have answered.');
