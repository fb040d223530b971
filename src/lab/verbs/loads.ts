// Defines the console commands for background workloads.

import { PEOPLE } from '../../base/people.ts';
import { paragraph, t } from '../../language/translate.ts';
import {
  ACCOUNTS_MAX,
  LOAD_KINDS,
  PERSON,
  RATE_MAX,
  REQUESTS_KINDS,
  ROUND_MAX,
  TRAFFIC_KEYS,
  TRAFFIC_PATHS,
  type Load,
  type NameOptions,
  type TrafficOptions,
} from '../../tikv/client/load.ts';
import { SECOND, type NodeId } from '../../tikv/ids.ts';
import { RECENT_KEPT } from '../../projections/state/traffic.ts';
import {
  REQUESTS_DEFAULT_RATE,
  REQUESTS_RATE_MAX,
} from '../../projections/topics/requests/requests.ts';
import { ALL_CLIENTS } from '../../sim/cluster-config.ts';
import type { Args } from '../syntax/line-args.ts';
import { LineProblem, type Token } from '../syntax/line-tokens.ts';
import { toAction, type LineAction, type Verb } from './verb.ts';

/** In operations per second. */
const DEFAULT_RATE = 10;
const KINDS = [...LOAD_KINDS, 'bank', 'stop'] as const;

export const LOAD_VERBS: readonly Verb[] = [
  {
    usage: 'requests keys|transfers|one-account [RATE/s] [for DURATION] | requests off',
    what: () =>
      t(
        'Keeps the cluster at work, as the Requests slider does, at 1 to 5 requests a second. keys writes new keys and later overwrites them, transfers moves money between nine accounts, and one-account makes all transfers meet at one of them. Loom starts the clients, creates missing accounts, and records a load.',
      ),
    example: 'requests transfers 3/s',
    read: readRequests,
  },
  {
    usage:
      'load uniform|hot|append [RATE/s] [for DURATION] | load names [RATE/s] [for DURATION] [--raw|--txn] [--round N] [--except NAMES] | load traffic [RATE/s] [for DURATION] [--reads PERCENT] [--keys all|growing|one] [--path leader|any] | load keys [RATE/s] [for DURATION] [--raw|--txn] [--round N] [--except NAMES] [--with CLIENTS] | load transfers|one-account [RATE/s] [for DURATION] --accounts NAMES [--with CLIENTS] | load stop [--shared]',
    what: () =>
      paragraph([
        t(
          'Starts a background load: uniform writes all keys equally often, hot mostly a few, append always a new last key. names writes 100 people’s names in order, and then starts round 2 with abe2. With transactional keys, it commits once a second. The other loads write raw keys. traffic writes those names at random, unless its options choose reads or other keys. With --path any, its reads take turns among all replicas.',
        ),
        t(
          'keys, transfers and one-account are the loads that requests records. The clients after --with share the rate, and stop --shared stops them all.',
        ),
      ]),
    example: 'load uniform 10/s for 5s',
    read: readLoad,
  },
  {
    usage: 'traffic [DURATION]',
    isFree: true,
    what: () =>
      t(
        'Shows what the loads wanted and got done, how busy each store was, and the bottleneck. It measures the last five seconds, or up to 60.',
      ),
    example: 'traffic 10s',
    read: (args) => ({ type: 'traffic', seconds: args.done ? 5 : readSeconds(args) }),
  },
];

function readSeconds(args: Args): number {
  const place = args.place();
  const seconds = args.duration() / SECOND;
  if (Number.isInteger(seconds) && seconds >= 1 && seconds <= RECENT_KEPT) return seconds;
  throw new LineProblem(
    t('Traffic is counted in whole seconds, from 1s to {most}s. Try: traffic 10s', {
      most: RECENT_KEPT,
    }),
    place,
  );
}

function readLoad(args: Args, client: NodeId): LineAction {
  const place = args.place();
  const kind = args.oneOf(KINDS, 'load');
  if (kind === 'stop')
    return toAction({ type: 'load-stop', client, ...(args.flag('shared') && { isShared: true }) });
  if (kind === 'bank') throw new LineProblem(t('To move money, run: requests transfers'), place);
  if (kind !== 'traffic')
    args.refuseOptions(
      ['reads', 'keys', 'path'],
      t('Try `load traffic 100/s --reads 50% --keys one`.'),
    );
  const options = optionsOf(kind, args, client);
  const rate = args.isWord('for') || args.done ? DEFAULT_RATE : rateOf(args);
  const duration = args.has('for') ? args.duration() : null;
  return toAction({ type: 'load', client, load: { kind, rate, duration, ...options } });
}

function readRequests(args: Args): LineAction {
  const choice = args.oneOf([...REQUESTS_KINDS, 'off'], 'load');
  if (choice === 'off')
    return { type: 'try', request: { type: 'requests', choice: 'keys', rate: 0 } };
  const rate =
    args.isWord('for') || args.done ? REQUESTS_DEFAULT_RATE : rateOf(args, REQUESTS_RATE_MAX);
  const duration = args.has('for') && { duration: args.duration() };
  return { type: 'try', request: { type: 'requests', choice, rate, ...duration } };
}

function optionsOf(kind: Load['kind'], args: Args, client: NodeId): Partial<Load> {
  switch (kind) {
    case 'names':
      return nameOptions(args);
    case 'traffic':
      return readTraffic(args);
    case 'keys':
      return { clients: readClients(args, client), ...nameOptions(args) };
    case 'transfers':
    case 'one-account':
      return { clients: readClients(args, client), space: 'txn', accounts: readAccounts(args) };
    default:
      return {};
  }
}

function readClients(args: Args, client: NodeId): NodeId[] {
  const token = args.option('with');
  const others = token?.text.toLowerCase().split(',') ?? [];
  if (token && !others.every((each) => ALL_CLIENTS.includes(each)))
    throw new LineProblem(
      t('`{word}` is not a list of clients. Try c3,c4.', { word: token.text }),
      token,
    );
  return [...new Set([client, ...others])];
}

function readAccounts(args: Args): string[] {
  const token = args.option('accounts');
  const accounts = [...new Set(token ? namesIn(token) : [])];
  if (accounts.length >= 2 && accounts.length <= ACCOUNTS_MAX) return accounts;
  throw new LineProblem(
    t(
      'Name 2 to {most} accounts, as in --accounts ann,bob. To let Loom choose them, run: requests transfers',
      { most: ACCOUNTS_MAX },
    ),
    token,
  );
}

function namesIn(token: Token): string[] {
  const names = token.text.split(',');
  if (names.length <= PEOPLE.length && names.every((name) => PERSON.test(name))) return names;
  throw new LineProblem(
    t('`{word}` is not a list of names. Try ann,bob.', { word: token.text }),
    token,
  );
}

function nameOptions(args: Args): NameOptions {
  args.readKind();
  const round = args.option('round');
  const except = args.option('except');
  if (round && !(/^[1-9]\d*$/.test(round.text) && Number(round.text) <= ROUND_MAX))
    throw new LineProblem(
      t('`{word}` is not a round. Use 1 to {most}.', { word: round.text, most: ROUND_MAX }),
      round,
    );
  return {
    ...(args.kindOf(null) === 'txn' && { space: 'txn' }),
    ...(round && { round: Number(round.text) }),
    ...(except && { except: namesIn(except) }),
  };
}

function readTraffic(args: Args): TrafficOptions {
  const reads = args.option('reads', { type: 'share' });
  const keys = choiceOf(args, 'keys', TRAFFIC_KEYS);
  const path = choiceOf(args, 'path', TRAFFIC_PATHS);
  if (reads && !/^(100|\d{1,2})%?$/.test(reads.text))
    throw new LineProblem(
      t('`{word}` is not a whole percentage. Use 0% to 100%.', { word: reads.text }),
      reads,
    );
  return {
    ...(reads && { reads: Number(reads.text.replace('%', '')) }),
    ...(keys && { keys }),
    ...(path && { path }),
  };
}

function choiceOf<Word extends string>(
  args: Args,
  name: string,
  words: readonly Word[],
): Word | null {
  const token = args.option(name, { type: 'words', words });
  if (token === null) return null;
  const found = words.find((word) => word === token.text.toLowerCase());
  if (found !== undefined) return found;
  throw new LineProblem(
    t('`--{name}` cannot be `{word}`. Use one of: {words}.', {
      name,
      word: token.text,
      words: words.join(', '),
    }),
    token,
  );
}

function rateOf(args: Args, most = RATE_MAX): number {
  const read = (text: string) => {
    const value = Number(/^(\d{1,4})(\/s)?$/.exec(text)?.[1] ?? NaN);
    return value >= 1 && value <= most ? value : null;
  };
  return args.value({ type: 'free', what: 'rate' }, read, (word) =>
    t('`{word}` is not a rate. Use 1/s to {most}/s.', { word, most }),
  );
}
