// Which commands Loom may advise. Each piece of advice names the verbs that it needs, and a challenge leaves out whatever
// it forbids. Like the language, the limit holds for a whole thread.

/** What a challenge lets its visitor do. */
export interface Permit {
  readonly allow: readonly string[];
  /** The ids of the rules that may be broken. */
  readonly rules: readonly string[];
}

/** The commands of one tool share a name, so a student who may cut may also mend. */
const SAME: Readonly<Record<string, string>> = {
  mend: 'cut',
  partition: 'cut',
  isolate: 'cut',
  heal: 'cut',
  resume: 'pause',
};

/** The word that `allow` must have for this verb. */
export const allowWord = (verb: string): string => SAME[verb] ?? verb;

let limit: Permit | null = null;

export function limitAdvice(permit: Permit | null): void {
  limit = permit;
}

/** Limits the advice until `work` ends. A cluster's thread has no lasting limit, because a program may give any command. */
export function advisingWithin<T>(permit: Permit | undefined, work: () => Promise<T>): Promise<T> {
  if (permit === undefined) return work();
  limitAdvice(permit);
  return work().finally(() => limitAdvice(null));
}

export const adviceLimit = (): Permit | null => limit;

export const mayAdvise = (verb: string): boolean =>
  limit === null ||
  (verb === 'mutate' ? limit.rules.length > 0 : limit.allow.includes(allowWord(verb)));

/** Words that advise a command with this verb. They are null where it is forbidden, and `paragraph` then skips them. */
export const advice = (verb: string, words: string): string | null =>
  mayAdvise(verb) ? words : null;
