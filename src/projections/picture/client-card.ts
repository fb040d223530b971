// What a client's card says: its request, the steps of its transaction, and what it waits for.

import { clippedToLetters } from '../../language/text-width.ts';
import { t } from '../../language/translate.ts';
import { isLoadOp } from '../../tikv/client/load-runner.ts';
import { isRaw, type ClientOutcome, type MoveRequest } from '../../tikv/client/request.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';
import { moveOf } from '../bank/transfer.ts';
import { backOffShort } from '../clients/failure-words.ts';
import { operationStatus } from '../clients/operation-status.ts';
import { answerWords } from '../clients/outcome-words.ts';
import { loadName, requestWords } from '../clients/request-words.ts';
import { isAlive } from '../cluster/questions.ts';
import { cutWords } from '../cluster/reach-words.ts';
import { isWrite } from '../fold/fold-clients.ts';
import type { ClientState, Operation } from '../state/clients.ts';
import { capital, nodeName } from '../state/format.ts';
import type { Transaction } from '../state/mvcc.ts';
import type { World } from '../state/world.ts';
import { isTorn, keysEnded, lockedKeys } from '../transactions/transaction.ts';
import { lacksLeader, lockWaits, silentAfterCommit, silentNode } from './client-waits.ts';
import { brief } from './entry-label.ts';
import type { ClientCard, Step, Wait } from './parts.ts';
import { fewKeys, keysNamed, MOST_STEPS, txnStages, type Stage } from './txn-stages.ts';

type Work = Omit<ClientCard, 'node' | 'status'>;

const NO_WORK = { startTs: null, steps: [], waits: [], keys: [] } as const;
/** Under a load, a person's own request keeps the card for this long after it has ended. */
const STAYS: Micros = 3_000_000;
const LONGEST_DOING = 44;
const LONGEST_ANSWER = 32;

export function clientCard(world: World, node: NodeId, now: Micros): ClientCard {
  const status = world.nodes[node]?.status ?? 'down';
  const client = world.clients[node];
  const work = (client && workOf(world, client, now)) ?? {
    ...NO_WORK,
    doing: cutWords(world, node) ?? t('is idle'),
  };
  const doing = status === 'up' ? work.doing : status === 'paused' ? t('is paused') : t('is down');
  return { ...work, node, status, doing: clippedToLetters(doing, LONGEST_DOING) };
}

function workOf(world: World, { node, open, ended, load }: ClientState, now: Micros): Work | null {
  const asked = open.filter(({ op }) => !isLoadOp(op));
  // The statements of a transaction run in order, but raw requests run side by side.
  const operation =
    asked.find(({ request }) => !isRaw(request)) ??
    asked.at(-1) ??
    ended.findLast(({ op }) => !isLoadOp(op));
  const txn = world.transactions.list.findLast(({ client }) => client === node);
  const endedAt = operation === undefined ? -Infinity : (operation.endedAt ?? Infinity);
  if (world.program?.client === node && world.program.newest.sentAt > endedAt)
    return { ...NO_WORK, doing: t('called {rpc}', { rpc: world.program.newest.rpc }) };
  const isOld = endedAt <= Math.max(now - STAYS, load?.since ?? 0) && txn?.endedAt !== null;
  if (load !== null && (isOld || operation === undefined))
    return {
      ...NO_WORK,
      doing: t('runs a load: {kind}, {rate} a second', {
        kind: loadName(load.load),
        rate: load.load.rate,
      }),
    };
  if (operation === undefined || (isOld && operation !== ended.at(-1))) return null;
  if (txn !== undefined && belongsTo(world, operation, txn)) return txnWork(world, operation, txn);
  const isStarting =
    operation.request.type === 'move' && operation.to === null && endedAt === Infinity;
  return isStarting ? txnWork(world, operation, null) : requestWork(world, operation);
}

function belongsTo(
  world: World,
  { request, endedAt, outcome }: Operation,
  txn: Transaction,
): boolean {
  if (request.type === 'move') return moveOf(world, txn) === request;
  if (isRaw(request) || request.type === 'gc' || (request.type === 'read' && request.at !== null))
    return false;
  if (request.type === 'begin' && outcome?.status !== 'ok') return false;
  return txn.endedAt === null || (endedAt !== null && endedAt <= txn.endedAt);
}

const stepOf = (words: string, state: Step['state'], shortWords = words): Step => ({
  words: capital(words),
  shortWords: capital(shortWords),
  state,
});

function requestWork(world: World, operation: Operation): Work {
  const { request, client, endedAt } = operation;
  const space = isRaw(request) ? 'raw' : 'txn';
  const keys = keysNamed(request).map((key) => ({ space, key }) as const);
  const work = {
    ...NO_WORK,
    doing: requestDoing(operation),
    keys,
    steps: [requestStep(operation)],
  };
  if (endedAt !== null) return work;
  const lock = isRaw(request) ? undefined : lockWaits(world).find((wait) => wait.client === client);
  if (lock !== undefined) {
    const steps = [
      stepOf(t('waits for {holder}', { holder: lock.holder.name }), 'blocked', t('waiting')),
    ];
    return {
      ...work,
      steps,
      waits: [{ kind: 'waits', words: t('waits'), step: 0, ...lock.place }],
    };
  }
  const node = silentNode(world, operation);
  if (node === null) return work;
  const steps = work.steps.map((step): Step => ({ ...step, state: 'blocked' }));
  return { ...work, steps, waits: [{ kind: 'no-answer', words: t('no answer'), step: 0, node }] };
}

function requestDoing({ request, endedAt, outcome }: Operation): string {
  const isOpen = endedAt === null;
  if (isOpen || outcome?.status === 'ok') {
    if (request.type === 'put') {
      const [key, value] = [brief(request.key), brief(request.value)];
      return isOpen
        ? t('writes {key} = {value}', { key, value })
        : t('wrote {key} = {value}', { key, value });
    }
    if (request.type === 'get' || request.type === 'batch-get' || request.type === 'read') {
      const keys = fewKeys(keysNamed(request));
      return isOpen ? t('reads {keys}', { keys }) : t('has read {keys}', { keys });
    }
  }
  return t('asked to {operation}', { operation: requestWords(request) });
}

function requestStep(operation: Operation): Step {
  const status = operationStatus(operation);
  switch (status.kind) {
    case 'asking-pd':
      return stepOf(t('waiting for PD'), 'running', t('waiting'));
    case 'waiting':
      return stepOf(
        t('waiting for {node}', { node: nodeName(status.store) }),
        'running',
        t('waiting'),
      );
    case 'retrying':
      return stepOf(
        backOffShort(status.backoff.kind, status.backoff.error),
        'blocked',
        t('waiting'),
      );
    case 'abandoned':
    case 'unknown':
      return stepOf(t('outcome unknown'), 'blocked', t('unknown'));
    case 'failed':
      return stepOf(failureNote(status.outcome), 'failed', t('failed'));
    case 'ok': {
      const { result } = status.outcome;
      const words = clippedToLetters(answerWords(status.outcome), LONGEST_ANSWER);
      if (result.type === 'cas' && !result.succeeded) return stepOf(words, 'failed', t('no swap'));
      if (isWrite(operation.request)) return stepOf(words, 'committed', t('done'));
      // The answer of a read begins with a key or a value, which keeps its case.
      return { words, shortWords: clippedToLetters(words, 10), state: 'done' };
    }
  }
}

const FAILURES: Readonly<Record<string, () => string>> = {
  WriteConflict: () => t('write conflict'),
  Deadlock: () => t('deadlock'),
  TxnLockNotFound: () => t('its lock is gone'),
  PessimisticLockNotFound: () => t('its lock is gone'),
  'gave-up': () => t('gave up'),
  'lock-not-free': () => t('it is locked'),
  'lock-wait-timeout': () => t('timed out'),
  'not-enough-money': () => t('not enough money'),
  'no-account': () => t('no such account'),
};

const failureNote = ({ why }: Extract<ClientOutcome, { status: 'failed' }>): string =>
  FAILURES[why.type === 'txn-refused' ? why.error.kind : why.type]?.() ?? t('failed');

/** How the first unfinished stage is doing. */
interface Progress {
  readonly state: Step['state'];
  readonly note?: string;
  readonly silent?: NodeId | null;
}

function txnWork(world: World, operation: Operation, txn: Transaction | null): Work {
  const { request, outcome, client } = operation;
  const planned = txnStages(
    world,
    txn,
    request.type === 'move' || outcome?.status !== 'ok' ? request : null,
  );
  const isWithdrawn = request.type === 'rollback' && outcome?.status !== 'failed';
  const stages = isWithdrawn ? withRollback(planned, outcome !== null) : planned;
  const steps = stages.map(({ words, shortWords, state }): Step => ({ words, shortWords, state }));
  const step = stages.findIndex(({ state }) => state === 'to-do');
  const stage = stages[step];
  const locks = lockWaits(world);
  const waits: Wait[] = [];
  if (stage !== undefined) {
    const lock = locks.find((wait) => wait.client === client);
    const { state, note, silent }: Progress = lock
      ? { state: 'blocked', note: t('waits for {holder}', { holder: lock.holder.name }) }
      : progressOf(world, operation, txn, stage);
    const noted = (text: string): string => t('{step}: {note}', { step: stage.words, note: text });
    steps[step] = stepOf(note === undefined ? stage.words : noted(note), state, stage.shortWords);
    if (lock) waits.push({ kind: 'waits', words: t('waits'), step, ...lock.place });
    if (silent) waits.push({ kind: 'no-answer', words: noted(t('no answer')), step, node: silent });
  }
  for (const { holder, key, place } of locks) {
    const locking = stages.findIndex((each) => each.locks && each.keys.includes(key));
    if (holder === txn && locking >= 0 && !waits.some(({ lock }) => lock?.key === key))
      waits.push({ kind: 'holds', words: t('holds (context: a lock)'), step: locking, ...place });
  }
  const keys = [...new Set(planned.flatMap((each) => each.keys))].map(
    (key) => ({ space: 'txn', key }) as const,
  );
  const doing = request.type === 'move' ? moveDoing(request, operation, txn) : txnDoing(txn);
  return { doing, startTs: txn?.startTs ?? null, steps, waits, keys };
}

const withRollback = (stages: readonly Stage[], isDone: boolean): Stage[] => [
  ...stages.filter(({ state }) => state !== 'to-do').slice(1 - MOST_STEPS),
  { ...stepOf(t('roll back'), isDone ? 'done' : 'to-do'), keys: [], locks: false },
];

function progressOf(
  world: World,
  operation: Operation,
  txn: Transaction | null,
  stage: Stage,
): Progress {
  const { outcome, client, endedAt } = operation;
  const isCommitted = txn !== null && txn.committedAt !== null;
  const isUndone = txn !== null && keysEnded(txn, 'rolled-back').length > 0;
  if (outcome?.status === 'failed') return { state: 'failed', note: failureNote(outcome) };
  if (txn?.phase === 'failed' || txn?.phase === 'rolled-back')
    return { state: 'failed', note: t('starts over') };
  if (isUndone) return { state: 'failed', note: t('rolled back') };
  const hasDied =
    !isAlive(world, client) || (world.nodes[client]?.bootedAt ?? 0) > operation.startedAt;
  if (hasDied || outcome?.status === 'undetermined') {
    const note = isCommitted ? t('still locked') : hasDied ? t('interrupted') : t('unknown');
    return { state: 'blocked', note };
  }
  if (endedAt !== null && !isCommitted) return { state: 'to-do' };
  if (world.nodes[client]?.status === 'paused') return { state: 'blocked' };
  const silent =
    endedAt !== null && txn !== null ? silentAfterCommit(world, txn) : silentNode(world, operation);
  // The other keys are not committed until the client has heard about the primary.
  if (isCommitted && endedAt === null && silent === null) return { state: 'to-do' };
  const keys = isCommitted ? lockedKeys(txn) : stage.keys;
  return silent !== null || lacksLeader(world, keys)
    ? { state: 'blocked', note: t('waiting'), silent }
    : { state: 'running' };
}

function moveDoing(move: MoveRequest, { endedAt }: Operation, txn: Transaction | null): string {
  const [amount, from, to] = [move.amount, brief(move.from), brief(move.to)];
  if (txn !== null && txn.committedAt !== null && !isTorn(txn))
    return t('moved {amount} from {from} to {to}', { amount, from, to });
  return endedAt === null
    ? t('moves {amount} from {from} to {to}', { amount, from, to })
    : t('tried to move {amount} from {from} to {to}', { amount, from, to });
}

function txnDoing(transaction: Transaction | null): string {
  const { name: txn = '', phase, endedAt = null, committedAt = null } = transaction ?? {};
  if (phase === 'committed' || committedAt !== null)
    return t('committed transaction {txn}', { txn });
  if (phase === 'rolled-back') return t('rolled back transaction {txn}', { txn });
  if (phase === 'abandoned') return t('abandoned transaction {txn}', { txn });
  return endedAt === null
    ? t('runs transaction {txn}', { txn })
    : t('tried to commit transaction {txn}', { txn });
}
