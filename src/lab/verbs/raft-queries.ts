// Console queries about Raft groups, rules and the operation history. Queries are not recorded and change nothing.

import { paragraph, t } from '../../language/translate.ts';
import { mutationRanges, ruleIdOf } from '../../sim/broken-rules.ts';
import type { Args } from '../syntax/line-args.ts';
import { toQuery, type Verb } from './verb.ts';
import { ALL_RULES, ruleById } from '../../tikv/node/all-rules.ts';
import { LineProblem } from '../syntax/line-tokens.ts';
import { switchesOf } from '../../tikv/rules/switches.ts';

/** Skips the flag `name` if it is present, so that tikv-ctl's syntax works too: `raft log -r 1 -i 8`. */
function skipFlag(args: Args, name: string): Args {
  args.has(name);
  return args;
}

/**
 * Resolves the argument to rule IDs. An exact rule or mutation (deliberate bug) name gives one ID. Anything else is a
 * search, which returns the rules whose names contain all the words, plus their mutations.
 */
function rulesNamed(args: Args): string[] {
  const first = args.take('rule', { type: 'rule' });
  const exact = ruleById(first.text)?.id ?? ruleIdOf(first.text);
  if (exact !== null) return [exact];
  const tokens = [first, ...args.rest({ type: 'free', what: 'rule' })];
  const query = tokens.map(({ text }) => text).join(' ');
  const words = wordsIn(query);
  const found = ALL_RULES.filter(({ id }) => words.every((word) => wordsIn(id).includes(word)));
  if (found.length === 0)
    throw new LineProblem(notARule(query), { from: first.from, to: (tokens.at(-1) ?? first).to });
  return [...new Set(found.flatMap((rule) => [rule.id, ...switchesOf(rule)]))];
}

const wordsIn = (text: string): string[] => text.toLowerCase().split(/[\s/-]+/);

/** Parses the name of a mutation, or of a rule that can be switched off, and returns its id. */
export const switchNamed = (args: Args): string =>
  args.value({ type: 'rule' }, ruleIdOf, (word) =>
    ruleById(word) === undefined
      ? notARule(word)
      : paragraph([t('The rule `{word}` cannot be switched off.', { word }), ruleNaming()]),
  );

const notARule = (word: string): string =>
  paragraph([t('`{word}` is not a rule.', { word }), ruleNaming()]);

/** A hint for error messages that explains how to name a rule. */
export const ruleNaming = (): string =>
  t('Use {mutations}, or a name such as raft/vote-log.', { mutations: mutationRanges() });

export const RAFT_QUERY_VERBS: readonly Verb[] = [
  {
    usage: 'raft region [REGION] | raft log [REGION] [INDEX]',
    isFree: true,
    what: () =>
      t('Shows a Region’s Raft state on each store, or a log entry and which stores have it.'),
    example: 'raft log r1',
    read(args) {
      const what = args.oneOf(['region', 'log'], 'region-or-log');
      const region = args.done ? 1 : skipFlag(args, '-r').region();
      if (what === 'region')
        return toQuery((world, reports) => reports.raftRegionText(world, region));
      const index = args.done ? null : skipFlag(args, '-i').count('index', 999_999_999);
      return toQuery((world, reports) => reports.raftLogText(world, region, index));
    },
  },
  {
    usage: 'inside STORE [REGION]',
    isFree: true,
    what: () =>
      t(
        'Shows a replica’s memory, log and rows, and what is not synced yet. The workbench also draws it.',
      ),
    example: 'inside s1',
    read: (args) => ({
      type: 'inside',
      store: args.node(['store']),
      region: args.done ? null : args.region(),
    }),
  },
  {
    usage: 'rules [RULE | WORDS]',
    isFree: true,
    what: () =>
      t(
        'Lists the rules that nodes follow, and which of them you have broken. With words, it searches the rules.',
      ),
    example: 'rules raft/vote-log',
    read(args) {
      const rules = args.done ? null : rulesNamed(args);
      return toQuery((world, reports, context) => reports.rulesText(world, rules, context));
    },
  },
];

/** Lists client operations. This `history` is unrelated to `histories`, but existing scripts rely on its name. */
export const OPERATION_HISTORY: Verb = {
  usage: 'history [KEY]',
  isFree: true,
  what: () => t('Lists all operations of clients and how they ended, or those on one key.'),
  example: 'history ann',
  read(args) {
    const key = args.done ? null : args.optionalKey().bytes;
    return toQuery((world, reports) => reports.operationHistoryText(world, key));
  },
};
