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
const GONE_WITHIN: Micros = 2_000_000;

interface Plan {
  readonly seed: number;
  readonly accounts: readonly string[];
  readonly habits: BankClientOptions;
  /** The number of clients that the workload uses, starting with c1. */
  readonly clients: number;
}

export class BankWorkload {
  readonly #of: Plan;
  /** The script that generates each client's requests. */
  readonly #counters = new Map<NodeId, BankClientScript>();
  /** Each client's next request and when it is due. A client with no entry is waiting for a response. */
  readonly #asks = new Map<NodeId, { readonly request: ClientRequest; readonly from: Micros }>();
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
  #isExcused = false;

  constructor(of: Plan) {
    this.#of = of;
  }

  /** The participating clients. Empty until the accounts are funded. */
  get clients(): readonly NodeId[] {
    return [...this.#counters.keys()];
  }

  /** Makes the audit check only locks. Call it when the disks show that an unsafe recovery has lost a payment. */
  excuse(): void {
    this.#isExcused = true;
    this.wrong.length = 0;
  }

  /** Cancels pending kills and rolls back idle clients' transactions, because others may be waiting for their locks. */
  readonly finish = async ({ conductor, world }: Storm): Promise<void> => {
    for (const node of this.trapped) {
      if (world.nodes[node]?.status === 'down') await conductor.give({ type: 'restart', node });
      await conductor.give({ type: 'kill-at', node, step: null });
    }
    this.trapped.clear();
    for (const client of this.#asks.keys())
      await conductor.give({ type: 'request', client, request: ROLLBACK });
    this.#asks.clear();
  };

  /**
   * Runs the final audit once every lock has expired. Reads must resolve ordinary locks, and a writer must resolve
   * pessimistic ones.
   */
  async afterwards(storm: Storm): Promise<readonly StormViolation[]> {
    const { conductor, world } = storm;
    const accounts = this.#of.accounts;
    await conductor.advance(Math.max(conductor.now, ...locksIn(world).map(({ until }) => until)));
    for (const key of accounts) await storm.ask('c1', [BEGIN, { type: 'txn-get', key }, ROLLBACK]);
    const read = await remainingLocks(
      storm,
      ({ key, isPessimistic }) => accounts.includes(key) && !isPessimistic,
    );
    const locking = { type: 'begin', name: null, pessimistic: true } as const;
    const all = { type: 'lock', keys: accounts, wait: null } as const;
    const locked = await storm.ask('c1', [locking, all]);
    const total = totalProblem(accounts, await storm.ask('c1', [ROLLBACK, BEGIN, SCAN]));
    await storm.ask('c1', [ROLLBACK]);
    const written = await remainingLocks(storm, ({ key }) => accounts.includes(key));
    const locks = [
      ...(locked?.status === 'ok' ? [] : [`no lock in calm weather: ${JSON.stringify(locked)}`]),
      ...read.map(({ key }) => `the lock on ${key} has outlived its time and a read`),
      ...written.map(({ key }) => `the lock on ${key} has outlived its time and a writer`),
    ];
    if (this.#isExcused) return locks;
    return [
      ...this.wrong,
      ...(total === null ? [] : [total]),
      ...locks,
      ...this.#everyTotal(),
      ...[...this.#acknowledged]
        .filter(([place]) => !this.#written.has(place))
        .map(([place, name]) => `${name} was acknowledged, and there is no record of ${place}`),
    ];
  }

  /** Checks the total at each commit timestamp since the accounts were funded, and reports the first wrong one. */
  #everyTotal(): readonly StormViolation[] {
    const amounts = new Map<string, number>();
    const writes = [...this.#written.values()]
      .filter(({ key }) => this.#of.accounts.includes(key))
      .toSorted((a, b) => a.commitTs - b.commitTs);
    const total = this.#of.accounts.length * OPENING_BALANCE;
    for (const [i, { key, commitTs, amount }] of writes.entries()) {
      amounts.set(key, amount);
      if (amounts.size < this.#of.accounts.length || writes[i + 1]?.commitTs === commitTs) continue;
      const sum = [...amounts.values()].reduce((all, each) => all + each, 0);
      if (sum !== total) return [`the total at ${commitTs} is ${sum}: ${total} was paid in`];
    }
    return [];
  }

  /** Funds every account before the faults begin, and starts the clients. */
  async open(storm: Storm): Promise<void> {
    const paid = this.#of.accounts.map(
      (key) => ({ type: 'txn-put', key, value: `${OPENING_BALANCE}` }) as const,
    );
    const fund = (): ReturnType<Storm['ask']> => storm.ask('c1', [BEGIN, ...paid, COMMIT]);
    let outcome = await fund();
    // Retry once, because after a split vote, a client with a short backoff gives up before a leader is elected.
    if (outcome?.status === 'failed' && outcome.why.type === 'gave-up') {
      const { last } = outcome.why;
      if (last.type === 'refused' && last.error === 'NotLeader') outcome = await fund();
    }
    if (outcome?.status !== 'ok' || outcome.result.type !== 'commit')
      this.wrong.push('the accounts cannot be opened');
    else this.#openedMs = this.#newestMs = physicalOf(outcome.result.commitTs ?? 0) + 1;
    for (let i = 1; i <= this.#of.clients; i++) this.#begin(`c${i}`, 0);
  }

  #begin(client: NodeId, at: Micros): void {
    const rng = newRng(this.#of.seed, `counter ${client} ${at}`);
    const work = bankClientScript({
      habits: this.#of.habits,
      accounts: this.#of.accounts,
      rng,
      past: () => composeTs(between(rng, this.#openedMs, this.#newestMs), 0),
      tell: (violation) => void this.wrong.push(`${client}: ${violation}`),
    });
    this.#counters.set(client, work);
    this.#waiting.delete(client);
    this.#plan(client, work.next().value, at);
  }

  note({ event, id, at }: JournalRecord): void {
    switch (event.type) {
      case 'node/killed':
        if (this.#counters.has(event.node)) this.#begin(event.node, at);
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
        return this.#goOn(id.node, at);
      default:
    }
  }

  #goOn(client: NodeId, at: Micros): void {
    const work = this.#counters.get(client);
    const ended = this.#ended.get(client);
    if (work === undefined || ended === undefined || ended.op !== this.#waiting.get(client)) return;
    this.#waiting.delete(client);
    this.#plan(client, work.next(ended.outcome).value, at);
  }

  #plan(client: NodeId, ask: BankClientAction, at: Micros): void {
    const work = this.#counters.get(client);
    if (ask.type !== 'think') this.#asks.set(client, { request: ask, from: at });
    else if (work !== undefined)
      this.#plan(client, work.next(IDLE_OUTCOME).value, at + ask.ms * 1000);
  }

  /** Sends each idle client's next request. */
  async work({ conductor, world }: Storm): Promise<void> {
    for (const [client, { request, from }] of this.#asks) {
      if (from > conductor.now || world.nodes[client]?.status !== 'up') continue;
      const result = await conductor.give({ type: 'request', client, request });
      if (!result.ok || result.op === null) continue;
      this.#asks.delete(client);
      this.#waiting.set(client, result.op);
      this.#goOn(client, conductor.now);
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
  isMeant: (lock: RemainingLock) => boolean,
): Promise<readonly RemainingLock[]> {
  const until = conductor.now + GONE_WITHIN;
  for (;;) {
    const left = locksIn(world).filter(isMeant);
    if (left.length === 0 || conductor.now >= until) return left;
    await conductor.advance(conductor.now + 100_000);
  }
}

/** The locks on all stores that are still part of the cluster. */
function locksIn(world: World): RemainingLock[] {
  const held = Object.entries(world.transactions.versions).filter(
    ([store]) => !isTombstone(world, store),
  );
  return held.flatMap(([, versions]) =>
    versions.flatMap(({ key, lock }) => {
      if (lock === null) return [];
      const expiresMs = physicalOf(Number(lock.startTs)) + Number(lock.ttl) + 1;
      const until = instantOn(world, pdNode(world), expiresMs * 1000);
      return [{ key, until, isPessimistic: lock.lockType === 'Pessimistic' }];
    }),
  );
}
