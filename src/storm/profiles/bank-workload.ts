// Drives the bank-transfer clients of a storm (a randomized fault test) and audits the result. The total must never
// change, no acknowledged payment may be lost, and an expired lock must be resolved once a client runs into it.
// Untranslated file: its findings report bugs in Loom, and `loom storm` prints them.

import { pdNode } from '../../projections/topics/cluster/pd-group.ts';
import { between, newRng } from '../../base/rng.ts';
import { instantOn } from '../../projections/topics/cluster/selectors.ts';
import type { World } from '../../projections/state/world.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { ClientOutcome, ClientRequest } from '../../tikv/client/request.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';
import { composeTs, physicalOf, tsOf } from '../../tikv/mvcc/timestamp.ts';
import {
  BEGIN,
  COMMIT,
  bankClientScript,
  OPENING_BALANCE,
  ROLLBACK,
  SCAN,
  totalProblem,
  type BankClientAction,
  type BankClientScript,
  type BankClientOptions,
} from './bank-client.ts';
import { isTombstone } from '../run/progress.ts';
import type { StormViolation, Storm } from '../run/storm-run.ts';

/** A placeholder outcome for an idle period, in which the client sent no request. */
const IDLE_OUTCOME: ClientOutcome = { status: 'ok', result: { type: 'buffered' } };

/** How long an expired lock may remain after a client has run into it, once the faults have ended. */
const LOCK_GRACE: Micros = 2_000_000;

interface Plan {
  readonly seed: number;
  readonly accounts: readonly string[];
  readonly habits: BankClientOptions;
  /** The number of clients that the workload uses, starting with c1. */
  readonly clients: number;
}

export class BankWorkload {
  readonly #plan: Plan;
  readonly #scripts = new Map<NodeId, BankClientScript>();
  /** Each client's next request and when it is due. A client with no entry is waiting for a response. */
  readonly #next = new Map<NodeId, { readonly request: ClientRequest; readonly from: Micros }>();
  /** The number of the operation that each client is waiting for. */
  readonly #waiting = new Map<NodeId, number>();
  /** Each client's latest outcome. It is stored because a buffered write completes before `work` learns its operation number. */
  readonly #ended = new Map<NodeId, { readonly op: number; readonly outcome: ClientOutcome }>();
  /** The acknowledged payments and the commit records actually written, both keyed by `key startTs`. */
  readonly #acknowledged = new Map<string, string>();
  readonly #written = new Map<string, CommittedBalance>();
  /** The keys that each transaction has written, by start_ts. */
  readonly #buffers = new Map<number, Set<string>>();
  /** The clients that are set to be killed when they reach a certain commit step. */
  readonly trapped = new Set<NodeId>();
  /** Incorrect reads that the test driver has not collected yet. */
  readonly wrong: StormViolation[] = [];
  /** When the accounts were funded and when the newest transaction began, as physical timestamps in milliseconds. */
  #openedMs = 0;
  #newestMs = 0;
  #skipsBalanceChecks = false;

  constructor(plan: Plan) {
    this.#plan = plan;
  }

  /** The participating clients. Empty until the accounts are funded. */
  get clients(): readonly NodeId[] {
    return [...this.#scripts.keys()];
  }

  /** Makes the audit check only locks. Call it when the disks show that an unsafe recovery has lost a payment. */
  skipBalanceChecks(): void {
    this.#skipsBalanceChecks = true;
    this.wrong.length = 0;
  }

  /** Cancels pending kills and rolls back idle clients' transactions, because others may be waiting for their locks. */
  readonly finish = async ({ conductor, world }: Storm): Promise<void> => {
    for (const node of this.trapped) {
      if (world.nodes[node]?.status === 'down') await conductor.give({ type: 'restart', node });
      await conductor.give({ type: 'kill-at', node, step: null });
    }
    this.trapped.clear();
    for (const client of this.#next.keys())
      await conductor.give({ type: 'request', client, request: ROLLBACK });
    this.#next.clear();
  };

  /**
   * Runs the final audit once every lock has expired. Reads must clear the prewrite locks, and a writer must clear the
   * pessimistic ones.
   */
  async afterwards(storm: Storm): Promise<readonly StormViolation[]> {
    const { conductor, world } = storm;
    const accounts = this.#plan.accounts;
    await conductor.advance(Math.max(conductor.now, ...locksIn(world).map(({ until }) => until)));
    for (const key of accounts) await storm.ask('c1', [BEGIN, { type: 'txn-get', key }, ROLLBACK]);
    const afterReads = await remainingLocks(
      storm,
      ({ key, isPessimistic }) => accounts.includes(key) && !isPessimistic,
    );
    const beginPessimistic = { type: 'begin', name: null, pessimistic: true } as const;
    const lockAll = { type: 'lock', keys: accounts, wait: null } as const;
    const locked = await storm.ask('c1', [beginPessimistic, lockAll]);
    const wrongTotal = totalProblem(accounts, await storm.ask('c1', [ROLLBACK, BEGIN, SCAN]));
    await storm.ask('c1', [ROLLBACK]);
    const afterWriter = await remainingLocks(storm, ({ key }) => accounts.includes(key));
    const locks = [
      ...(locked?.status === 'ok' ? [] : [`no lock in calm weather: ${JSON.stringify(locked)}`]),
      ...afterReads.map(({ key }) => `the lock on ${key} has outlived its time and a read`),
      ...afterWriter.map(({ key }) => `the lock on ${key} has outlived its time and a writer`),
    ];
    if (this.#skipsBalanceChecks) return locks;
    return [
      ...this.wrong,
      ...(wrongTotal === null ? [] : [wrongTotal]),
      ...locks,
      ...this.#historicalTotalProblems(),
      ...[...this.#acknowledged]
        .filter(([write]) => !this.#written.has(write))
        .map(([write, name]) => `${name} was acknowledged, and there is no record of ${write}`),
    ];
  }

  /** Checks the total at each commit timestamp since the accounts were funded, and reports the first wrong one. */
  #historicalTotalProblems(): readonly StormViolation[] {
    const amounts = new Map<string, number>();
    const writes = [...this.#written.values()]
      .filter(({ key }) => this.#plan.accounts.includes(key))
      .toSorted((a, b) => a.commitTs - b.commitTs);
    const total = this.#plan.accounts.length * OPENING_BALANCE;
    for (const [i, { key, commitTs, amount }] of writes.entries()) {
      amounts.set(key, amount);
      if (amounts.size < this.#plan.accounts.length || writes[i + 1]?.commitTs === commitTs)
        continue;
      const sum = [...amounts.values()].reduce((all, each) => all + each, 0);
      if (sum !== total) return [`the total at ${commitTs} is ${sum}: ${total} was paid in`];
    }
    return [];
  }

  /** Funds every account before the faults begin, and starts the clients. */
  async open(storm: Storm): Promise<void> {
    const puts = this.#plan.accounts.map(
      (key) => ({ type: 'txn-put', key, value: `${OPENING_BALANCE}` }) as const,
    );
    const fund = (): ReturnType<Storm['ask']> => storm.ask('c1', [BEGIN, ...puts, COMMIT]);
    let outcome = await fund();
    // Retry once, because after a split vote, a client with a short backoff gives up before a leader is elected.
    if (outcome?.status === 'failed' && outcome.why.type === 'gave-up') {
      const { last } = outcome.why;
      if (last.type === 'refused' && last.error === 'NotLeader') outcome = await fund();
    }
    if (outcome?.status !== 'ok' || outcome.result.type !== 'commit')
      this.wrong.push('the accounts cannot be opened');
    else this.#openedMs = this.#newestMs = physicalOf(outcome.result.commitTs ?? 0) + 1;
    for (let i = 1; i <= this.#plan.clients; i++) this.#begin(`c${i}`, 0);
  }

  #begin(client: NodeId, at: Micros): void {
    const rng = newRng(this.#plan.seed, `counter ${client} ${at}`);
    const script = bankClientScript({
      habits: this.#plan.habits,
      accounts: this.#plan.accounts,
      rng,
      past: () => composeTs(between(rng, this.#openedMs, this.#newestMs), 0),
      report: (violation) => void this.wrong.push(`${client}: ${violation}`),
    });
    this.#scripts.set(client, script);
    this.#waiting.delete(client);
    this.#schedule(client, script.next().value, at);
  }

  note({ event, id, at }: JournalRecord): void {
    switch (event.type) {
      case 'node/killed':
        if (this.#scripts.has(event.node)) this.#begin(event.node, at);
        return;
      case 'client/txn-begun':
        this.#newestMs = Math.max(this.#newestMs, physicalOf(event.startTs));
        return;
      case 'client/txn-buffered': {
        const keys = this.#buffers.get(event.startTs) ?? new Set();
        this.#buffers.set(event.startTs, keys.add(event.key));
        return;
      }
      case 'client/txn-ended':
        for (const key of event.commitTs === null ? [] : (this.#buffers.get(event.startTs) ?? []))
          this.#acknowledged.set(`${key} ${event.startTs}`, event.name);
        return;
      case 'mvcc/write-written':
        if (event.writeType === 'Put') {
          const key = event.key;
          const commitTs = tsOf(event.commitTs);
          const amount = Number(event.shortValue);
          this.#written.set(`${key} ${event.startTs}`, { key, commitTs, amount });
        }
        return;
      case 'client/op-ended':
        this.#ended.set(id.node, event);
        return this.#resume(id.node, at);
      default:
    }
  }

  #resume(client: NodeId, at: Micros): void {
    const script = this.#scripts.get(client);
    const ended = this.#ended.get(client);
    if (script === undefined || ended === undefined || ended.op !== this.#waiting.get(client))
      return;
    this.#waiting.delete(client);
    this.#schedule(client, script.next(ended.outcome).value, at);
  }

  #schedule(client: NodeId, action: BankClientAction, at: Micros): void {
    const script = this.#scripts.get(client);
    if (action.type !== 'think') this.#next.set(client, { request: action, from: at });
    else if (script !== undefined)
      this.#schedule(client, script.next(IDLE_OUTCOME).value, at + action.ms * 1000);
  }

  /** Sends each idle client's next request. */
  async work({ conductor, world }: Storm): Promise<void> {
    for (const [client, { request, from }] of this.#next) {
      if (from > conductor.now || world.nodes[client]?.status !== 'up') continue;
      const result = await conductor.give({ type: 'request', client, request });
      if (!result.ok || result.op === null) continue;
      this.#next.delete(client);
      this.#waiting.set(client, result.op);
      this.#resume(client, conductor.now);
    }
  }
}

interface CommittedBalance {
  readonly key: string;
  readonly commitTs: number;
  readonly amount: number;
}

interface RemainingLock {
  readonly key: string;
  /** The lock's expiry in virtual time. */
  readonly until: Micros;
  readonly isPessimistic: boolean;
}

/** Returns the locks that remain after the grace period. */
async function remainingLocks(
  { conductor, world }: Storm,
  matches: (lock: RemainingLock) => boolean,
): Promise<readonly RemainingLock[]> {
  const until = conductor.now + LOCK_GRACE;
  for (;;) {
    const left = locksIn(world).filter(matches);
    if (left.length === 0 || conductor.now >= until) return left;
    await conductor.advance(conductor.now + 100_000);
  }
}

/** The locks on all stores that are still part of the cluster. */
function locksIn(world: World): RemainingLock[] {
  return Object.entries(world.transactions.versions)
    .filter(([store]) => !isTombstone(world, store))
    .flatMap(([, versions]) => versions)
    .flatMap(({ key, lock }) => {
      if (lock === null) return [];
      const expiresMs = physicalOf(Number(lock.startTs)) + Number(lock.ttl) + 1;
      const until = instantOn(world, pdNode(world), expiresMs * 1000);
      return [{ key, until, isPessimistic: lock.lockType === 'Pessimistic' }];
    });
}
