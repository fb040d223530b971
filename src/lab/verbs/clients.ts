// Defines the console commands for reads, writes and transactions.

import type { Bytes } from '../../base/bytes.ts';
import { paragraph, t } from '../../language/translate.ts';
import { wordOf } from '../../projections/topics/wording/console-word.ts';
import { shown } from '../../projections/state/format.ts';
import { keysNamed } from '../../projections/topics/transactions/stages.ts';
import {
  isRawOnly,
  type BasicRequest,
  type ClientRequest,
  type ReadPath,
  type TxnMode,
} from '../../tikv/client/request.ts';
import type { Args } from '../syntax/line-args.ts';
import { durationOf } from '../syntax/read-duration.ts';
import { AMOUNT_MAX } from '../syntax/argument-limits.ts';
import { LineProblem, type Token } from '../syntax/line-tokens.ts';
import { toAction, type Verb, toQuery, key } from './verb.ts';
import { readPath, snapshotPath } from './read-path.ts';

const SCAN_LIMIT = 100;
export const SCAN_LIMIT_MAX = 10_000;

/** Builds a verb's parser from a function that parses a client request. */
const requestParser =
  (request: (args: Args) => ClientRequest): Verb['read'] =>
  (args, client) =>
    toAction({ type: 'request', client, request: request(args) });

/**
 * Builds the parser of put, get, delete or scan, which act on a key as the kind that it is. In an open transaction,
 * they are its statements. `words` is the number of arguments that the command needs.
 */
const basicParser =
  (words: number, parse: (args: Args) => BasicRequest): Verb['read'] =>
  (args, client) => {
    args.readKind(words);
    const request = parse(args);
    const isStatement = args.names.isInTransaction?.(client) === true && !isRawOnly(request);
    if (isStatement && args.namedKind === 'raw')
      throw new LineProblem(
        t('{client} is in a transaction, which has no raw keys. Commit or roll back first.', {
          client,
        }),
        null,
      );
    const isTxn = args.kindOf('key' in request ? request.key : null) === 'txn';
    if (!isTxn) return toAction({ type: 'request', client, request });
    const flag = request.type === 'scan' && request.reverse ? '--reverse' : '--keys-only';
    if (isRawOnly(request)) throw needsRawKeys(`${request.type} ${flag}`);
    return toAction({ type: 'request', client, request: { ...request, space: 'txn' } });
  };

/** Builds the parser of a request that exists only for raw keys. */
const rawParser =
  (words: number, parse: (args: Args) => ClientRequest): Verb['read'] =>
  (args, client) => {
    args.readKind(words);
    const request = parse(args);
    const keys = keysNamed(request);
    const txnKey = keys.find((each) => args.kindOf(each) === 'txn');
    if (txnKey === undefined) return toAction({ type: 'request', client, request });
    if (request.type !== 'batch-get') throw needsRawKeys(request.type, txnKey);
    return toAction({ type: 'request', client, request: { type: 'read', keys, at: null } });
  };

const needsRawKeys = (line: string, txnKey?: Bytes): LineProblem =>
  new LineProblem(
    paragraph([
      txnKey === undefined
        ? t('`{line}` works only on raw keys, and the keys here are transactional.', { line })
        : t('`{line}` works only on raw keys, and {name} is transactional here.', {
            line,
            name: shown(txnKey),
          }),
      txnKey === undefined
        ? t('Use a plain scan.')
        : t('Use a transaction: begin, then get, put or delete, then commit.'),
    ]),
    null,
  );

function pathOf(args: Args): { readonly read?: ReadPath } {
  const read = readPath(args);
  return read === null ? {} : { read };
}

// Untranslated: This is a part of a console line.
const PATH_USAGE = '[--path lease|read-index|replica] [--store STORE]';

export const DATA_VERBS: readonly Verb[] = [
  {
    aliases: ['set'],
    usage: 'put KEY VALUE [--raw|--txn]',
    what: () =>
      t(
        'Writes a key and its value. It takes no lock, so in a pessimistic transaction, lock the key first. Like get, delete, scan and split, it treats a key as the kind that it is, unless --raw or --txn names one.',
      ),
    example: 'put ann 43',
    read: basicParser(2, (args) => ({ type: 'put', key: key(args), value: args.bytes('value') })),
  },
  {
    usage: 'get KEY [--path lease|read-index|replica] [--store STORE] [--raw|--txn]',
    what: () =>
      t(
        'Reads a key. The leader first makes sure that it is still the leader, by asking a majority or by its lease. A lease read can be stale if a clock jumps, or if an abandoned leadership transfer takes effect late.',
      ),
    example: 'get ann',
    read: basicParser(1, (args) => {
      const read = readPath(args);
      const wanted = key(args);
      if (args.peek() === 'for')
        throw new LineProblem(
          t('To read a key for update, lock it in a pessimistic transaction: lock {key}', {
            key: wordOf(wanted),
          }),
          args.place(),
        );
      args.refuseOptions(['stale', 'max-stale'], t('For a stale read, use: read ann --stale 3s'));
      return { type: 'get', key: wanted, ...(read && { read }) };
    }),
  },
  {
    aliases: ['del'],
    usage: 'delete KEY [--raw|--txn]',
    what: () => t('Deletes a key and its value.'),
    example: 'delete ann',
    read: basicParser(1, (args) => ({ type: 'delete', key: key(args) })),
  },
  {
    usage:
      'scan [FROM [TO] [limit N]] [--reverse] [--keys-only] [--path lease|read-index|replica] [--store STORE] [--raw|--txn]',
    what: () =>
      t(
        "Reads keys and values from one key up to another, which is not included. '''' is the first key; without a limit it returns at most {limit} pairs. --reverse reads the same range from its end. Both flags are for raw keys only.",
        { limit: SCAN_LIMIT },
      ),
    example: 'scan a z limit 10',
    read: basicParser(1, (args) => {
      const read = readPath(args);
      const reverse = args.flag('reverse') && { reverse: true as const };
      const keyOnly = args.flag('keys-only') && { keyOnly: true as const };
      return { ...scanOf(args), type: 'scan', ...(read && { read }), ...reverse, ...keyOnly };
    }),
  },
  {
    usage: 'batch-put KEY VALUE [KEY VALUE]… [--raw]',
    what: () =>
      t(
        'Writes several raw keys. The keys of one Region are written in one log entry, but the whole batch is not atomic.',
      ),
    example: 'batch-put ann 43 bob 7',
    read: rawParser(2, (args) => ({ type: 'batch-put', pairs: pairsOf(args) })),
  },
  {
    usage: 'batch-get KEY… [--raw|--txn]',
    what: () =>
      t(
        'Reads several keys, with one request per Region. For transactional keys, it is the same as read.',
      ),
    example: 'batch-get ann bob',
    read: rawParser(1, (args) => ({ type: 'batch-get', keys: args.keys() })),
  },
  {
    usage: 'batch-delete KEY… [--raw]',
    what: () => t('Deletes several raw keys, with one request per Region.'),
    example: 'batch-delete ann bob',
    read: rawParser(1, (args) => ({ type: 'batch-delete', keys: args.keys() })),
  },
  {
    usage: 'delete-range FROM TO [--raw|--txn]',
    what: () =>
      t(
        "Deletes the keys from one key up to another, which is not included. '''' is the first key, or no end. Transactional keys go with all their versions and locks, even if a transaction still reads them.",
      ),
    example: 'delete-range a m',
    read: requestParser((args) => {
      args.readKind();
      const space = args.kindOf(null) === 'txn' && { space: 'txn' as const };
      const from = args.key('first-key').bytes;
      const place = args.place();
      const to = args.key('end-key').bytes;
      if (to !== '' && to <= from)
        throw new LineProblem(t('The range is empty. Name the smaller key first.'), place);
      return { type: 'delete-range', from, to, ...space };
    }),
  },
  {
    usage: 'cas KEY OLD|--absent NEW [--raw]',
    what: () =>
      t(
        'Compare and swap on a raw key: writes the new value only if the key has the old one, or with --absent only if it does not exist.',
      ),
    example: 'cas ann --absent 43',
    read: rawParser(3, (args) => {
      const absent = args.flag('absent');
      const name = key(args);
      const previous = absent ? null : args.bytes('old-value');
      return { type: 'cas', key: name, previous, value: args.bytes('new-value') };
    }),
  },
];

const modeOf = (args: Args, verb: 'begin' | 'move'): Omit<TxnMode, 'at'> => ({
  ...(args.has('pessimistic') && { pessimistic: true }),
  ...(verb === 'begin' && args.has('read-committed') && { pessimistic: true, readCommitted: true }),
  ...(args.has('async') && { asyncCommit: true }),
  ...(args.has('1pc') && { onePc: true }),
});

/** Returns the transaction name given with `as`, or else the next free letter. */
function nameOption(args: Args): { readonly name?: string } {
  const name = args.has('as') ? args.transaction() : args.names.nextTransaction?.();
  return name === undefined ? {} : { name };
}

const optionalTxnName = (args: Args): string | null => (args.done ? null : args.transaction());

/** Derives a `txn-` command, such as `txn-put`, that works only in an open transaction. */
const inTxn = (
  raw: Pick<Verb, 'usage' | 'example'>,
  request: (args: Args) => ClientRequest,
): Verb => ({
  usage: `txn-${raw.usage}`,
  what: () =>
    t('Like {word}, but fails if no transaction is open.', { word: raw.usage.split(' ')[0] ?? '' }),
  example: `txn-${raw.example}`,
  before: ['begin as t1'],
  read: requestParser(request),
});

/** The transaction commands. While a transaction is open, plain put, get, delete and scan also run inside it. */
export const TXN_VERBS: readonly Verb[] = [
  {
    usage: 'move AMOUNT FROM TO [pessimistic] [async] [1pc] [as NAME]',
    what: () =>
      t(
        'Moves money between two accounts in one transaction, which starts over if another one changed an account first. Accounts are keys that transactions write.',
      ),
    example: 'move 30 ann bob',
    before: ['begin as t1', 'put ann 100', 'put bob 100', 'commit t1'],
    read: requestParser((args) => ({
      type: 'move',
      amount: args.count('amount', AMOUNT_MAX),
      from: key(args, 'payer'),
      to: key(args, 'payee'),
      ...modeOf(args, 'move'),
      ...nameOption(args),
    })),
  },
  {
    usage: 'begin [pessimistic] [read-committed] [async] [1pc] [at TIMESTAMP] [as NAME]',
    what: () =>
      paragraph([
        t(
          'Begins a transaction. Until commit or rollback, this client’s put, get, delete and scan belong to it. There, too, get and scan take --path and --store; if that store cannot answer, the leader does.',
        ),
        t('With read-committed, it is pessimistic, and each read gets a fresh timestamp.'),
      ]),
    example: 'begin as t1',
    read: requestParser((args) => {
      const mode = { ...modeOf(args, 'begin'), ...(args.has('at') && { at: args.timestamp() }) };
      return { type: 'begin', name: null, ...mode, ...nameOption(args) };
    }),
  },
  {
    usage: 'lock KEY… [--nowait] [--wait DURATION] [--if-exists]',
    what: () =>
      t(
        'Locks keys for a pessimistic transaction and reads their newest values. An optimistic transaction locks them when it commits, and refuses --if-exists.',
      ),
    example: 'lock ann bob',
    before: ['begin pessimistic as t1'],
    read: requestParser((args) => {
      const nowait = args.flag('nowait');
      const limit = args.option('wait', { type: 'duration' });
      const only = args.flag('if-exists') && { onlyIfExists: true as const };
      if (nowait && limit !== null)
        throw new LineProblem(t('Use either --nowait or --wait, not both.'), limit);
      args.refuseOptions(['path', 'store'], t('Only a leader can lock keys.'));
      const wait = nowait ? 0 : limit === null ? null : waitOf(limit);
      return { type: 'lock', keys: args.keys(), wait, ...only };
    }),
  },
  {
    usage: 'insert KEY VALUE',
    what: () =>
      t(
        'Like put, but fails if the key exists: at once in a pessimistic transaction, at the commit in an optimistic one.',
      ),
    example: 'insert ann 43',
    before: ['begin as t1'],
    read: requestParser((args) => ({ type: 'insert', key: key(args), value: args.bytes('value') })),
  },
  {
    usage:
      'read [KEY…] [at TIMESTAMP] [--stale DURATION] [--max-stale DURATION] [--path lease|read-index|replica|stale] [--store STORE]',
    what: () =>
      t(
        'Reads keys that transactions write, all as of one timestamp: the open transaction’s, the newest, or an earlier one. With `--stale 3s`, the nearest replica answers alone, as of 3 s ago. With `--max-stale 3s`, it answers as freshly as it can. Without keys, `read at 12` shows what a read at that timestamp finds in every key, and sends nothing.',
      ),
    example: 'read ann bob',
    read: (args, client) => {
      const { read, age } = snapshotPath(args);
      if (read === null && args.has('at')) {
        const timestamp = args.timestamp();
        const look = { type: 'snapshot', timestamp } as const;
        return toQuery((world, reports) => reports.snapshotText(world, timestamp), look);
      }
      const keys = args.keys('at');
      const at = args.has('at') ? args.timestamp() : null;
      if (read?.type === 'stale' && (at === null) === (age === null))
        throw new LineProblem(
          t('A stale read needs one moment: read ann --stale 3s, or read ann at 12 --path stale'),
          age ?? args.place(),
        );
      const request = { type: 'read', keys, at, ...(read !== null && { read }) } as const;
      return toAction({ type: 'request', client, request });
    },
  },
  {
    usage: 'gc [to TIMESTAMP]',
    what: () =>
      t(
        'Deletes old versions that no transaction needs. Without a timestamp it keeps the last 20 s and whatever an open transaction can still read.',
      ),
    example: 'gc',
    read: requestParser((args) => ({
      type: 'gc',
      safePoint: args.has('to') ? args.timestamp() : null,
    })),
  },
  {
    usage: 'commit [NAME] [--step]',
    what: () =>
      t(
        'Commits the open transaction: in two phases, prewrite and commit, unless it began with async or 1pc. With --step, it stops at each step and waits for continue.',
      ),
    example: 'commit t1',
    before: ['begin as t1'],
    read: requestParser((args) => {
      const stepwise = args.flag('step') && { stepwise: true as const };
      return { type: 'commit', name: optionalTxnName(args), ...stepwise };
    }),
  },
  {
    usage: 'continue [--all]',
    what: () =>
      t(
        'Runs a held commit to its next step, or with --all to its end. To hold a commit, use commit --step.',
      ),
    example: 'continue',
    before: ['begin as t1', 'put ann 43', 'commit --step', 'wait 1s'],
    read: (args, client) => toAction({ type: 'continue-commit', client, toEnd: args.flag('all') }),
  },
  {
    usage: 'rollback [NAME]',
    what: () => t('Rolls back the open transaction.'),
    example: 'rollback t1',
    before: ['begin as t1'],
    read: requestParser((args) => ({ type: 'rollback', name: optionalTxnName(args) })),
  },
  inTxn({ usage: 'put KEY VALUE', example: 'put ann 43' }, (args) => ({
    type: 'txn-put',
    key: key(args),
    value: args.bytes('value'),
  })),
  inTxn({ usage: `get KEY ${PATH_USAGE}`, example: 'get ann' }, (args) => ({
    ...pathOf(args),
    type: 'txn-get',
    key: key(args),
  })),
  inTxn({ usage: 'delete KEY', example: 'delete ann' }, (args) => ({
    type: 'txn-delete',
    key: key(args),
  })),
  {
    ...inTxn(
      {
        usage: `scan [FROM [TO] [limit N]] [--for-update] ${PATH_USAGE}`,
        example: 'scan a z limit 10',
      },
      (args) => {
        const locking = args.flag('for-update') && { forUpdate: true as const };
        return { ...pathOf(args), ...scanOf(args), ...locking, type: 'txn-scan' };
      },
    ),
    what: () =>
      t(
        'Like scan, but fails if no transaction is open. With --for-update, a pessimistic transaction scans the newest data and locks the keys that it finds.',
      ),
  },
];

/** Parses a lock wait, in milliseconds. */
function waitOf(token: Token): number {
  const micros = durationOf(token.text);
  if (micros !== null && micros >= 1000 && micros <= 3_600_000_000)
    return Math.round(micros / 1000);
  throw new LineProblem(
    t('`{word}` is not a time to wait. Use 1ms to 60m, such as 200ms, or --nowait.', {
      word: token.text,
    }),
    token,
  );
}

function scanOf(args: Args): { from: Bytes; to: Bytes; limit: number } {
  if (args.done) return { from: '', to: '', limit: SCAN_LIMIT };
  const from = args.key('first-key').bytes;
  args.has('to');
  if (args.has('limit')) return { from, to: '', limit: args.count('limit', SCAN_LIMIT_MAX) };
  const to = args.done ? '' : args.optionalKey('last-key').bytes;
  return { from, to, limit: args.has('limit') ? args.count('limit', SCAN_LIMIT_MAX) : SCAN_LIMIT };
}

function pairsOf(args: Args): [Bytes, Bytes][] {
  const pairs: [Bytes, Bytes][] = [];
  do {
    args.checkRoomForKey(pairs.length);
    pairs.push([key(args), args.bytes('value')]);
  } while (!args.done);
  return pairs;
}
