// Completions for conditions: functions, their fields, and event names.

import type { World } from '../../projections/state/world.ts';
import { evaluateText, valueWords } from './evaluation.ts';
import { JournalTail } from './journal-tail.ts';
import { vocabularyOf } from './vocabulary.ts';

/** What each function returns. */
const SAYS: Readonly<Record<string, string>> = {
  region: 'a Region, or null',
  regions: 'every Region',
  store: 'a store',
  stores: 'every store',
  node: 'a store, a client or PD',
  peer: 'a store’s replica of a Region, or null',
  entry: 'an entry of a replica’s log, or null',
  client: 'a client',
  ops: 'the operations of one client or of all, the newest last',
  position: 'a timestamp’s number on the screen and in console lines',
  link: 'one direction of a link',
  schedulers: 'PD’s schedulers',
  leader:
    'the leader’s store, or null; a paused or cut-off leader counts until it steps down or is replaced',
  leaders: 'every store that thinks it is the leader',
  pdLeader: 'the member that leads PD, or null',
  quiet: 'nothing happens except heartbeats',
  seen: 'whether it has happened',
  count: 'how often it has happened',
  first: 'the oldest such event',
  last: 'the newest such event',
  ev: 'all such events that Loom still has',
  key: 'the value of a key: applied, or committed by a transaction',
  txn: 'a transaction. Its phase is open, locking, locked, waiting, deadlocked, committing, committed, done, failed, rolled-back, undetermined or abandoned',
  txns: 'every transaction, the newest last',
  lock: 'the lock on a key, or null',
  locks: 'every lock',
  versions: 'what transactions committed to a key, the newest first',
  op: 'an operation by its number',
  messages: 'the messages in flight',
  operators: 'PD’s current operators',
};

/** Events worth waiting for, by name. */
const EVENTS: Readonly<Record<string, string>> = {
  'raft/became-leader': 'a store becomes leader',
  'raft/became-candidate': 'a store asks for votes',
  'raft/became-pre-candidate': 'a store asks whether it could win',
  'raft/became-follower': 'a store becomes follower',
  'raft/voted': 'a store answers a vote request',
  'raft/vote-ignored': 'a store ignores a vote request',
  'raft/appended': 'a store appends entries to its log',
  'raft/append-rejected': 'a follower rejects entries',
  'raft/truncated': 'a follower deletes conflicting entries',
  'raft/committed': 'the commit index grows',
  'raft/commit-held': 'a majority has an entry that may not be committed yet',
  'raft/conf-changed': 'the members of a Region change',
  'raft/snapshot-sent': 'a leader sends a snapshot',
  'raft/transfer-started': 'a leader starts a leadership transfer',
  'raftstore/applied': 'a store applies an entry',
  'raftstore/read-served': 'a store answers a read',
  'raftstore/request-refused': 'a store rejects a request',
  'pd/operator-created': 'PD creates an operator for a Region',
  'pd/operator-ended': 'an operator finishes or is canceled',
  'pd/store-changed': 'PD changes a store’s state',
  'client/op-started': 'a client starts an operation',
  'client/op-ended': 'a client gets its answer',
  'client/backed-off': 'a client waits before it tries again',
  'client/lock-met': 'a client runs into a lock',
  'client/txn-ended': 'a transaction ends',
  'client/trap-met': 'a client dies at a step of its commit',
  'mvcc/lock-written': 'a key is locked',
  'mvcc/write-written': 'a version of a key is committed',
  'mvcc/read-blocked': 'a lock blocks a read',
  'txn/prewrite-rejected': 'a store rejects a prewrite',
  'node/killed': 'a node loses power',
  'node/booted': 'a node starts',
  'network/lost': 'a message is lost',
  'network/delivered': 'a message arrives',
  'disk/durable': 'a write is on disk',
};

interface Word {
  readonly text: string;
  readonly means: string;
}

/** The names of events. */
export const eventWords = (): Word[] =>
  Object.entries(EVENTS).map(([text, means]) => ({ text, means }));

const now = (world: World) =>
  vocabularyOf({ world, journal: new JournalTail(), now: () => world.at });

/** What can be asked of the value of an expression, with what it is at this moment. */
export function fieldWords(expression: string, world: World): Word[] {
  const found = evaluateText(expression, now(world));
  const value = found.ok ? found.value : null;
  if (value === null || typeof value !== 'object' || Array.isArray(value)) return [];
  return Object.entries(value).map(([text, field]) => ({
    text,
    means: `now ${valueWords(field)}`,
  }));
}

/** Functions, with what they return. */
export function expressionWords(world: World): Word[] {
  const { functions } = now(world);
  const calls = Object.entries(functions).map(([name, { usage, max }]) => ({
    text: max === 0 ? `${name}()` : `${name}(`,
    means: SAYS[name] === undefined ? usage : `${usage}: ${SAYS[name]}`,
  }));
  return [{ text: 'now', means: 'milliseconds of virtual time' }, ...calls];
}
