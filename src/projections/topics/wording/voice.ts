// Who a sentence says gave a command, and what it may give away. Only the page knows either, so it passes them in.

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

export interface Voice {
  readonly actor: Actor;
  /** A true story's question has no answer yet, so no sentence may name a rule that is switched off. */
  readonly isRuleSecret: boolean;
}

/** The voice can change within a run, because the visitor may act after a lesson's script. */
export type VoiceAt = (at: Micros, command?: Command) => Voice;

/** The voice outside a lesson, and of the console and the command line. */
export const OWN_VOICE: Voice = { actor: 'you', isRuleSecret: false };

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

/** The command's console line would name the secret rule. */
export const givesAway = (
  { type }: Command,
  { isRuleSecret }: Pick<Voice, 'isRuleSecret'>,
): boolean => isRuleSecret && type === 'mutate';

/** This stands in for whatever would name the secret rule. */
export const secretRuleWords = (): string =>
  t('One rule is switched off. It is named once you have answered.');
