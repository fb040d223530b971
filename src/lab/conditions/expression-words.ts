// Provides console autocompletion inside conditions, as in `wait until {…}`: functions, their fields, and event names.

import { t } from '../../language/translate.ts';
import type { World } from '../../projections/state/world.ts';
import { evaluateText, valueWords } from './evaluation.ts';
import { JournalTail } from './journal-tail.ts';
import { vocabularyOf } from './vocabulary.ts';

/** A description of each function's result. */
const RESULTS: Readonly<Record<string, () => string>> = {
  region: () => t('a Region, or null'),
  regions: () => t('every Region'),
  store: () => t('a store'),
  stores: () => t('every store'),
  node: () => t('a store, a client or PD'),
  peer: () => t('a store’s replica of a Region, or null'),
  entry: () => t('an entry of a replica’s log, or null'),
  client: () => t('a client'),
  ops: () =>
    t('the operations of one client or of all, the newest last, but a workload’s after all others'),
  position: () => t('a timestamp’s number on the screen and in console lines'),
  link: () => t('one direction of a link'),
  schedulers: () => t('PD’s schedulers'),
  leader: () =>
    t(
      'the leader’s store, or null; a paused or cut-off leader counts until it steps down or is replaced',
    ),
  leaders: () => t('every store that thinks it is the leader'),
  pdLeader: () => t('the member that leads PD, or null'),
  traffic: () => t('what raw loads wanted and got in the last 1 to 60 whole seconds, 5 by default'),
  cpu: () => t('a store’s processor and queue in the last 1 to 60 whole seconds, 5 by default'),
  settled: () => t('every client is idle, held in a commit, or blocked by a lock'),
  quiet: () => t('nothing happens except heartbeats'),
  seen: () => t('whether it has happened'),
  count: () => t('how often it has happened'),
  first: () => t('the oldest such event'),
  last: () => t('the newest such event'),
  ev: () => t('all such events that Loom still has'),
  safeTs: () => t('the timestamp up to which a replica answers stale reads, or 0'),
  key: () => t('the value of a key: applied, or committed by a transaction'),
  txn: () =>
    t(
      'a transaction. Its phase is open, locking, locked, waiting, deadlocked, committing, committed, done, failed, rolled-back, undetermined or abandoned',
    ),
  txns: () => t('every transaction, the newest last'),
  lock: () => t('the lock on a key, or null'),
  locks: () => t('every lock'),
  versions: () => t('what transactions committed to a key, the newest first'),
  op: () => t('an operation by its number'),
  messages: () => t('the messages in flight'),
  operators: () => t('PD’s current operators'),
  sum: () => t('the sum of some numbers, or of one list'),
  max: () => t('the largest of some numbers, or of one list'),
  min: () => t('the smallest of some numbers, or of one list'),
  round: () => t('the whole number nearest to x'),
  pow: () => t('x to the power of the whole number n'),
  choose: () => t('the number of ways to pick k of n things'),
};

/** Descriptions of the events that are most useful to wait for, keyed by event name. */
const EVENTS: Readonly<Record<string, () => string>> = {
  'raft/became-leader': () => t('a store becomes leader'),
  'raft/became-candidate': () => t('a store asks for votes'),
  'raft/became-pre-candidate': () => t('a store asks whether it could win'),
  'raft/became-follower': () => t('a store becomes follower'),
  'raft/voted': () => t('a store answers a vote request'),
  'raft/vote-ignored': () => t('a store ignores a vote request'),
  'raft/appended': () => t('a store appends entries to its log'),
  'raft/append-rejected': () => t('a follower rejects entries'),
  'raft/truncated': () => t('a follower deletes conflicting entries'),
  'raft/committed': () => t('the commit index grows'),
  'raft/commit-held': () => t('a majority has an entry that may not be committed yet'),
  'raft/conf-changed': () => t('the members of a Region change'),
  'raft/snapshot-sent': () => t('a leader sends a snapshot'),
  'raft/transfer-started': () => t('a leader starts a leadership transfer'),
  'raftstore/applied': () => t('a store applies an entry'),
  'raftstore/read-served': () => t('a store answers a read'),
  'raftstore/request-refused': () => t('a store rejects a request'),
  'pd/operator-created': () => t('PD creates an operator for a Region'),
  'pd/operator-ended': () => t('an operator finishes or is canceled'),
  'pd/store-changed': () => t('PD changes a store’s state'),
  'client/op-started': () => t('a client starts an operation'),
  'client/op-ended': () => t('a client gets its answer'),
  'client/backed-off': () => t('a client waits before it tries again'),
  'client/lock-met': () => t('a client runs into a lock'),
  'client/txn-ended': () => t('a transaction ends'),
  'client/commit-held': () => t('a commit stops at a step'),
  'client/trap-met': () => t('a client dies at a step of its commit'),
  'mvcc/lock-written': () => t('a key is locked'),
  'mvcc/write-written': () => t('a version of a key is committed'),
  'mvcc/read-blocked': () => t('a lock blocks a read'),
  'txn/prewrite-rejected': () => t('a store rejects a prewrite'),
  'node/killed': () => t('a node loses power'),
  'node/booted': () => t('a node starts'),
  'network/lost': () => t('a message is lost'),
  'network/delivered': () => t('a message arrives'),
  'disk/durable': () => t('a write is on disk'),
};

interface Word {
  readonly text: string;
  readonly means: string;
}

export const eventWords = (): Word[] =>
  Object.entries(EVENTS).map(([text, means]) => ({ text, means: means() }));

const vocabularyFor = (world: World) =>
  vocabularyOf({ world, journal: new JournalTail(), now: () => world.at });

/** Returns the fields of an expression's value, each with its current value. */
export function fieldWords(expression: string, world: World): Word[] {
  const found = evaluateText(expression, vocabularyFor(world));
  const value = found.ok ? found.value : null;
  if (value === null || typeof value !== 'object' || Array.isArray(value)) return [];
  return Object.entries(value).map(([text, field]) => ({
    text,
    means: t('now {value}', { value: valueWords(field) }),
  }));
}

/** Returns the completions for functions, with descriptions of their results. */
export function expressionWords(world: World): Word[] {
  const { functions } = vocabularyFor(world);
  const calls = Object.entries(functions).map(([name, { usage, max }]) => ({
    text: max === 0 ? `${name}()` : `${name}(`,
    means: RESULTS[name] ? t('{usage}: {result}', { usage, result: RESULTS[name]() }) : usage,
  }));
  return [{ text: 'now', means: t('milliseconds of virtual time') }, ...calls];
}
