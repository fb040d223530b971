// Defines the recorded form and console line of each client command: reads, writes, transactions and workloads.

import * as v from 'valibot';
import { PEOPLE } from '../../base/people.ts';
import { t } from '../../language/translate.ts';
import { wordOf } from '../../projections/topics/wording/console-word.ts';
import { CLIENTS_MAX } from '../../sim/cluster-config.ts';
import type { Command } from '../../sim/command.ts';
import type { ClientsCommand } from '../../sim/commands/clients.ts';
import {
  ACCOUNTS_MAX,
  LOAD_KINDS,
  PERSON,
  RATE_MAX,
  REQUESTS_KINDS,
  ROUND_MAX,
  TRAFFIC_KEYS,
  TRAFFIC_PATHS,
} from '../../tikv/client/load.ts';
import {
  isAutocommit,
  type ClientRequest,
  type ReadPath,
  type StalePath,
  type TxnMode,
  withoutSpace,
} from '../../tikv/client/request.ts';
import type { NodeId } from '../../tikv/ids.ts';
import {
  AMOUNT_MAX,
  KEYS_MAX,
  SCAN_PAIRS_MAX,
  STALENESS_MAX_MS,
  TXN_NAME,
} from '../syntax/argument-limits.ts';
import { printDuration } from '../syntax/print-duration.ts';
import {
  bytes,
  count,
  missed,
  node,
  nonEmptyListOf,
  oneOf,
  store,
  time,
  integer,
} from './atoms.ts';
import { unionSpec, entry, type SpecTable } from './table.ts';

const txnName = v.pipe(
  v.string(() => t('must be a name')),
  v.regex(TXN_NAME, () => t('must be a name of letters, digits and hyphens')),
);
/** A transaction name. Null lets the client choose one, or refers to the open transaction. */
const name = v.nullable(txnName);

const paths = {
  lease: entry({}, () => ' --path lease'),
  'read-index': entry({}, () => ' --path read-index'),
  replica: entry(
    { store: v.nullable(store) },
    (read) => ` --path replica --store ${read.store === null ? 'nearest' : `s${read.store}`}`,
  ),
};
const path = unionSpec<ReadPath>(paths, () => t('is not a read path'));
const snapshotPath = unionSpec<ReadPath | StalePath>(
  {
    ...paths,
    stale: entry(
      { store: v.nullable(store), agoMs: integer(0, STALENESS_MAX_MS), isBound: v.boolean() },
      (read) => (read.store === null ? '' : ` --store s${read.store}`),
    ),
  },
  () => t('is not a read path'),
);

function printStaleness({ agoMs, isBound }: StalePath, at: number | null): string {
  if (at !== null) return ' --path stale';
  return ` --${isBound ? 'max-stale' : 'stale'} ${printDuration(agoMs * 1000)}`;
}

const read = v.exactOptional(path.schema);
const printPath = (readPath: ReadPath | undefined): string =>
  readPath === undefined ? '' : path.line(readPath, null);

const pairRequest = entry(
  { key: bytes, value: bytes },
  ({ type, key, value }) => `${type} ${wordOf(key)} ${wordOf(value)}`,
);
const keyRequest = entry({ key: bytes }, ({ type, key }) => `${type} ${wordOf(key)}`);
const getRequest = entry(
  { key: bytes, read },
  (req) => `${req.type} ${wordOf(req.key)}${printPath(req.read)}`,
);
const space = v.exactOptional(v.literal('txn'));
const printSpace = (req: { readonly space?: 'txn' }): string => (req.space ? ' --txn' : '');
const printEnd = (req: { type: string; name: string | null }): string =>
  req.name === null ? req.type : `${req.type} ${req.name}`;
const flag = v.exactOptional(v.literal(true));
const modes = { pessimistic: flag, asyncCommit: flag, onePc: flag };
const printModes = (req: TxnMode): string[] => [
  ...(req.readCommitted ? ['read-committed'] : req.pessimistic ? ['pessimistic'] : []),
  ...(req.asyncCommit ? ['async'] : []),
  ...(req.onePc ? ['1pc'] : []),
];
/** A timestamp issued by PD. */
const timestamp = count;
const keys = nonEmptyListOf(bytes, KEYS_MAX, () => t('must name a key'));
const keysRequest = entry({ keys }, (req) => `${req.type} ${req.keys.map(wordOf).join(' ')}`);
const range = { from: bytes, to: bytes, limit: integer(1, SCAN_PAIRS_MAX) };
const printRange = ({ from, to, limit }: { from: string; to: string; limit: number }): string =>
  `${wordOf(from)}${to === '' ? '' : ` ${wordOf(to)}`} limit ${limit}`;

const request = unionSpec<ClientRequest>(
  {
    put: entry(
      { key: bytes, value: bytes, space },
      (req) => `put ${wordOf(req.key)} ${wordOf(req.value)}${printSpace(req)}`,
    ),
    get: entry(
      { key: bytes, read, space },
      (req) => `get ${wordOf(req.key)}${printPath(req.read)}${printSpace(req)}`,
    ),
    delete: entry({ key: bytes, space }, (req) => `delete ${wordOf(req.key)}${printSpace(req)}`),
    scan: entry({ ...range, read, reverse: flag, keyOnly: flag, space }, (req) => {
      const flags = `${req.reverse ? ' --reverse' : ''}${req.keyOnly ? ' --keys-only' : ''}`;
      return `scan ${printRange(req)}${flags}${printPath(req.read)}${printSpace(req)}`;
    }),
    'batch-put': entry(
      {
        pairs: nonEmptyListOf(v.strictTuple([bytes, bytes]), KEYS_MAX, () => t('must name a key')),
      },
      (req) => `batch-put ${req.pairs.flat().map(wordOf).join(' ')}`,
    ),
    'batch-get': keysRequest,
    'batch-delete': keysRequest,
    'delete-range': entry(
      { from: bytes, to: bytes, space },
      (req) => `delete-range ${wordOf(req.from)} ${wordOf(req.to)}${printSpace(req)}`,
    ),
    cas: entry({ key: bytes, previous: v.nullable(bytes), value: bytes }, (req) => {
      const previous = req.previous === null ? '--absent' : wordOf(req.previous);
      return `cas ${wordOf(req.key)} ${previous} ${wordOf(req.value)}`;
    }),
    begin: entry({ name, ...modes, readCommitted: flag, at: v.exactOptional(timestamp) }, (req) => {
      const at = req.at === undefined ? [] : ['at', req.at];
      const as = req.name === null ? [] : ['as', req.name];
      return ['begin', ...printModes(req), ...at, ...as].join(' ');
    }),
    commit: entry(
      { name, stepwise: flag },
      (req) => `${printEnd(req)}${req.stepwise ? ' --step' : ''}`,
    ),
    rollback: entry({ name }, printEnd),
    'txn-put': pairRequest,
    'txn-get': getRequest,
    'txn-delete': keyRequest,
    'txn-scan': entry(
      { ...range, read, forUpdate: flag },
      (req) =>
        `txn-scan ${printRange(req)}${req.forUpdate ? ' --for-update' : ''}${printPath(req.read)}`,
    ),
    insert: pairRequest,
    lock: entry({ keys, wait: v.nullable(integer(0, 3_600_000)), onlyIfExists: flag }, (req) => {
      const limit = req.wait === 0 ? ' --nowait' : ` --wait ${req.wait}ms`;
      const wait = req.wait === null ? '' : limit;
      const only = req.onlyIfExists ? ' --if-exists' : '';
      return `lock ${req.keys.map(wordOf).join(' ')}${wait}${only}`;
    }),
    read: entry(
      { keys, at: v.nullable(timestamp), read: v.exactOptional(snapshotPath.schema) },
      (req) => {
        const age = req.read?.type === 'stale' ? printStaleness(req.read, req.at) : '';
        const flags = req.read === undefined ? '' : snapshotPath.line(req.read, null);
        const at = req.at === null ? '' : ` at ${req.at}`;
        return `read ${req.keys.map(wordOf).join(' ')}${at}${age}${flags}`;
      },
    ),
    move: entry(
      {
        amount: integer(1, AMOUNT_MAX),
        from: bytes,
        to: bytes,
        name: v.exactOptional(txnName),
        ...modes,
      },
      (req) => {
        const accounts = [req.from, req.to].map(wordOf);
        const as = req.name === undefined ? [] : ['as', req.name];
        return ['move', req.amount, ...accounts, ...printModes(req), ...as].join(' ');
      },
    ),
    gc: entry({ safePoint: v.nullable(timestamp) }, (req) =>
      req.safePoint === null ? 'gc' : `gc to ${req.safePoint}`,
    ),
  },
  () => t('is not a request that a client knows'),
);

/** Prints a request without its client or its kind of key, as in `get a`. */
export const printRequest = (req: ClientRequest): string =>
  request.line(isAutocommit(req) ? withoutSpace(req) : req, null);

const person = v.pipe(
  bytes,
  v.regex(PERSON, () => t('must be a name')),
);

const areDistinct = (names: readonly string[]): boolean => new Set(names).size === names.length;

const load = v.pipe(
  v.strictObject({
    kind: oneOf(LOAD_KINDS),
    rate: integer(1, RATE_MAX),
    duration: v.nullable(time),
    space,
    reads: v.exactOptional(integer(0, 100)),
    keys: v.exactOptional(oneOf(TRAFFIC_KEYS)),
    path: v.exactOptional(oneOf(TRAFFIC_PATHS)),
    round: v.exactOptional(integer(1, ROUND_MAX)),
    except: v.exactOptional(nonEmptyListOf(person, PEOPLE.length, () => t('must name a key'))),
    clients: v.exactOptional(nonEmptyListOf(node, CLIENTS_MAX, () => t('must name a client'))),
    accounts: v.exactOptional(nonEmptyListOf(person, ACCOUNTS_MAX, () => t('must name a key'))),
  }),
  v.check(
    ({ kind, space, round, except, accounts }) =>
      kind === 'names' || kind === 'keys' || !(round ?? except ?? (space && !accounts)),
    () => t('has an option that only a load of names takes'),
  ),
  v.check(
    ({ kind, clients }) =>
      REQUESTS_KINDS.some((each) => each === kind)
        ? clients !== undefined && areDistinct(clients)
        : clients === undefined,
    () => t('must name different clients if it is a load of Requests, and otherwise none'),
  ),
  v.check(
    ({ kind, space, accounts }) =>
      kind === 'transfers' || kind === 'one-account'
        ? space === 'txn' && accounts !== undefined && accounts.length > 1 && areDistinct(accounts)
        : accounts === undefined,
    () => t('must name several transactional accounts if it moves money, and otherwise none'),
  ),
  v.check(
    ({ kind, reads, keys, path }) => kind === 'traffic' || (reads ?? keys ?? path) === undefined,
    () => t('has an option that only traffic takes'),
  ),
);

/** Returns the prefix, such as `c2: `, that a console line needs for any client but the default, c1. */
export const clientPrefix = (client: NodeId): string => (client === 'c1' ? '' : `${client}: `);

export const clients: SpecTable<Command, Exclude<ClientsCommand['type'], 'outside'>> = {
  request: entry(
    { client: node, request: request.schema },
    (command) => `${clientPrefix(command.client)}${request.line(command.request, null)}`,
  ),
  'continue-commit': entry(
    { client: node, toEnd: v.boolean() },
    (command) => `${clientPrefix(command.client)}continue${command.toEnd ? ' --all' : ''}`,
  ),
  load: entry({ client: node, load, missed }, (command) => {
    const { clients: sharers, accounts } = command.load;
    const { kind, rate, duration, space, round, except, reads, keys, path } = command.load;
    const words = [
      ...(duration === null ? [] : ['for', printDuration(duration)]),
      ...(space && !accounts ? ['--txn'] : []),
      ...(round ? ['--round', round] : []),
      ...(except ? ['--except', except.join(',')] : []),
      ...(reads === undefined ? [] : ['--reads', `${reads}%`]),
      ...(keys ? ['--keys', keys] : []),
      ...(path ? ['--path', path] : []),
      ...(accounts ? ['--accounts', accounts.join(',')] : []),
      ...(sharers && sharers.length > 1 ? ['--with', sharers.slice(1).join(',')] : []),
    ];
    return [`${clientPrefix(command.client)}load ${kind} ${rate}/s`, ...words].join(' ');
  }),
  'load-stop': entry(
    { client: node, isShared: flag, missed },
    ({ client, isShared }) => `${clientPrefix(client)}load stop${isShared ? ' --shared' : ''}`,
  ),
};
