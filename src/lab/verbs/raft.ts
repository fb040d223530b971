// Defines the console commands for Regions and their Raft groups.

import type { Bytes } from '../../base/bytes.ts';
import { t } from '../../language/translate.ts';
import { parseNodeId, type NodeId } from '../../tikv/ids.ts';
import type { AdminRequest, RequestedChange } from '../../tikv/raftstore/admin-command.ts';
import { boundOf } from '../../tikv/raftstore/key-space.ts';
import type { Args } from '../syntax/line-args.ts';
import { nodeOf } from '../syntax/console-names.ts';
import { LineProblem } from '../syntax/line-tokens.ts';
import { numberOf, storeOf } from './pd-actions.ts';
import { toAction, type LineAction, type Verb } from './verb.ts';

/** Parses an optional Region. Defaults to the one named earlier in the line, as in `leader of r2`, or else to r1. */
function optionalRegion(args: Args, after?: RegExp): number {
  return args.isRegion(after) ? args.region() : args.regionSoFar;
}

/** Sends the request to the store named by `at s1`, or by default to the leader. */
function adminAction(args: Args, region: number, request: AdminRequest): LineAction {
  if (args.has('at'))
    return toAction({ type: 'admin', node: args.node(['store']), region, request });
  const leader = args.names.value?.(`leader(${region})`);
  if (leader === undefined || 'problem' in leader || parseNodeId(leader.text) === null)
    throw new LineProblem(
      t('Region {region} has no leader right now. Name a store to ask: at s1', { region }),
      args.place(),
    );
  return toAction({ type: 'admin', node: leader.text, region, request });
}

type ChangeKind = RequestedChange['do'];

const changeVerb = (word: ChangeKind, what: () => string): Verb => ({
  usage: `${word} [REGION] STORE [at STORE]`,
  what,
  example: `${word} r1 s3 at s1`,
  read(args) {
    const region = optionalRegion(args);
    const store = storeOf(args);
    return adminAction(args, region, { type: 'change-peer', changes: [{ do: word, store }] });
  },
});

export const RAFT_VERBS: readonly Verb[] = [
  {
    usage: 'campaign STORE [REGION]',
    what: () => t('Makes a store start an election now, without waiting for its election timer.'),
    example: 'campaign s2 r1',
    read: (args) => {
      const node = args.node(['store'], 'store');
      const region = args.done ? args.regionSoFar : args.region();
      return toAction({ type: 'campaign', node, region });
    },
  },
  {
    usage: 'consistency-check [REGION] [at STORE]',
    what: () =>
      t(
        'Has every replica of a Region hash its members and data at the same log entry, and compare with the leader. The results appear in the event list.',
      ),
    example: 'consistency-check r1 at s1',
    read(args) {
      const region = args.done || args.isWord('at') ? args.regionSoFar : args.region();
      return adminAction(args, region, { type: 'consistency-check' });
    },
  },
  {
    usage: 'transfer-leader [REGION] STORE [at STORE]',
    what: () =>
      t(
        'Makes the leader transfer its leadership to another store, once that store has caught up.',
      ),
    example: 'transfer-leader r1 s2 at s1',
    read(args) {
      const region = optionalRegion(args);
      return adminAction(args, region, { type: 'transfer-leader', to: storeOf(args) });
    },
  },
  changeVerb('add-peer', () => t('Adds a replica to a store. It can vote at once.')),
  changeVerb('add-learner', () =>
    t('Adds a learner to a store: a replica that gets the log but has no vote.'),
  ),
  changeVerb('promote', () => t('Turns a learner into a voter.')),
  changeVerb('demote', () => t('Turns a voter into a learner.')),
  changeVerb('remove-peer', () => t('Removes a store’s replica for good.')),
  {
    usage: 'joint [REGION] +STORE,-STORE … | leave [at STORE]',
    what: () =>
      t(
        'Changes several voters at once: + adds or promotes one, - turns one into a learner. Until leave, every decision needs both the old and the new majority.',
      ),
    example: 'joint r1 +s3,-s2 at s1',
    read: joint,
  },
  {
    usage: 'compact [REGION] [INDEX] [at STORE]',
    what: () =>
      t('Deletes the oldest log entries, up to an index or up to what every replica has.'),
    example: 'compact r1 8 at s1',
    read(args) {
      const region = optionalRegion(args);
      const index = args.done || args.isWord('at') ? null : args.count('index', 999_999_999);
      return adminAction(args, region, { type: 'compact-log', index });
    },
  },
  {
    usage: 'split-at-leader [REGION] [KEY …] [--space raw|txn] [at STORE]',
    what: () => t('Asks the leader, not PD, to split its Region at these keys, or in the middle.'),
    example: 'split-at-leader r1 m at s1',
    read: split,
  },
  {
    usage: 'snapshot STORE [REGION]',
    what: () => t('Makes a follower ask its leader for a snapshot.'),
    example: 'snapshot s2 r1',
    read(args) {
      const node = args.node(['store'], 'store');
      const region = optionalRegion(args);
      return toAction({ type: 'admin', node, region, request: { type: 'request-snapshot' } });
    },
  },
  {
    usage: 'set-timer [REGION] STORE DURATION [STORE DURATION …]',
    what: () =>
      t(
        'Sets how long a store waits for its leader before it starts an election. Its next timeout is random again.',
      ),
    example: 'set-timer r1 s1 1500ms s2 1800ms',
    read(args) {
      const region = optionalRegion(args);
      const timers: (readonly [NodeId, number])[] = [];
      do timers.push([args.node(['store'], 'store'), args.duration()]);
      while (!args.done);
      return toAction({ type: 'set-timer', region, timers });
    },
  },
  {
    usage: 'align-timers [REGION] [DURATION]',
    what: () =>
      t('Gives all running stores the same election timeout, so that their elections collide.'),
    example: 'align-timers',
    read(args) {
      const region = optionalRegion(args, /^\d+(\.\d+)?(us|ms|s|m)$/i);
      const timeout = args.done ? 1_500_000 : args.duration();
      return toAction({ type: 'set-timer', region, timers: storeTimers(args, () => timeout) });
    },
  },
  {
    usage: 'spread-timers [REGION]',
    what: () =>
      t('Gives every store a different election timeout, so that one election is enough.'),
    example: 'spread-timers',
    read(args) {
      const region = optionalRegion(args);
      const timers = storeTimers(args, (i, n) => 1_000_000 + Math.floor((9 * i) / n) * 100_000);
      return toAction({ type: 'set-timer', region, timers });
    },
  },
];

const storeTimers = ({ names }: Args, timeout: (i: number, n: number) => number) => {
  const running = names.running ?? names.nodes;
  const stores = running.filter((node) => parseNodeId(node)?.kind === 'store');
  return stores.map((node, i) => [node, timeout(i, stores.length)] as const);
};

function joint(args: Args): LineAction {
  const region = optionalRegion(args, /^([+-]|leave$)/i);
  if (args.has('leave')) return adminAction(args, region, { type: 'change-peer', changes: [] });
  const changes: RequestedChange[] = [];
  while (!args.done && !args.isWord('at')) {
    const token = args.take('changes', { type: 'change' });
    for (const text of token.text.split(',')) {
      const parts = /^([+-])(s\d{1,4}|leader)$/i.exec(text);
      const named = parts?.[2]?.toLowerCase();
      const node =
        named === 'leader'
          ? nodeOf({ ...token, text: named }, ['store'], args.names, region)
          : named;
      if (node === undefined || !args.names.nodes.includes(node))
        throw new LineProblem(
          t('`{word}` is not a change. Write it like +s4 or -s1.', { word: text }),
          token,
        );
      changes.push({ do: parts?.[1] === '+' ? 'join' : 'demote', store: numberOf(node) });
    }
  }
  if (changes.length < 2)
    throw new LineProblem(
      t(
        'A joint change needs at least two changes. For a single one use add-peer, promote, demote or remove-peer.',
      ),
      args.place(),
    );
  return adminAction(args, region, { type: 'change-peer', changes });
}

function split(args: Args): LineAction {
  const region = optionalRegion(args);
  const space = args.option('space', { type: 'words', words: ['raw', 'txn'] });
  const named = space?.text ?? null;
  if (named !== null && named !== 'raw' && named !== 'txn')
    throw new LineProblem(
      t('The key space must be raw or txn, not {word}.', { word: named }),
      space ?? args.place(),
    );
  args.namedKind = named;
  const keys: Bytes[] = [];
  while (!args.done && !args.isWord('at')) {
    const key = args.optionalKey().bytes;
    keys.push(boundOf(args.kindOf(key), key));
  }
  if (named === 'txn' && keys.length === 0)
    throw new LineProblem(t('--space applies to keys. Leave it out, or name a key.'), space);
  const policy = keys.length === 0 ? 'approximate' : 'usekey';
  return adminAction(args, region, { type: 'split', policy, keys });
}
