// Describes a transaction for its client's card and the selection panel: its stages, the status of the current stage,
// and the lines to draw from the stages to locks and unresponsive nodes.

import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import type { ClientOutcome, MoveRequest } from '../../../tikv/client/request.ts';
import { isPdNode, type NodeId } from '../../../tikv/ids.ts';
import { isAlive, operation as operationOf } from '../../topics/cluster/selectors.ts';
import type { Operation } from '../../state/clients.ts';
import { capital, listed } from '../../state/format.ts';
import type { TrackedTxn } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import { attemptsOf, keysEnded, lockedKeys } from '../../topics/transactions/transaction.ts';
import { valuesRead } from '../../topics/transactions/values-read.ts';
import {
  lacksLeader,
  lockWaits,
  placeOfLock,
  silentAfterCommit,
  silentNode,
} from './client-waits.ts';
import { clipBytes, keysLabel } from './entry-label.ts';
import {
  saying,
  type ActorCaption,
  type ClientCard,
  type ClientStep,
  type WaitLine,
} from './parts.ts';
import {
  isIdle,
  moveStages,
  stageNames,
  txnStages,
  type TxnStage,
} from '../../topics/transactions/stages.ts';
import { nameWord } from '../../topics/transactions/txn-words.ts';

export type ClientWork = Omit<ClientCard, 'node' | 'status'>;

export const clientStep = (
  words: string,
  state: ClientStep['state'],
  shortWords = words,
): ClientStep => ({
  words: capital(words),
  shortWords: capital(shortWords),
  state,
});

export const fewKeys = (keys: readonly Bytes[]): string =>
  keys.length === 2 ? listed(keys.map(clipBytes)) : keysLabel(keys);

const FAILURES: Readonly<Record<string, () => string>> = {
  WriteConflict: () => t('write conflict'),
  Deadlock: () => t('deadlock'),
  TxnLockNotFound: () => t('its lock is gone'),
  PessimisticLockNotFound: () => t('lock not found'),
  'stale-reads-off': () => t('stale reads are off'),
  'gave-up': () => t('gave up'),
  'lock-not-free': () => t('it is locked'),
  'lock-wait-timeout': () => t('timed out'),
  'not-enough-money': () => t('not enough money'),
  'no-account': () => t('no such account'),
};

export const failureNote = ({ why }: Extract<ClientOutcome, { status: 'failed' }>): string =>
  FAILURES[why.type === 'txn-refused' ? why.error.kind : why.type]?.() ?? t('failed');

/** The status of a transaction's first unfinished stage, with an optional note such as “waiting”. */
interface Progress {
  readonly state: ClientStep['state'];
  readonly note?: string;
}

interface Subject {
  readonly client: NodeId;
  readonly move: MoveRequest | null;
  /** The transaction to describe, or null while a bank transfer (`move`) is still waiting for its start timestamp. */
  readonly txn: TrackedTxn | null;
  /**
   * The client operation that last worked on the transaction. It is null if `World` no longer keeps that operation, if
   * the operation has retried with a new transaction, or if an external program runs the transaction.
   */
  readonly operation: Operation | null;
}

/** Describes a transaction for its client's card, with one step for each stage. */
export function txnWork(world: World, txn: TrackedTxn): ClientWork {
  const { client, move, lastOp } = txn;
  const last = operationOf(world, lastOp);
  const operation = last && move && attemptsOf(world, last).at(-1) !== txn ? null : last;
  return workOf(world, { client, move, txn, operation }, txnStages(world, txn));
}

export function startingWork(world: World, operation: Operation, move: MoveRequest): ClientWork {
  const subject = { client: operation.client, move, txn: null, operation };
  return workOf(world, subject, moveStages(world, move, null));
}

const takesLocks = ({ kind }: TxnStage): boolean => kind === 'lock' || kind === 'prewrite';

/** Builds a card's steps, and the lines from them to the locks or nodes that they wait for. */
function workOf(world: World, subject: Subject, stages: readonly TxnStage[]): ClientWork {
  const { client, move, txn, operation } = subject;
  const plainSteps = stages.map((each) => stageStep(subject, each, each === stages.at(-1)));
  const steps = plainSteps.map(
    (plain, i) => (txn && stages[i] && outcomeOf(world, txn, stages[i], plain)) ?? plain,
  );
  // The index of the stage in progress, or -1 if all are done.
  const step = stages.findIndex(({ isDone }) => !isDone);
  const current = plainSteps[step];
  const stage = stages[step];
  const locks = lockWaits(world);
  const waits: WaitLine[] = [];
  if (stage !== undefined && current !== undefined) {
    const wait = txn?.endedAt === null && locks.find((each) => each.client === client);
    const { state, note }: Progress = wait
      ? { state: 'blocked', note: t('waits for {holder}', { holder: nameWord(wait.holder.name) }) }
      : progressOf(world, subject, stage);
    steps[step] = clientStep(withNote(current.words, note), state, current.shortWords);
    if (wait) waits.push({ kind: 'waits', words: t('waits'), step, ...wait.place });
    // After a deadlock, keep showing the wait that would have completed the cycle, until the client moves on.
    const cycle = operation?.outcome?.status === 'failed' ? txn?.deadlock : null;
    const cycleLock = cycle && placeOfLock(world, cycle.key, cycle.lockTs);
    if (cycleLock) waits.push({ kind: 'waits', words: t('deadlock'), step, ...cycleLock });
  }
  const silent = waits.length === 0 ? silentNodeOf(world, subject) : null;
  if (silent !== null && stages.length > 0) {
    // If a store has finished the previous stage but its response has not arrived, attach the line to that step.
    const isEarlier = stage !== undefined && !takesLocks(stage) && awaitsEarlierStage(txn);
    const at = Math.max(0, stage === undefined ? stages.length - 1 : step - Number(isEarlier));
    const words = isPdNode(silent)
      ? t('no answer')
      : withNote(plainSteps[at]?.words ?? '', t('no answer'));
    waits.push({ kind: 'no-answer', words, step: at, node: silent });
  }
  for (const { holder, key, place } of locks) {
    const locking = stages.findIndex((each) => takesLocks(each) && each.keys.includes(key));
    if (holder === txn && locking >= 0 && !waits.some(({ lock }) => lock?.key === key))
      waits.push({ kind: 'holds', words: t('holds (context: a lock)'), step: locking, ...place });
  }
  if (txn !== null && waits.length === 0 && !isAlive(world, client))
    waits.push(...leftLocks(world, txn, step));
  const stageKeys = new Set(stages.flatMap((each) => each.keys));
  const keys = [...stageKeys].map((key) => ({ space: 'txn', key }) as const);
  const isFinishing =
    txn?.phase === 'committed' && steps[step]?.state === 'running' && silent === null;
  const name = nameWord(txn?.name ?? '');
  let caption =
    move === null
      ? saying(txnCaption(txn), t('transaction {txn}', { txn: name }), name)
      : moveCaption(move, subject);
  if (isFinishing) caption = saying(t('was told “committed”'), t('committed'));
  if (txn?.phase === 'undetermined')
    caption = saying(t('does not know if {txn} committed', { txn: name }), t('outcome unknown'));
  const isBusy =
    operation?.endedAt === null ||
    txn?.endedAt === null ||
    (txn?.phase === 'committed' && step >= 0);
  const phase = isBusy ? 'busy' : undefined;
  return { ...caption, phase, startTs: txn?.startTs ?? null, steps, waits, keys };
}

/** Lines from a dead client's card to the locks that it left behind. At most two, because more would hide the locks. */
const leftLocks = (world: World, txn: TrackedTxn, step: number): WaitLine[] =>
  lockedKeys(txn)
    .slice(0, 2)
    .flatMap((key): WaitLine | [] => {
      const place = placeOfLock(world, key, txn.startTs);
      const words = t('left a lock');
      return place === null ? [] : { kind: 'left', words, step, ...place };
    });

function stageStep({ move, txn }: Subject, stage: TxnStage, isLast: boolean): ClientStep {
  const { kind, keys, isDone } = stage;
  const key = keys.length === 0 ? '' : fewKeys(keys);
  if (stage.isRefused) return clientStep(t('deadlock at {key}', { key }), 'failed', t('deadlock'));
  const named = move !== null && keys.length === 2 ? t('both') : key;
  const [words, short] = stageNames(kind, (txn ?? move)?.pessimistic === true, named);
  if (!isDone) return clientStep(words, 'to-do', short);
  // Label the key as the primary only after its commit. An earlier label would give away the answer to a lesson's
  // question about which commit decides the transaction.
  if (kind === 'commit' && keys.length === 1 && !isLast)
    return {
      ...clientStep(t('Commit {key}, the primary', { key }), 'committed', short),
      middleWords: capital(words),
    };
  const commits = kind === 'commit' || kind === 'one-phase' || kind === 'finish';
  return clientStep(words, commits ? 'committed' : 'done', short);
}

/** Rewords a finished stage to say what it read or which other client finished it. Returns null if neither applies. */
function outcomeOf(
  world: World,
  txn: TrackedTxn,
  { kind, keys }: TxnStage,
  { state, words }: ClientStep,
): ClientStep | null {
  if (state === 'committed' && !keys.includes(txn.primary ?? '')) {
    const encounter = txn.met.find(
      ({ key, status }) => status === 'committed' && keys.includes(key),
    );
    const client = encounter?.client ?? txn.client;
    if (client === txn.client) return null;
    const helped = t('{step}: {client} helped', { step: words, client });
    return clientStep(helped, state, t('done by {client}', { client }));
  }
  // Show the values only for a finished read of at most two keys, because more would not fit in the step's label.
  if (kind !== 'read' || state !== 'done' || keys.length > 2) return null;
  const pairs = [...valuesRead(world, txn)].map(
    ([key, value]) => [clipBytes(key), clipBytes(value)] as const,
  );
  if (pairs.length === 0 || pairs.length !== keys.length) return null;
  const read = (values: readonly string[]): string =>
    t('read {values}', { values: listed(values) });
  const long = read(pairs.map((pair) => pair.join(' = ')));
  return clientStep(long, state, read(pairs.map(([, value]) => value)));
}

const withNote = (step: string, note?: string): string =>
  note === undefined ? step : t('{step}: {note}', { step, note });

/**
 * Whether the client is still waiting for an earlier stage's response. It commits the primary only after all prewrites
 * are confirmed, and the other keys only after the primary's commit is confirmed.
 */
const awaitsEarlierStage = (txn: TrackedTxn | null): boolean =>
  txn?.endedAt === null &&
  (txn.committedAt !== null ||
    (txn.path !== '1pc' &&
      txn.phase === 'prewriting' &&
      txn.calls.some((call) => !call.hasSucceeded)));

const hasDied = (world: World, { client, txn }: Subject): boolean =>
  !isAlive(world, client) || (world.nodes[client]?.bootedAt ?? 0) > (txn?.begunAt ?? Infinity);

function silentNodeOf(world: World, subject: Subject): NodeId | null {
  const { operation, txn } = subject;
  if (operation?.endedAt === null) return silentNode(world, operation);
  const isFinishing = txn?.phase === 'committed' && !hasDied(world, subject);
  return isFinishing ? silentAfterCommit(world, txn) : null;
}

function progressOf(world: World, subject: Subject, stage: TxnStage): Progress {
  const { client, operation, txn } = subject;
  const outcome = operation?.outcome;
  const isCommitted = txn !== null && txn.committedAt !== null;
  const isUndone = txn !== null && keysEnded(txn, 'rolled-back').length > 0;
  if (outcome?.status === 'failed') return { state: 'failed', note: failureNote(outcome) };
  if (txn?.phase === 'failed' || txn?.phase === 'rolled-back') {
    const why = txn.conflict === null ? t('failed') : t('write conflict');
    return { state: 'failed', note: operation?.endedAt === null ? t('starts over') : why };
  }
  if (isUndone) return { state: 'failed', note: t('rolled back') };
  const isDead = hasDied(world, subject);
  if (isDead || txn?.phase === 'undetermined') {
    const note = isCommitted ? t('still locked') : isDead ? t('interrupted') : t('unknown');
    return { state: 'blocked', note };
  }
  if (txn !== null && isIdle(world, txn)) return { state: 'to-do' };
  if (world.nodes[client]?.status === 'paused') return { state: 'blocked' };
  if (!takesLocks(stage) && awaitsEarlierStage(txn)) return { state: 'to-do' };
  const keys = isCommitted ? lockedKeys(txn) : stage.keys;
  const isStuck = silentNodeOf(world, subject) !== null || lacksLeader(world, keys);
  if (isStuck) return { state: 'running', note: t('waiting') };
  return { state: 'running', ...(txn?.phase === 'committed' && { note: t('in the background') }) };
}

/** The caption for a bank transfer. It names the transaction once there is one, because locks and waits use that name. */
function moveCaption(move: MoveRequest, { operation, txn }: Subject): ActorCaption {
  const { amount } = move;
  const from = clipBytes(move.from);
  const to = clipBytes(move.to);
  const isRunning = operation?.endedAt === null;
  const unnamed = isRunning
    ? t('moves {amount} from {from} to {to}', { amount, from, to })
    : t('transfer: {amount} from {from} to {to}', { amount, from, to });
  const short = [`${amount}: ${from} → ${to}`, `${from} → ${to}`];
  if (txn === null) return saying(unnamed, ...short);
  const name = nameWord(txn.name);
  const named = isRunning
    ? t('moves {amount} from {from} to {to} ({txn})', { amount, from, to, txn: name })
    : t('transfer {txn}: {amount} from {from} to {to}', { amount, from, to, txn: name });
  return saying(named, ...short.map((words) => `${words} (${name})`), ...short, name);
}

function txnCaption(transaction: TrackedTxn | null): string {
  const { name = '', phase, endedAt = null, committedAt = null } = transaction ?? {};
  const txn = nameWord(name);
  if (phase === 'committed' || committedAt !== null)
    return t('committed transaction {txn}', { txn });
  if (phase === 'rolled-back') return t('rolled back transaction {txn}', { txn });
  if (phase === 'abandoned') return t('abandoned transaction {txn}', { txn });
  return endedAt === null
    ? t('runs transaction {txn}', { txn })
    : t('tried to commit transaction {txn}', { txn });
}
