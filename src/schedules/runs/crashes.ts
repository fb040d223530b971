// Plays a schedule up to one transaction's commit, kills a node in the middle of it, and reads what is left.
// (schedules.md#every-crash)

import { assert, must } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';
import { settleInTurn } from '../../lab/core/settle.ts';
import { lockExpiry } from '../../projections/pictures/steps/key-stacks.ts';
import type { ReadPair } from '../../projections/state/txn-log.ts';
import { cancelsOut } from '../../projections/topics/attempts/accesses.ts';
import type { TxnAttempt } from '../../projections/topics/attempts/attempt.ts';
import { txnHistoryOf } from '../../projections/topics/attempts/attempts.ts';
import { commitTsOf } from '../../projections/topics/attempts/units.ts';
import { clientStatus } from '../../projections/topics/clients/client-status.ts';
import { pdLeader } from '../../projections/topics/cluster/pd-group.ts';
import { operation } from '../../projections/topics/cluster/selectors.ts';
import { leaderOfKey, versionsOfKey } from '../../projections/topics/transactions/key-lookup.ts';
import type { CommitStep } from '../../tikv/client/commit-step.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';
import {
  isChange,
  isEnding,
  keysOf,
  nameOfTxn,
  txnsOf,
  type Schedule,
} from '../notation/schedule.ts';
import { brokenChecks } from './outcome.ts';
import { clientOfTxn, type FastPath, type RunPlan } from './prepared-cluster.ts';
import { SchedulePlayer } from './schedule-player.ts';

export type CrashPoint =
  | { readonly type: 'commit'; readonly step: CommitStep; readonly path?: FastPath }
  /** With transactions off, a crash just before the step at `index`, when `done` of the `writes` have completed. */
  | {
      readonly type: 'gap';
      readonly index: number;
      readonly done: number;
      readonly writes: number;
    };

export type CrashVictim =
  | { readonly type: 'client' | 'pd' }
  | { readonly type: 'leader'; readonly key: Bytes };

export interface ScheduleCrash {
  readonly txn: number;
  readonly point: CrashPoint;
  readonly victim: CrashVictim;
}

export interface CrashResult {
  /** How many of the transaction's writes survived. */
  readonly left: 'all' | 'nothing' | 'half';
  /** The result of the commit, as its client saw it. */
  readonly answer: 'committed' | 'failed' | 'unknown';
  readonly killed: NodeId;
  /** The value of each key, as read by a new transaction after the crash. */
  readonly read: readonly ReadPair[];
  /** The keys that the crashed transaction still has locked, because the later read did not need to remove those locks. */
  readonly stillLocked: readonly Bytes[];
  /** The ids of the safety checks that failed. */
  readonly broken: readonly string[];
}

/** The name of the transaction that reads every key after the crash. */
export const READER = 'R';
/** How long a killed store or PD stays down: enough for an election. PD has one member, so commits wait for its restart. */
const DOWN_FOR: Micros = 3_000_000;
const EXPIRY_MARGIN: Micros = 100_000;

export const victimsOf = (schedule: Schedule): CrashVictim[] => [
  { type: 'client' },
  ...keysOf(schedule).map((key) => ({ type: 'leader', key }) as const),
  { type: 'pd' },
];

const endingOf = ({ steps }: Schedule, txn: number): number =>
  steps.findIndex((step) => step.txn === txn && isEnding(step));

/** Plays until the step at `index` is next. Returns false if that step is skipped because its transaction has failed. */
async function playUpTo(player: SchedulePlayer, index: number): Promise<boolean> {
  while (player.next !== index && player.results[index] === undefined)
    assert(await player.playNext(), 'every step gets its turn');
  return player.next === index;
}

const attemptsOf = ({ lab }: SchedulePlayer, txn: number): TxnAttempt[] =>
  txnHistoryOf(lab.world).attempts.filter(({ name }) => name === nameOfTxn(txn));

/** Returns the attempt and key for each of this transaction's writes that would create a new version. */
const writesOf = (player: SchedulePlayer, txn: number): (readonly [TxnAttempt, Bytes])[] =>
  attemptsOf(player, txn).flatMap((attempt) =>
    attempt.writes.flatMap(([key]) => (cancelsOut(attempt, key) ? [] : [[attempt, key] as const])),
  );

/** Runs the commit in step-by-step mode, yielding each step at which it pauses. */
async function* pausedSteps(player: SchedulePlayer, txn: number): AsyncGenerator<CommitStep> {
  const { lab, plan } = player;
  const client = clientOfTxn(plan.schedule, txn);
  await player.playNext({ stepwise: true });
  for (;;) {
    const status = clientStatus(lab.world, client);
    if (status.type !== 'held') return;
    yield status.step;
    await player.give({ type: 'continue-commit', client, toEnd: false });
    await settleInTurn(lab);
  }
}

/** Finds the possible crash points by playing the run without a crash. There are none unless the transaction commits a write. */
export async function findCrashPoints(job: {
  readonly plan: RunPlan;
  readonly txn: number;
}): Promise<CrashPoint[]> {
  const { plan, txn } = job;
  const { steps } = plan.schedule;
  const player = await SchedulePlayer.start(plan);
  const ending = endingOf(plan.schedule, txn);
  const isReached = await playUpTo(player, ending);
  if (!isReached || steps[ending]?.does !== 'commit' || writesOf(player, txn).length === 0)
    return [];
  if (plan.mode === 'none') {
    const writes = steps.flatMap((step, index) =>
      step.txn === txn && isChange(step) && !player.results[index]?.skipped ? index : [],
    );
    const count = writes.length;
    return [...writes, ending].map((index, done) => ({ type: 'gap', index, done, writes: count }));
  }
  const points: CrashPoint[] = [];
  for await (const step of pausedSteps(player, txn))
    points.push({ type: 'commit', step, ...(plan.path && { path: plan.path }) });
  return points;
}

/** Plays the schedule with a crash. It stops after the affected transaction, so that later writes cannot hide the result. */
export async function playCrash(
  plan: RunPlan,
  { txn, point, victim }: ScheduleCrash,
): Promise<{ readonly player: SchedulePlayer; readonly result: CrashResult }> {
  const player = await SchedulePlayer.start(plan);
  const { lab } = player;
  const { world } = lab;
  const client = clientOfTxn(plan.schedule, txn);
  const endingIndex = endingOf(plan.schedule, txn);
  await playUpTo(player, point.type === 'gap' ? point.index : endingIndex);
  if (point.type === 'commit')
    for await (const step of pausedSteps(player, txn)) if (step === point.step) break;
  const leader = victim.type === 'leader' ? leaderOfKey(world, victim.key) : pdLeader(world);
  const killed = victim.type === 'client' ? client : must(leader, 'a node to kill');
  await player.give({ type: 'kill', node: killed });
  if (killed === client) await waitForLockExpiry(player);
  else if (point.type === 'gap') await player.playNext({ within: DOWN_FOR });
  else {
    await player.give({ type: 'continue-commit', client, toEnd: true });
    await settleInTurn(lab, DOWN_FOR);
  }
  const reader = txnsOf(plan.schedule).length === 1 ? 'c2' : client;
  // Restart the killed node, unless it is a client that is not needed for the final read.
  if (killed !== client || reader === client) await player.give({ type: 'restart', node: killed });
  await settleInTurn(lab);
  if (killed !== client) {
    player.takeAnswers();
    if (await playUpTo(player, endingIndex)) await player.playNext();
  }
  const answer = answerOf(player, endingIndex);
  const read = await readEveryKey(player, reader);
  const historyByKey = txnHistoryOf(world).keys;
  const writes = writesOf(player, txn);
  // A committed transaction's leftover lock counts as applied, because readers use its value without removing the lock.
  const appliedCount = writes.filter(
    ([attempt, key]) =>
      historyByKey.get(key)?.versions.some(({ startTs }) => startTs === attempt.startTs) ||
      (versionsOfKey(world, key)?.lock?.startTs === attempt.startTs &&
        commitTsOf(world, attempt) !== null),
  ).length;
  const expectedCount = point.type === 'gap' ? point.writes : writes.length;
  const share = appliedCount < expectedCount ? 'half' : 'all';
  const left = appliedCount === 0 ? 'nothing' : share;
  const stillLocked = writes.flatMap(([{ startTs }, key]) =>
    versionsOfKey(world, key)?.lock?.startTs === startTs ? key : [],
  );
  const broken = brokenChecks(player);
  return { player, result: { left, answer, killed, read, stillLocked, broken } };
}

/** Waits for the crashed transaction's locks to expire, because a reader rolls back only expired locks. */
async function waitForLockExpiry({ lab, plan }: SchedulePlayer): Promise<void> {
  await settleInTurn(lab);
  const expiries = keysOf(plan.schedule).flatMap((key) => lockExpiry(lab.world, key) ?? []);
  if (expiries.length > 0) await lab.conductor.advance(Math.max(...expiries) + EXPIRY_MARGIN);
}

function answerOf({ lab, results }: SchedulePlayer, ending: number): CrashResult['answer'] {
  const status = operation(lab.world, results[ending]?.ops.at(-1) ?? -1)?.outcome?.status;
  if (status === 'ok') return 'committed';
  return status === 'failed' || results[ending]?.skipped ? 'failed' : 'unknown';
}

/** Reads every key in a new transaction on `client`, to see what the crash left behind. */
async function readEveryKey(player: SchedulePlayer, client: NodeId): Promise<ReadPair[]> {
  const reader = { client, name: READER, mode: 'optimistic' } as const;
  const read: ReadPair[] = [];
  // Read in reverse so that the reader hits a secondary lock first and has to check the primary, usually the first key.
  for (const key of keysOf(player.plan.schedule).toReversed()) {
    const ops: number[] = [];
    await player.run(reader, { does: 'read', key }, { ops });
    const { outcome } = must(operation(player.lab.world, ops.at(-1) ?? -1), 'a read');
    assert(outcome?.status === 'ok' && outcome.result.type === 'get', 'a healed cluster answers');
    read.unshift([key, outcome.result.value]);
  }
  return read;
}
