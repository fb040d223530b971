// A client's card during a transaction: how its current stage is doing, and which lines lead away from its chips.

import { t } from '../../../language/translate.ts';
import type { ClientOutcome, MoveRequest } from '../../../tikv/client/request.ts';
import { isPdNode, type NodeId } from '../../../tikv/ids.ts';
import { isAlive } from '../../topics/cluster/questions.ts';
import type { Operation } from '../../state/clients.ts';
import { capital, listed } from '../../state/format.ts';
import type { Transaction } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import {
  isTorn,
  keysEnded,
  lockedKeys,
  valuesRead,
} from '../../topics/transactions/transaction.ts';
import {
  lacksLeader,
  lockWaits,
  placeOfLock,
  silentAfterCommit,
  silentNode,
} from './client-waits.ts';
import { brief } from './entry-label.ts';
import type { ClientCard, Step, Wait } from './parts.ts';
import { MOST_STEPS, txnStages, type Stage } from './txn-stages.ts';

export type Work = Omit<ClientCard, 'node' | 'status'>;

export const stepOf = (words: string, state: Step['state'], shortWords = words): Step => ({
  words: capital(words),
  shortWords: capital(shortWords),
  state,
});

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

/** How the first unfinished stage is doing. */
interface Progress {
  readonly state: Step['state'];
  readonly note?: string;
}

export function txnWork(world: World, operation: Operation, txn: Transaction | null): Work {
  const { request, outcome, client } = operation;
  const planned = txnStages(
    world,
    txn,
    request.type === 'move' || outcome?.status !== 'ok' ? request : null,
  );
  const isWithdrawn = request.type === 'rollback' && outcome?.status !== 'failed';
  const stages = isWithdrawn ? withRollback(planned, txn, outcome !== null) : planned;
  const steps = stages.map((each, i) => (txn && outcomeOf(world, txn, each, i)) ?? plainStep(each));
  const step = stages.findIndex(({ state }) => state === 'to-do');
  const stage = stages[step];
  const locks = lockWaits(world);
  const waits: Wait[] = [];
  if (stage !== undefined) {
    const lock = locks.find((wait) => wait.client === client);
    const { state, note }: Progress = lock
      ? { state: 'blocked', note: t('waits for {holder}', { holder: lock.holder.name }) }
      : progressOf(world, operation, txn, stage);
    steps[step] = stepOf(noted(stage.words, note), state, stage.shortWords);
    if (lock) waits.push({ kind: 'waits', words: t('waits'), step, ...lock.place });
    // The wait that would have closed a circle stays in sight until its client goes on.
    const circle = outcome?.status === 'failed' ? txn?.deadlock : null;
    const refused = circle && placeOfLock(world, circle.key, circle.lockTs);
    if (refused) waits.push({ kind: 'waits', words: t('deadlock'), step, ...refused });
  }
  const silent = waits.length === 0 ? silentIn(world, operation, txn) : null;
  if (silent !== null && stages.length > 0) {
    // A store can finish a stage although its answer never arrives.
    const isEarlier = stage !== undefined && !stage.locks && awaitsEarlierStage(operation, txn);
    const at = Math.max(0, stage === undefined ? stages.length - 1 : step - Number(isEarlier));
    const words = isPdNode(silent)
      ? t('no answer')
      : noted(stages[at]?.words ?? '', t('no answer'));
    waits.push({ kind: 'no-answer', words, step: at, node: silent });
  }
  for (const { holder, key, place } of locks) {
    const locking = stages.findIndex((each) => each.locks && each.keys.includes(key));
    if (holder === txn && locking >= 0 && !waits.some(({ lock }) => lock?.key === key))
      waits.push({ kind: 'holds', words: t('holds (context: a lock)'), step: locking, ...place });
  }
  if (txn !== null && waits.length === 0 && !isAlive(world, client))
    waits.push(...leftLocks(world, txn, step));
  const keys = [...new Set(planned.flatMap((each) => each.keys))].map(
    (key) => ({ space: 'txn', key }) as const,
  );
  const isFinishing =
    txn?.phase === 'committed' && steps[step]?.state === 'running' && silent === null;
  const usual = request.type === 'move' ? moveDoing(request, operation, txn) : txnDoing(txn);
  const known = isFinishing ? t('was told “committed”') : usual;
  const doing =
    txn?.phase === 'undetermined'
      ? t('does not know if {txn} committed', { txn: txn.name })
      : known;
  return { doing, startTs: txn?.startTs ?? null, steps, waits, keys };
}

/** More lines than two would hide the locks that they lead to. */
const leftLocks = (world: World, txn: Transaction, step: number): Wait[] =>
  lockedKeys(txn)
    .slice(0, 2)
    .flatMap((key): Wait | [] => {
      const place = placeOfLock(world, key, txn.startTs);
      const words = t('left a lock');
      return place === null ? [] : { kind: 'left', words, step, ...place };
    });

const plainStep = ({ words, shortWords, state }: Stage): Step => ({ words, shortWords, state });

/** A finished stage says what it has read, or which other client has finished it. */
function outcomeOf(world: World, txn: Transaction, stage: Stage, index: number): Step | null {
  const { state, keys, words, locks } = stage;
  if (state === 'committed' && !keys.includes(txn.primary ?? '')) {
    const met = txn.met.find(({ key, status }) => status === 'committed' && keys.includes(key));
    const client = met?.client ?? txn.client;
    if (client === txn.client) return null;
    return stepOf(
      t('{step}: {client} helped', { step: words, client }),
      state,
      t('by {client}', { client }),
    );
  }
  // More than two values would not fit on a chip.
  if (index > 0 || state !== 'done' || locks || keys.length > 2) return null;
  const got = [...valuesRead(world, txn)].map(
    ([key, value]) => [brief(key), brief(value)] as const,
  );
  if (got.length === 0 || got.length !== keys.length) return null;
  const read = (values: readonly string[]): string =>
    t('read {values}', { values: listed(values) });
  return stepOf(read(got.map((pair) => pair.join(' = '))), state, read(got.map(([, it]) => it)));
}

const noted = (step: string, note?: string): string =>
  note === undefined ? step : t('{step}: {note}', { step, note });

/** A deadlock stays in sight, because it is the reason for the rollback. */
function withRollback(stages: readonly Stage[], txn: Transaction | null, isDone: boolean): Stage[] {
  const last = [stepOf(t('roll back'), isDone ? 'done' : 'to-do')];
  if (txn?.deadlock)
    last.unshift(
      stepOf(t('deadlock at {key}', { key: brief(txn.deadlock.key) }), 'failed', t('deadlock')),
    );
  const done = stages.filter(({ state }) => state !== 'to-do');
  return [...done, ...last.map((step) => ({ ...step, keys: [], locks: false }))].slice(-MOST_STEPS);
}

/** The client sends no commit until it has heard about every prewrite, and then about the primary. */
const awaitsEarlierStage = ({ endedAt }: Operation, txn: Transaction | null): boolean =>
  endedAt === null &&
  txn !== null &&
  (txn.committedAt !== null ||
    (txn.path !== '1pc' &&
      txn.phase === 'prewriting' &&
      txn.calls.some((call) => !call.hasSucceeded)));

const hasDiedSince = (world: World, { client, startedAt }: Operation): boolean =>
  !isAlive(world, client) || (world.nodes[client]?.bootedAt ?? 0) > startedAt;

function silentIn(world: World, operation: Operation, txn: Transaction | null): NodeId | null {
  if (operation.endedAt === null) return silentNode(world, operation);
  const isFinishing = txn?.phase === 'committed' && !hasDiedSince(world, operation);
  return isFinishing ? silentAfterCommit(world, txn) : null;
}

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
  const hasDied = hasDiedSince(world, operation);
  if (hasDied || outcome?.status === 'undetermined') {
    const note = isCommitted ? t('still locked') : hasDied ? t('interrupted') : t('unknown');
    return { state: 'blocked', note };
  }
  if (endedAt !== null && !isCommitted) return { state: 'to-do' };
  if (world.nodes[client]?.status === 'paused') return { state: 'blocked' };
  if (!stage.locks && awaitsEarlierStage(operation, txn)) return { state: 'to-do' };
  const keys = isCommitted ? lockedKeys(txn) : stage.keys;
  const isStuck = silentIn(world, operation, txn) !== null || lacksLeader(world, keys);
  if (isStuck) return { state: 'running', note: t('waiting') };
  return { state: 'running', ...(endedAt !== null && { note: t('in the background') }) };
}

function moveDoing(move: MoveRequest, { endedAt }: Operation, txn: Transaction | null): string {
  const amount = move.amount;
  const from = brief(move.from);
  const to = brief(move.to);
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
