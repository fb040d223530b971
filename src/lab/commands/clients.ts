// Defines the stored form and console line of each client command: reads, writes, transactions and workloads.

import * as v from 'valibot';
import { PEOPLE } from '../../base/people.ts';
import { t } from '../../language/translate.ts';
import { wordOf } from '../../projections/topics/wording/line-word.ts';
import type { Command } from '../../sim/command.ts';
import type { ClientsCommand } from '../../sim/commands/clients.ts';
import {
  LOAD_KINDS,
  RATE_MAX,
  ROUND_MAX,
  TRAFFIC_KEYS,
  TRAFFIC_PATHS,
} from '../../tikv/client/load.ts';
import type { ClientRequest, ReadPath, StalePath, TxnMode } from '../../tikv/client/request.ts';
import type { NodeId } from '../../tikv/ids.ts';
import {
  AMOUNT_MAX,
  KEYS_MAX,
  SCAN_PAIRS_MAX,
  STALENESS_MAX_MS,
  TXN_NAME,
} from '../syntax/argument-limits.ts';
import { printDuration } from '../syntax/print-duration.ts';
import { bytes, count, node, nonEmptyListOf, oneOf, store, time, whole } from './atoms.ts';
import { describe, entry, type Table } from './table.ts';

const txnName = v.pipe(
  v.string(() => t('must be a name')),
  v.regex(TXN_NAME, () => t('must be a name of letters, digits and hyphens')),
);
/** A transaction's name. Null lets the client choose one, or means the open transaction. */
const name = v.nullable(txnName);

const paths = {
  lease: entry({}, () => ' --path lease'),
  'read-index': entry({}, () => ' --path read-index'),
  replica: entry(
    { store: v.nullable(store) },
    (read) => ` --path replica --store ${read.store === null ? 'nearest' : `s${read.store}`}`,
  ),
};
const path = describe<ReadPath>(paths, () => t('is not a read path'));
const snapshotPath = describe<ReadPath | StalePath>(
  {
    ...paths,
    stale: entry(
      { store: v.nullable(store), agoMs: whole(0, STALENESS_MAX_MS), isBound: v.boolean() },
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
const printPath = (by: ReadPath | undefined): string =>
  by === undefined ? '' : path.line(by, null);

const written = entry(
  { key: bytes, value: bytes },
  ({ type, key, value }) => `${type} ${wordOf(key)} ${wordOf(value)}`,
);
const ofKey = entry({ key: bytes }, ({ type, key }) => `${type} ${wordOf(key)}`);
const printEnd = (asked: { type: string; name: string | null }): string =>
  asked.name === null ? asked.type : `${asked.type} ${asked.name}`;
const yes = v.exactOptional(v.literal(true));
const modes = { pessimistic: yes, asyncCommit: yes, onePc: yes };
const printModes = (asked: TxnMode): string[] => [
  ...(asked.readCommitted ? ['read-committed'] : asked.pessimistic ? ['pessimistic'] : []),
  ...(asked.asyncCommit ? ['async'] : []),
  ...(asked.onePc ? ['1pc'] : []),
];
/** A timestamp as PD issues it. */
const timestamp = count;
const keys = nonEmptyListOf(bytes, KEYS_MAX, () => t('must name a key'));
const ofKeys = entry({ keys }, (asked) => `${asked.type} ${asked.keys.map(wordOf).join(' ')}`);
const range = { from: bytes, to: bytes, limit: whole(1, SCAN_PAIRS_MAX) };
const printRange = ({ from, to, limit }: { from: string; to: string; limit: number }): string =>
  `${wordOf(from)}${to === '' ? '' : ` ${wordOf(to)}`} limit ${limit}`;

const request = describe<ClientRequest>(
  {
    put: written,
    get: entry({ key: bytes, read }, (asked) => `get ${wordOf(asked.key)}${printPath(asked.read)}`),
    delete: ofKey,
    scan: entry({ ...range, read, reverse: yes, keyOnly: yes }, (asked) => {
      const how = `${asked.reverse ? ' --reverse' : ''}${asked.keyOnly ? ' --keys-only' : ''}`;
      return `scan ${printRange(asked)}${how}${printPath(asked.read)}`;
    }),
    'batch-put': entry(
      {
        pairs: nonEmptyListOf(v.strictTuple([bytes, bytes]), KEYS_MAX, () => t('must name a key')),
      },
      (asked) => `batch-put ${asked.pairs.flat().map(wordOf).join(' ')}`,
    ),
    'batch-get': ofKeys,
    'batch-delete': ofKeys,
    'delete-range': entry(
      { from: bytes, to: bytes, space: v.exactOptional(v.literal('txn')) },
      (asked) =>
        `delete-range ${wordOf(asked.from)} ${wordOf(asked.to)}${asked.space ? ' --txn' : ''}`,
    ),
    cas: entry({ key: bytes, previous: v.nullable(bytes), value: bytes }, (asked) => {
      const previous = asked.previous === null ? '--absent' : wordOf(asked.previous);
      return `cas ${wordOf(asked.key)} ${previous} ${wordOf(asked.value)}`;
    }),
    begin: entry(
      { name, ...modes, readCommitted: yes, at: v.exactOptional(timestamp) },
      (asked) => {
        const at = asked.at === undefined ? [] : ['at', asked.at];
        const as = asked.name === null ? [] : ['as', asked.name];
        return ['begin', ...printModes(asked), ...at, ...as].join(' ');
      },
    ),
    commit: entry(
      { name, stepwise: yes },
      (asked) => `${printEnd(asked)}${asked.stepwise ? ' --step' : ''}`,
    ),
    rollback: entry({ name }, printEnd),
    'txn-put': written,
    'txn-get': entry(
      { key: bytes, read },
      (asked) => `txn-get ${wordOf(asked.key)}${printPath(asked.read)}`,
    ),
    'txn-delete': ofKey,
    'txn-scan': entry(
      { ...range, read },
      (asked) => `txn-scan ${printRange(asked)}${printPath(asked.read)}`,
    ),
    insert: written,
    lock: entry({ keys, wait: v.nullable(whole(0, 3_600_000)), onlyIfExists: yes }, (asked) => {
      const limit = asked.wait === 0 ? ' --nowait' : ` --wait ${asked.wait}ms`;
      const wait = asked.wait === null ? '' : limit;
      const only = asked.onlyIfExists ? ' --if-exists' : '';
      return `lock ${asked.keys.map(wordOf).join(' ')}${wait}${only}`;
    }),
    read: entry(
      { keys, at: v.nullable(timestamp), read: v.exactOptional(snapshotPath.schema) },
      (asked) => {
        const age = asked.read?.type === 'stale' ? printStaleness(asked.read, asked.at) : '';
        const how = asked.read === undefined ? '' : snapshotPath.line(asked.read, null);
        const at = asked.at === null ? '' : ` at ${asked.at}`;
        return `read ${asked.keys.map(wordOf).join(' ')}${at}${age}${how}`;
      },
    ),
    move: entry(
      {
        amount: whole(1, AMOUNT_MAX),
        from: bytes,
        to: bytes,
        name: v.exactOptional(txnName),
        ...modes,
      },
      (asked) => {
        const accounts = [asked.from, asked.to].map(wordOf);
        const as = asked.name === undefined ? [] : ['as', asked.name];
        return ['move', asked.amount, ...accounts, ...printModes(asked), ...as].join(' ');
      },
    ),
    gc: entry({ safePoint: v.nullable(timestamp) }, (asked) =>
      asked.safePoint === null ? 'gc' : `gc to ${asked.safePoint}`,
    ),
  },
  () => t('is not a request that a client knows'),
);

/** Prints a request without its client, as in `get a`. */
export const printRequest = (asked: ClientRequest): string => request.line(asked, null);

/** The names that a load writes have this form. */
export const PERSON = /^[a-z]{1,16}\d{0,4}$/;

const load = v.pipe(
  v.strictObject({
    kind: oneOf(LOAD_KINDS),
    rate: whole(1, RATE_MAX),
    duration: v.nullable(time),
    space: v.exactOptional(v.literal('txn')),
    reads: v.exactOptional(whole(0, 100)),
    keys: v.exactOptional(oneOf(TRAFFIC_KEYS)),
    path: v.exactOptional(oneOf(TRAFFIC_PATHS)),
    round: v.exactOptional(whole(1, ROUND_MAX)),
    except: v.exactOptional(
      nonEmptyListOf(
        v.pipe(
          bytes,
          v.regex(PERSON, () => t('must be a name')),
        ),
        PEOPLE.length,
        () => t('must name a key'),
      ),
    ),
  }),
  v.check(
    ({ kind, space, round, except }) => kind === 'names' || !(space ?? round ?? except),
    () => t('has an option that only a load of names takes'),
  ),
  v.check(
    ({ kind, reads, keys, path }) => kind === 'traffic' || (reads ?? keys ?? path) === undefined,
    () => t('has an option that only traffic takes'),
  ),
);

/** The prefix of a line for any client other than the first. */
export const by = (client: NodeId): string => (client === 'c1' ? '' : `${client}: `);

export const clients: Table<Command, Exclude<ClientsCommand['type'], 'outside'>> = {
  request: entry(
    { client: node, request: request.schema },
    (command) => `${by(command.client)}${printRequest(command.request)}`,
  ),
  'continue-commit': entry(
    { client: node, toEnd: v.boolean() },
    (command) => `${by(command.client)}continue${command.toEnd ? ' --all' : ''}`,
  ),
  load: entry({ client: node, load }, (command) => {
    const { kind, rate, duration, space, round, except, reads, keys, path } = command.load;
    const words = [
      ...(duration === null ? [] : ['for', printDuration(duration)]),
      ...(space ? ['--txn'] : []),
      ...(round ? ['--round', round] : []),
      ...(except ? ['--except', except.join(',')] : []),
      ...(reads === undefined ? [] : ['--reads', `${reads}%`]),
      ...(keys ? ['--keys', keys] : []),
      ...(path ? ['--path', path] : []),
    ];
    return [`${by(command.client)}load ${kind} ${rate}/s`, ...words].join(' ');
  }),
  'load-stop': entry({ client: node }, (command) => `${by(command.client)}load stop`),
};
