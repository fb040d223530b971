// One client's workload in a randomized test of bank transfers. It moves money with every kind of transaction, sums the
// accounts at current and past timestamps, occasionally runs GC, and sometimes idles with a transaction open.
// Untranslated file: its findings report bugs in Loom, and `loom storm` prints them.

import { below, between, chance, pick, type Rng } from '../../base/rng.ts';
import type { ClientOutcome, ClientRequest, ReadPath, TxnMode } from '../../tikv/client/request.ts';
import type { StormViolation } from '../run/storm-run.ts';

export const OPENING_BALANCE = 100;

/** A key that is not an account. */
const NOTE = 'note';

export const BEGIN: ClientRequest = { type: 'begin', name: null };
export const COMMIT: ClientRequest = { type: 'commit', name: null };
export const ROLLBACK: ClientRequest = { type: 'rollback', name: null };
export const SCAN = { type: 'txn-scan', from: '', to: '', limit: 100 } as const;

/** Each payment picks one of these modes at random. The last is the one that TiDB uses. */
const MODES: readonly TxnMode[] = [
  {},
  { asyncCommit: true },
  { onePc: true },
  { pessimistic: true },
  { pessimistic: true, asyncCommit: true },
  { pessimistic: true, asyncCommit: true, onePc: true },
];

/** Configures the workload. Most numbers are percentages of the client's actions or payments. */
export interface BankClientOptions {
  /** The share of actions that run GC. */
  readonly gcPercent: number;
  /** The share of actions that sum the accounts at the current timestamp. */
  readonly sumPercent: number;
  /** The share of actions that sum the accounts at an earlier timestamp. */
  readonly pastSumPercent: number;
  /** The share of transactions during which the client idles. */
  readonly idlePercent: number;
  /** The share of payments that go to the last account, which makes it a conflict hot spot. */
  readonly hotSpotPercent: number;
  /** The transaction modes for payments. Defaults to all of `MODES`. */
  readonly modes?: readonly TxnMode[];
  /** If set, half of the reads go to a replica on one of the first `replicas` stores. */
  readonly replicas?: number;
  /** A pessimistic payment also writes `NOTE`, which it does not lock. */
  readonly writesUnlockedKey?: boolean;
  /** Payments commit step by step. Half of the account sums and half of the pessimistic payments use read committed. */
  readonly isStepwise?: boolean;
}

export interface BankContext {
  readonly habits: BankClientOptions;
  readonly accounts: readonly string[];
  readonly rng: Rng;
  /** Returns a past timestamp at which the accounts already existed. */
  readonly past: () => number;
  readonly report: (breach: StormViolation) => void;
}

/** A pause in which the client sends nothing. */
interface Thinking {
  readonly type: 'think';
  readonly ms: number;
}

export type BankClientAction = ClientRequest | Thinking;
type Script<T> = Generator<BankClientAction, T, ClientOutcome>;
export type BankClientScript = Script<never>;

export function* bankClientScript(bank: BankContext): BankClientScript {
  const { rng, accounts } = bank;
  const { gcPercent, sumPercent, pastSumPercent, modes = MODES } = bank.habits;
  for (;;) {
    let roll = below(rng, 100);
    if ((roll -= gcPercent) < 0) yield { type: 'gc', safePoint: null };
    else if ((roll -= sumPercent) < 0) yield* sumAccounts(bank, drawLevel(bank));
    else if ((roll -= pastSumPercent) < 0) {
      const at = bank.past();
      if (chance(rng, 500_000)) yield* sumAccounts(bank, { at });
      else {
        const outcome = yield { type: 'read', keys: accounts, at };
        checkTotal(bank, outcome);
      }
    } else if (chance(rng, bank.habits.isStepwise ? 850_000 : 500_000))
      yield* pay(bank, pick(rng, modes));
    else {
      const [from, to] = pickTwo(bank);
      yield { type: 'move', amount: between(rng, 1, 20), from, to, ...pick(rng, modes) };
    }
  }
}

/** Picks the isolation level. A sum is correct at either level, because a single statement reads a single snapshot. */
const drawLevel = ({ rng, habits }: BankContext): TxnMode =>
  habits.isStepwise && chance(rng, 500_000) ? { pessimistic: true, readCommitted: true } : {};

function* sumAccounts(bank: BankContext, mode: TxnMode): Script<void> {
  if ((yield { ...mode, type: 'begin', name: null }).status !== 'ok') return;
  checkTotal(bank, yield* read(bank, { ...SCAN, type: 'scan' }));
  yield* think(bank);
  checkTotal(bank, yield SCAN);
  yield ROLLBACK;
}

/** Reports a wrong total. A failed read is ignored, since faults may cause it. */
function checkTotal({ accounts, report }: BankContext, outcome: ClientOutcome): void {
  const problem = outcome.status === 'ok' ? totalProblem(accounts, outcome) : null;
  if (problem !== null) report(problem);
}

/** Checks that a read of all accounts adds up to the initial total. Returns the problem, or null. */
export function totalProblem(
  accounts: readonly string[],
  outcome: ClientOutcome | null,
): StormViolation | null {
  if (outcome?.status !== 'ok' || !('pairs' in outcome.result))
    return `the accounts cannot be read: ${JSON.stringify(outcome)}`;
  const pairs = outcome.result.pairs.filter(([key]) => key !== NOTE);
  const sum = pairs.reduce((all, [, amount]) => all + Number(amount), 0);
  const total = accounts.length * OPENING_BALANCE;
  return sum === total && pairs.length === accounts.length
    ? null
    : `a transaction reads ${sum} in ${pairs.length} accounts: ${total} was paid in`;
}

function* pay(bank: BankContext, mode: TxnMode): Script<void> {
  const { rng } = bank;
  const level = mode.pessimistic ? drawLevel(bank) : {};
  if ((yield { ...mode, ...level, type: 'begin', name: null }).status !== 'ok') return;
  const keys = pickTwo(bank);
  let balances = yield* mode.pessimistic === true ? lockAll(rng, keys) : readAll(bank, keys);
  // Reread the locked keys under read committed, which must return their latest values or the total would change.
  if (balances !== null && level.readCommitted) balances = yield* readAll(bank, keys);
  if (balances === null) {
    yield ROLLBACK;
    return;
  }
  const [from, to] = keys;
  const [fromBalance, toBalance] = balances;
  const paid = Math.min(fromBalance, between(rng, 1, 20));
  yield* think(bank);
  yield { type: 'txn-put', key: from, value: String(fromBalance - paid) };
  yield { type: 'txn-put', key: to, value: String(toBalance + paid) };
  if (bank.habits.writesUnlockedKey === true && mode.pessimistic === true)
    yield { type: 'txn-put', key: NOTE, value: from };
  yield bank.habits.isStepwise ? { type: 'commit', name: null, stepwise: true } : COMMIT;
}

type Read = Extract<ClientRequest, { readonly type: 'get' | 'scan' }>;

/** Reads within the open transaction, from either the leader or a random replica. */
function* read({ rng, habits: { replicas } }: BankContext, request: Read): Script<ClientOutcome> {
  if (replicas !== undefined && chance(rng, 500_000)) {
    const path: ReadPath = { type: 'replica', store: between(rng, 1, replicas) };
    return yield { ...request, read: path };
  }
  return yield request.type === 'get' ? { type: 'txn-get', key: request.key } : SCAN;
}

type Two<T> = readonly [T, T];

function pickTwo({ accounts, rng, habits }: BankContext): Two<string> {
  const last = accounts.length - 1;
  if (below(rng, 100) < habits.hotSpotPercent)
    return [accounts[below(rng, last)] ?? '', accounts[last] ?? ''];
  const first = below(rng, accounts.length);
  const second = (first + between(rng, 1, accounts.length - 1)) % accounts.length;
  return [accounts[first] ?? '', accounts[second] ?? ''];
}

/** Occasionally idles, sometimes for longer than the lock TTL. */
function* think({ rng, habits }: BankContext): Script<void> {
  if (below(rng, 100) < habits.idlePercent) yield { type: 'think', ms: between(rng, 1000, 12_000) };
}

function* readAll(bank: BankContext, keys: Two<string>): Script<Two<number> | null> {
  const balances: number[] = [];
  for (const key of keys) {
    const outcome = yield* read(bank, { type: 'get', key });
    if (outcome.status !== 'ok' || outcome.result.type !== 'get') return null;
    balances.push(Number(outcome.result.value));
  }
  return balances as unknown as Two<number>;
}

/** Locks both keys in one statement or in two. With two, payments in opposite directions may deadlock. */
function* lockAll(rng: Rng, keys: Two<string>): Script<Two<number> | null> {
  const balances = new Map<string, number>();
  const wait = pick(rng, [null, null, 300]);
  for (const batch of chance(rng, 500_000) ? [keys] : keys.map((key) => [key])) {
    const outcome = yield { type: 'lock', keys: batch, wait };
    if (outcome.status !== 'ok' || outcome.result.type !== 'lock') return null;
    for (const [key, value] of outcome.result.values) balances.set(key, Number(value));
  }
  return [balances.get(keys[0]) ?? 0, balances.get(keys[1]) ?? 0];
}
