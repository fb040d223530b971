// The console's verbs as a challenge offers them. A line that only looks, or moves time, is always allowed.

import { t } from '../../language/translate.ts';
import { adviceLimit, mayAdvise } from '../../projections/topics/wording/advice.ts';
import { foulWords } from '../commands/allowance.ts';
import type { Verb } from '../verbs/verb.ts';

/** No line with one of these verbs gives a command. */
const FREE: ReadonlySet<string> = new Set([
  'traffic',
  'calls',
  'history',
  'txn',
  'mvcc',
  'locks',
  'compare',
  'region',
  'hot',
  'tso',
  'health',
  'raft',
  'inside',
  'rules',
  'zones',
  'wait',
  'step',
  'run',
  'stop',
  'speed',
  'share',
  'back',
  'histories',
  'switch',
  'what-if',
  'help',
  'why',
  'trace',
  'figure',
]);

interface Mixed {
  /** A line that only looks. */
  readonly look: readonly string[];
  /** After one of these words, the line gives a command. */
  readonly changes: readonly string[];
}

/** These verbs of pd-ctl can both look and change. */
const MIXED: Readonly<Record<string, Mixed>> = {
  store: { look: ['store'], changes: ['delete', 'cancel-delete', 'label', 'weight', 'limit'] },
  operator: { look: ['operator', 'show'], changes: ['add', 'remove'] },
  scheduler: { look: ['scheduler', 'show'], changes: ['add', 'remove', 'pause', 'resume', 'set'] },
  config: { look: ['config', 'show'], changes: ['set', 'delete'] },
  member: { look: ['member'], changes: ['resign', 'transfer'] },
};

/** Why the challenge forbids every line that begins with these words. It is null if it allows one. */
export function whyVerbForbidden(verb: string, words: readonly string[] = []): string | null {
  const limit = adviceLimit();
  if (limit === null || FREE.has(verb) || mayAdvise(verb)) return null;
  const changes = MIXED[verb]?.changes;
  const mayLook = changes && !words.some((word) => changes.includes(word.toLowerCase()));
  return mayLook ? null : foulWords({ kind: 'verb-not-allowed', verb }, limit);
}

const isAdvised = ([verb = '', ...words]: readonly string[]): boolean =>
  whyVerbForbidden(verb, words) === null;

/** Help's entry for a verb, without what the challenge forbids. It is null if nothing is left. */
export function advised<Its extends Verb & { readonly word: string }>(verb: Its): Its | null {
  const limit = adviceLimit();
  if (limit === null) return verb;
  if (whyVerbForbidden(verb.word) !== null) return null;
  const look = mayAdvise(verb.word) ? undefined : MIXED[verb.word]?.look.join(' ');
  const what = (): string => t('Here it can only look.');
  const rule = limit.rules[0]?.replace(/^mut:/, '');
  return {
    ...verb,
    before: verb.before?.filter((line) => isAdvised(line.split(' '))) ?? [],
    ...(look !== undefined && { usage: look, example: look, what }),
    // Untranslated: The example is a console line.
    ...(verb.word === 'mutate' && { example: `mutate ${rule} on` }),
  };
}
