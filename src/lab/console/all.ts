// Lists all console commands in help order and builds the help text. In a challenge, help omits forbidden commands.

import { closestWord } from '../../base/closest-word.ts';
import { clipped, escapeControls } from '../../base/printable.ts';
import { paragraph, t } from '../../language/translate.ts';
import { leaderOf } from '../../projections/topics/cluster/selectors.ts';
import { series } from '../../projections/state/format.ts';
import type { World } from '../../projections/state/world.ts';
import { TUNE_CONTROLS } from '../../tikv/tuning.ts';
import { DATA_VERBS, TXN_VERBS } from '../verbs/clients.ts';
import { LOAD_VERBS } from '../verbs/loads.ts';
import { MESSAGE_VERBS, NETWORK_VERBS } from '../verbs/network.ts';
import { NODE_VERBS } from '../verbs/nodes.ts';
import { RAFT_VERBS } from '../verbs/raft.ts';
import { SETTING_VERBS } from '../verbs/settings.ts';
import { HISTORY_VERBS } from '../verbs/histories.ts';
import { MEMBER_VERBS } from '../verbs/pd-members.ts';
import { UNSAFE } from '../verbs/pd-recovery.ts';
import { PD_VERBS } from '../verbs/pd.ts';
import { CALLS, OUTSIDE } from '../verbs/program.ts';
import { OPERATION_HISTORY, RAFT_QUERY_VERBS } from '../verbs/raft-queries.ts';
import { HELP, TIME_VERBS } from '../verbs/time.ts';
import { TXN_QUERY_VERBS } from '../verbs/transactions.ts';
import { TRY } from '../verbs/try.ts';
import { TUNE } from '../verbs/tune.ts';
import type { Verb } from '../verbs/verb.ts';
import { WHAT_IF } from '../verbs/what-if.ts';
import { WHY_VERBS } from '../verbs/why.ts';
import { adviceLimit, mayAdvise } from '../../projections/topics/wording/advice.ts';
import { allowanceWords } from '../commands/allowance.ts';
import { STORY_WORDS } from '../syntax/story-line.ts';

const SECTIONS: readonly (readonly [title: () => string, verbs: readonly Verb[]])[] = [
  [() => t('Data'), [...DATA_VERBS, ...LOAD_VERBS, OUTSIDE, CALLS, OPERATION_HISTORY]],
  [() => t('Transactions'), [...TXN_VERBS, ...TXN_QUERY_VERBS]],
  [() => t('Nodes'), NODE_VERBS],
  [() => t('PD'), [...PD_VERBS, ...MEMBER_VERBS, UNSAFE]],
  [() => t('Regions and Raft'), [...RAFT_VERBS, TUNE, ...SETTING_VERBS, ...RAFT_QUERY_VERBS]],
  [() => t('Network'), NETWORK_VERBS],
  [() => t('Messages in flight'), MESSAGE_VERBS],
  [() => t('Time'), TIME_VERBS],
  [() => t('Histories'), [...HISTORY_VERBS, WHAT_IF]],
  [() => t('Help'), [HELP, TRY, ...WHY_VERBS]],
];

/** Adds the verb's keyword, which is the first word of its usage. */
const withKeyword = (verb: Verb) => ({
  aliases: [],
  ...verb,
  word: verb.usage.split(' ')[0] ?? '',
});
export type NamedVerb = ReturnType<typeof withKeyword>;

export const GROUPS = SECTIONS.map(([title, verbs]) => ({ title, verbs: verbs.map(withKeyword) }));

export const VERBS = GROUPS.flatMap(({ verbs }) => verbs);

/** Returns the command groups for help to list, without the commands that the current challenge forbids. */
export const advisedGroups = (): typeof GROUPS =>
  GROUPS.map(({ title, verbs }) => ({
    title,
    verbs: verbs.flatMap((verb) => advised(verb) ?? []),
  })).filter(({ verbs }) => verbs.length > 0);

const wordsOf = ({ word, aliases }: NamedVerb): string[] => [word, ...aliases];

export const verbOf = (word: string): NamedVerb | null =>
  VERBS.find((verb) => verb.word === word || verb.aliases.includes(word)) ?? null;

/** Explains why the challenge forbids every line that begins with these words, or returns null if it allows some. */
export function whyVerbForbidden(verb: string, words: readonly string[] = []): string | null {
  const limit = adviceLimit();
  if (limit === null || mayAdvise(verb)) return null;
  const { isFree, mixed } = verbOf(verb) ?? {};
  const mayQuery = mixed && !words.some((word) => mixed.changes.includes(word.toLowerCase()));
  return isFree || mayQuery ? null : allowanceWords({ kind: 'verb-not-allowed', verb }, limit);
}

function isLineAllowed(line: string): boolean {
  const [verb = '', ...words] = line.split(' ');
  return whyVerbForbidden(verb, words) === null;
}

/** Adapts a command's help entry to the current challenge by removing forbidden uses. Returns null if none are allowed. */
export function advised(verb: NamedVerb): NamedVerb | null {
  const limit = adviceLimit();
  if (limit === null) return verb;
  if (whyVerbForbidden(verb.word) !== null) return null;
  const query = mayAdvise(verb.word) ? undefined : verb.mixed?.example;
  const what = (): string => t('Here it can only look.');
  const rule = limit.rules[0]?.replace(/^mut:/, '');
  return {
    ...verb,
    before: verb.before?.filter(isLineAllowed) ?? [],
    ...(query !== undefined && { usage: query, example: query, what }),
    // Untranslated: The example is a console line.
    ...(verb.word === 'mutate' && { example: `mutate ${rule} on` }),
  };
}

/** The maximum length of an unknown word in an error message. */
const SHOWN_MAX = 24;

/** Maps other tools' command names, and the values that `tune` changes, to the first words of Loom's command. */
const SYNONYMS: ReadonlyMap<string, string> = new Map([
  ...['write', 'save', 'insert', 'update'].map((word) => [word, 'put'] as const),
  ...['read', 'select'].map((word) => [word, 'get'] as const),
  ...['crash', 'shutdown', 'poweroff'].map((word) => [word, 'kill'] as const),
  ['disconnect', 'cut'],
  // Untranslated: these are the first words of a console line.
  ...TUNE_CONTROLS.map((control) => [control, `tune ${control}`] as const),
]);

/** Builds an error such as "`kil` is not a command. Did you mean `kill`?" */
export function unknownWord(word: string): string {
  const lower = word.toLowerCase();
  if (lower === 'edition')
    return t(
      'A running cluster cannot change its edition. Put this line into the header of a script, before its first command.',
    );
  if (['api', 'manual-time', 'in-order'].includes(lower))
    return t('{word} belongs in the header of a script, before its first command.', {
      word: lower,
    });
  if (STORY_WORDS.some((each) => each === lower))
    return t(
      '`{word}` begins a line of a script, and does nothing in the console. See Scripts under File formats in the manual.',
      { word: lower },
    );
  if (/^(?:client\d*|c\d+)$/.test(lower))
    return t(
      'To send a line through another client, start it with that client, as in: c2: get ann',
    );
  if (lower === 'cluster')
    return t(
      'Loom has no `cluster` command. Its counterparts of TiUP’s scale-out, scale-in, stop and start are `join`, `store delete`, `kill` and `restart`.',
    );
  const near = SYNONYMS.get(lower) ?? closestWord(word, [...VERBS.flatMap(wordsOf), 'manual-time']);
  const [verb = '', ...words] = near?.split(' ') ?? [];
  const hint =
    near === null || whyVerbForbidden(verbOf(verb)?.word ?? verb, words) !== null
      ? t('Type `help` to see all commands.')
      : t('Did you mean `{word}`?', { word: near });
  const shown = clipped(escapeControls(word), SHOWN_MAX);
  return paragraph([t('`{word}` is not a command.', { word: shown }), hint]);
}

/** Returns a command's description, plus a tip about `leader` if the command takes a store. */
export const whatOf = ({ usage, what }: Verb): string =>
  /\b(?:NODE|STORE)\b/.test(usage)
    ? paragraph([
        what(),
        t('You can write leader, leader of r2 or leader of KEY instead of a store.'),
      ])
    : what();

/** Builds the output of `help` and `help WORD`. Given the cluster's state, examples use its real leader and message IDs. */
export function helpText(word: string | null, world: World | null = null): string {
  if (word === null) return overview();
  const known = verbOf(word.toLowerCase());
  if (known === null) return unknownWord(word);
  const verb = advised(known);
  if (verb === null) return whyVerbForbidden(known.word) ?? '';
  const also =
    verb.aliases.length === 0 ? [] : [t('Also: {aliases}', { aliases: series(verb.aliases) })];
  const first = (verb.before ?? []).map((line) => t('First: {line}', { line }));
  const example = t('Try: {line}', { line: exampleNow(verb, world) });
  return [verb.usage, whatOf(verb), ...also, ...first, example].join('\n');
}

/** Returns a command's example, with the placeholder message ID and leader replaced by real ones from the cluster. */
export function exampleNow({ example }: Verb, world: World | null): string {
  if (world === null) return example;
  const message = world.flights.find(
    ({ twinOf, message: { type } }) => twinOf === null && type === 'raft',
  );
  const leader = leaderOf(world, 1)?.store;
  // Untranslated: The example is a console line.
  return example
    .replace('s1#42', message?.id ?? 's1#42')
    .replace(/\bat s1$/, `at ${leader ?? 's1'}`);
}

function overview(): string {
  const groups = advisedGroups().map(
    ({ title, verbs }) => `${title()}\n${verbs.map((verb) => `  ${verb.usage}`).join('\n')}`,
  );
  return [...groups, ...lineAdvice()].join('\n');
}

/** The help tips that apply to every line. */
export const lineAdvice = (): string[] => [
  t(
    'Start a line with c2: to send it through client c2. In a script, each line waits for its effect, unless it ends in &.',
  ),
  t(
    'You can write leader, or leader of r2, instead of a store. Text after # is a comment. Type help WORD for more.',
  ),
];
