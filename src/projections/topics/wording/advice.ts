// Restricts which commands Loom's hints may suggest. Each hint names the console verb that it needs, and is omitted if
// the current challenge forbids that verb. Like the UI language, the restriction applies to the whole thread.

import type { Command } from '../../../sim/command.ts';

/** The commands that a challenge allows the user to run. */
export interface Permit {
  readonly allow: readonly string[];
  /** The ids of the rules that may be broken. */
  readonly rules: readonly string[];
  /** Single commands that are allowed although their verb is not. */
  readonly also?: readonly Command[];
}

/** Related commands share one permission, so a student who may cut a link may also repair it. */
const SHARED_PERMISSIONS: Readonly<Record<string, string>> = {
  mend: 'cut',
  partition: 'cut',
  isolate: 'cut',
  heal: 'cut',
  resume: 'pause',
  requests: 'load',
};

/** Returns the word that stands for this console verb and its relatives in a permit's `allow` list. */
export const allowWord = (verb: string): string => SHARED_PERMISSIONS[verb] ?? verb;

/** Whether a list allows a console verb, by its own name or by the permission that it shares. */
export const allowsVerb = (allow: Permit['allow'], verb: string): boolean =>
  allow.includes(verb) || allow.includes(allowWord(verb));

let limit: Permit | null = null;

export function limitAdvice(permit: Permit | null): void {
  limit = permit;
}

/**
 * Restricts suggestions only while `work` runs. A permanent restriction on the cluster's thread would also affect
 * external programs, which may issue any command.
 */
export function advisingWithin<T>(permit: Permit | undefined, work: () => Promise<T>): Promise<T> {
  if (permit === undefined) return work();
  limitAdvice(permit);
  return work().finally(() => limitAdvice(null));
}

export const adviceLimit = (): Permit | null => limit;

export const mayAdvise = (verb: string): boolean =>
  limit === null || (verb === 'mutate' ? limit.rules.length > 0 : allowsVerb(limit.allow, verb));

/** Returns `words`, or null if the verb that they suggest is forbidden. `paragraph` skips nulls. */
export const advice = (verb: string, words: string): string | null =>
  mayAdvise(verb) ? words : null;
