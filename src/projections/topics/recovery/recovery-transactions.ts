// Forecasts what an unsafe recovery would do to transactions. Each key reverts to its surviving lock or record. A client
// that later hits such a lock checks the primary, unless it already knows the outcome, and a client whose prewrite was
// acknowledged does not repeat it. That is how a transaction can be torn (only partly applied).

import type { Bytes } from '../../../base/bytes.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import type { EntryContent } from '../../../tikv/raftstore/event.ts';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import { regionHolds } from '../../../tikv/raftstore/region.ts';
import type { TrackedTxn, TxnCall, TxnPhase } from '../../state/mvcc.ts';
import { lacks, type AppliedEntry } from '../../state/recovery.ts';
import type { World } from '../../state/world.ts';
import type { RecoveredRange } from './recovery-survivors.ts';

/** A transaction damaged by an unsafe recovery. Each key that it writes is in `kept`, `lost` or `undecided`. */
export interface TxnForecast {
  readonly name: string;
  readonly client: NodeId;
  readonly startTs: number;
  /** `open` means that the commit has not begun. `unconfirmed` means that the client died or was never told that it committed. */
  readonly standing: 'open' | 'committing' | 'confirmed' | 'unconfirmed';
  /** The keys that will get the transaction's value, whatever happens next. */
  readonly kept: readonly Bytes[];
  /** The keys whose writes from this transaction will definitely be lost. */
  readonly lost: readonly Bytes[];
  /**
   * Keys whose write survives only if the transaction commits, or if a client that knows it committed resolves the lock
   * first.
   */
  readonly undecided: readonly Bytes[];
  /** Keys on which the transaction loses a pessimistic or prewrite lock. */
  readonly lostLocks: readonly Bytes[];
}

/** A key's state within one transaction, ordered from least to most final. */
const STAGES = ['none', 'pessimistic', 'prewritten', 'rolled-back', 'committed'] as const;
type KeyStage = (typeof STAGES)[number];

type TxnContent = Extract<EntryContent, { type: 'txn' }>;

const STAGE_AFTER: Readonly<Record<TxnContent['does'], KeyStage>> = {
  lock: 'pessimistic',
  prewrite: 'prewritten',
  push: 'prewritten',
  rollback: 'rolled-back',
  commit: 'committed',
  unlock: 'none',
  collect: 'none',
};

const rank = (stage: KeyStage): number => STAGES.indexOf(stage);

interface KeyState {
  readonly key: Bytes;
  /** The key's state before the recovery, as applied by any replica. */
  readonly before: KeyStage;
  /** The key's state on the surviving replicas after the recovery. */
  readonly after: KeyStage;
  /** True if the survivors never received the key's lock. False if they received it and their log later releases it. */
  readonly lacksLock: boolean;
  /** True if GC has removed the key's commit record, so the key no longer shows that the transaction committed. */
  readonly isCollected: boolean;
}

export function forecastTransactions(
  world: World,
  ranges: readonly RecoveredRange[],
): TxnForecast[] {
  if (ranges.length === 0) return [];
  return world.transactions.list.flatMap((txn) => {
    const keys = new Set([
      ...txn.buffer.map(([key]) => key),
      ...txn.asked.flatMap((lockRequest) => lockRequest.keys),
    ]);
    const states = [...keys].toSorted().map((key) => stateOf(world, txn, key, ranges));
    const isTouched = states.some(({ before, after }) => before !== after);
    return (isTouched ? harmTo(world, txn, states) : null) ?? [];
  });
}

function stateOf(
  world: World,
  txn: TrackedTxn,
  key: Bytes,
  ranges: readonly RecoveredRange[],
): KeyState {
  const bound = boundOf('txn', key);
  const range = ranges.find(({ region }) => regionHolds(region, bound));
  const onKey = world.recovery.applied.filter(
    ({ content }) => content.type === 'txn' && content.keys.includes(key),
  );
  const surviving = onKey.filter((entry) => range === undefined || !lacks(range.log, entry));
  const trackedKey = txn.keys.find((each) => each.key === key);
  const stageAfter = (contents: readonly EntryContent[], first: KeyStage): KeyStage =>
    withOverlappedRollbacks(contents, txn, key).reduce((stage, content): KeyStage => {
      if (content.type !== 'txn' || !content.keys.includes(key)) return stage;
      if (content.does === 'unlock') return stage === 'pessimistic' ? 'none' : stage;
      const next = STAGE_AFTER[content.does];
      return content.startTs === txn.startTs && rank(next) > rank(stage) ? next : stage;
    }, first);
  const initial = initialStage(world, txn, key);
  const contents = (some: readonly AppliedEntry[]) => some.map(({ content }) => content);
  const before = stageAfter(contents(onKey), initial);
  const initialOnSurvivor = range?.log === null ? 'none' : initial;
  const beforePending = stageAfter(contents(surviving), initialOnSurvivor);
  const after = stageAfter([...contents(surviving), ...(range?.pending ?? [])], initialOnSurvivor);
  // If the client has not heard about a rollback, it still believes that it holds the prewrite lock.
  const isRollbackUnknown =
    txn.endedAt === null &&
    before === 'rolled-back' &&
    answerTo(world, txn, 'prewrite', key) !== 'none';
  const believedStage = isRollbackUnknown ? 'prewritten' : before;
  const wasLocked = believedStage === 'pessimistic' || believedStage === 'prewritten';
  return {
    key,
    before,
    after,
    lacksLock: wasLocked && Math.max(rank(beforePending), rank(after)) < rank(believedStage),
    isCollected: surviving.some(({ at }) => at === trackedKey?.collectedAt),
  };
}

/**
 * Relabels overlapped rollbacks. When a rollback's start_ts equals another transaction's commit_ts, TiKV rewrites that
 * commit record with a rollback flag, so the log entry looks like a second commit.
 */
function withOverlappedRollbacks(
  contents: readonly EntryContent[],
  { startTs }: TrackedTxn,
  key: Bytes,
): EntryContent[] {
  const isOverlapping = (content: EntryContent): content is TxnContent =>
    content.type === 'txn' && content.commitTs === startTs && content.keys.includes(key);
  const commit = contents.findIndex(isOverlapping);
  return contents.map((content, i) =>
    i > commit && isOverlapping(content) ? { ...content, does: 'rollback', startTs } : content,
  );
}

/** Infers the key's state in this transaction just before the oldest applied entry that Loom still tracks. */
function initialStage({ recovery }: World, txn: TrackedTxn, key: Bytes): KeyStage {
  const since = recovery.applied[0]?.at ?? Infinity;
  const trackedKey = txn.keys.find((each) => each.key === key);
  if (trackedKey === undefined) return 'none';
  const { lockedAt, endedAt, end } = trackedKey;
  if (endedAt !== null && endedAt < since) return end === 'unlocked' ? 'none' : (end ?? 'none');
  if (lockedAt === null || lockedAt >= since) return 'none';
  const prewrittenAt = txn.calls.length === 0 ? Infinity : (txn.asked.at(-1)?.at ?? Infinity);
  return txn.pessimistic && prewrittenAt >= since ? 'pessimistic' : 'prewritten';
}

/** Returns what a client would conclude on finding one of the surviving locks after it has expired. */
function resolutionOf(
  txn: TrackedTxn,
  states: readonly KeyState[],
): 'commit' | 'rollback' | 'either' {
  const primary = states.find(({ key }) => key === txn.primary);
  if (primary === undefined || primary.isCollected) return 'rollback';
  if (primary.after !== 'prewritten') return primary.after === 'committed' ? 'commit' : 'rollback';
  // `asked` lists the transaction's lock requests. The last one is its prewrite.
  const prewritten = txn.asked.at(-1)?.keys ?? [];
  const all = states.filter(({ key }) => prewritten.includes(key));
  const isOrdinary = ({ key, before }: KeyState): boolean =>
    rank(before) < rank('prewritten')
      ? txn.path === '2pc'
      : txn.keys.find((each) => each.key === key)?.minCommitTs === undefined;
  if (all.some((state) => state.after === 'prewritten' && isOrdinary(state))) return 'rollback';
  const isRecorded = ({ after, isCollected }: KeyState) => after === 'committed' && !isCollected;
  if (all.every((state) => state.after === 'prewritten' || isRecorded(state))) return 'commit';
  return all.some(isRecorded) ? 'either' : 'rollback';
}

/** Returns whether the client's latest `does` request for this key has a success response, either received or in flight. */
function answerTo(
  world: World,
  { client, calls }: TrackedTxn,
  does: TxnCall['does'],
  key: Bytes,
): 'heard' | 'coming' | 'none' {
  const sent = calls.find((each) => each.does === does && each.keys.includes(key));
  if (sent === undefined) return 'none';
  if (sent.hasSucceeded) return 'heard';
  const isComing = [...world.flights, ...(world.nodes[client]?.waiting ?? [])].some(
    ({ to, lostAt, message }) =>
      to === client &&
      lostAt === null &&
      message.type === 'txn-response' &&
      message.id === sent.call &&
      message.result.ok &&
      message.result.response.type === does,
  );
  return isComing ? 'coming' : 'none';
}

/** Checks whether a prewrite or commit request of this transaction is still in flight to a running store. */
const isUnderWay = ({ flights, nodes }: World, { startTs }: TrackedTxn): boolean =>
  [...flights, ...Object.values(nodes).flatMap(({ waiting }) => waiting)].some(
    ({ doomed, message }) =>
      doomed === null &&
      message.type === 'txn-request' &&
      (message.request.type === 'prewrite' || message.request.type === 'commit') &&
      message.request.startTs === startTs,
  );

const STATUSES: Readonly<Record<TxnPhase, TxnForecast['standing']>> = {
  open: 'open',
  prewriting: 'committing',
  committing: 'committing',
  committed: 'confirmed',
  'rolled-back': 'unconfirmed',
  failed: 'unconfirmed',
  undetermined: 'unconfirmed',
  abandoned: 'unconfirmed',
};

type WriteOutcome = 'kept' | 'lost' | 'undecided';

/** Forecasts the damage to a transaction. Returns null if it can still end normally and keeps every lock that it needs. */
function harmTo(world: World, txn: TrackedTxn, states: readonly KeyState[]): TxnForecast | null {
  const { name, client, startTs, phase } = txn;
  const status = STATUSES[phase];
  const outcomeOf = outcomesIn(world, txn, states);
  const written = states.filter(({ key }) => txn.buffer.some(([each]) => each === key));
  const keysWith = (outcome: WriteOutcome) =>
    written.filter((state) => outcomeOf(state) === outcome).map(({ key }) => key);
  const kept = keysWith('kept');
  const lost = keysWith('lost');
  const undecided = keysWith('undecided');
  if (written.length > 0 && kept.length === written.length) return null;
  const withoutLock = states.filter(({ lacksLock }) => lacksLock);
  // Ignore a lost lock whose prewrite is still unacknowledged, because the committing client will resend it.
  const isReliedOn = ({ key, before }: KeyState): boolean =>
    status !== 'committing' ||
    before === 'pessimistic' ||
    answerTo(world, txn, 'prewrite', key) !== 'none';
  const lostLocks = withoutLock.filter(isReliedOn).map(({ key }) => key);
  const isRolledBack = states.some(
    ({ before, after }) => (txn.endedAt === null ? after : before) === 'rolled-back',
  );
  const isOver = isRolledBack || phase === 'failed' || phase === 'rolled-back';
  const wasCommitted = txn.committedAt !== null && !isOver;
  const mayTear = kept.length > 0 || (lost.length > 0 && undecided.length > 0);
  // Losing a rollback is harmful too, because a reader that has cached it would roll back the client's later locks.
  const losesRollback =
    txn.endedAt === null && states.some(({ before }) => before === 'rolled-back');
  const isHarmed = mayTear || wasCommitted || ((lostLocks.length > 0 || losesRollback) && !isOver);
  if (!isHarmed || (written.length === 0 && txn.endedAt !== null)) return null;
  return { name, client, startTs, standing: status, kept, lost, undecided, lostLocks };
}

/** Returns a function that predicts whether the transaction's write to a key will survive. */
function outcomesIn(
  world: World,
  txn: TrackedTxn,
  states: readonly KeyState[],
): (state: KeyState) => WriteOutcome {
  const resolution = resolutionOf(txn, states);
  const node = world.nodes[txn.client];
  const isAlive =
    (node?.status === 'up' || node?.status === 'paused') && node.bootedAt <= txn.begunAt;
  const isOpen = txn.endedAt === null;
  const isInProgress = isOpen || isUnderWay(world, txn);
  const hasAck = (does: TxnCall['does'], key: Bytes) => answerTo(world, txn, does, key) === 'heard';
  const primary = states.find(({ key }) => key === txn.primary);
  const isPrimaryGone =
    primary !== undefined &&
    (primary.after === 'rolled-back' ||
      (primary.after === 'none' && hasAck('prewrite', primary.key)));
  // A two-phase commit fails once its primary lock is gone, unless an earlier commit attempt has already succeeded.
  const isDoomed =
    txn.path === '2pc' && isPrimaryGone && answerTo(world, txn, 'commit', primary.key) === 'none';
  // The transaction cannot commit if a key that it still has to prewrite has a rollback record.
  const isBarred = states.some(
    ({ key, after }) =>
      after === 'rolled-back' &&
      txn.buffer.some(([written]) => written === key) &&
      answerTo(world, txn, 'prewrite', key) === 'none',
  );
  const mayContinue = isInProgress && !isDoomed && !isBarred;
  // Another client may already know the outcome, from a store or from having `checked` an async commit's secondaries.
  const isKnownCommitted = txn.isSeenCommitted || (txn.checked ?? 'missing') !== 'missing';
  const mayStillCommit = (key: Bytes): boolean =>
    txn.phase === 'committed' && isAlive && !hasAck('commit', key);
  // Committing the primary, or any key of an async commit, would also decide the transaction's other locks.
  const mayBeDecided = states.some(
    ({ key, after }) =>
      after === 'prewritten' && (key === txn.primary || txn.path !== '2pc') && mayStillCommit(key),
  );
  const mayBeCommitted = (key: Bytes): boolean =>
    mayContinue || isKnownCommitted || mayBeDecided || mayStillCommit(key);
  const mayBeRolledBack =
    txn.phase === 'failed' || states.some(({ before }) => before === 'rolled-back');
  return ({ key, after }) => {
    if (after === 'committed') return 'kept';
    if (after === 'rolled-back') return 'lost';
    if (after !== 'prewritten')
      return mayContinue && !hasAck('prewrite', key) ? 'undecided' : 'lost';
    if (resolution === 'commit') return mayBeRolledBack ? 'undecided' : 'kept';
    return resolution === 'rollback' && !mayBeCommitted(key) ? 'lost' : 'undecided';
  };
}
