// Storms of money: clients move it between accounts with transactions, over Regions that split and move, while clients,
// stores and PD lose their power at every step. The total never changes, no acknowledged payment is lost, and a lock whose
// time is over is gone once somebody has met it.

import { must } from '../base/assert.ts';
import { below, between, luck, newChance, pick, type Chance } from '../base/chance.ts';
import type { ClusterConfig } from '../sim/cluster-config.ts';
import type { Command } from '../sim/command.ts';
import type { JournalRecord } from '../sim/record.ts';
import { COMMIT_STEPS } from '../tikv/client/commit-step.ts';
import type { ClientOutcome, ClientRequest } from '../tikv/client/request.ts';
import { PD_NODE, type Micros, type NodeId } from '../tikv/ids.ts';
import { composeTs, physicalOf, tsOf } from '../tikv/mvcc/timestamp.ts';
import { storesOf } from '../projections/questions.ts';
import type { World } from '../projections/world.ts';
import {
  BEGIN,
  COMMIT,
  counter,
  EACH,
  ROLLBACK,
  SCAN,
  totalProblem,
  type Ask,
  type Counter,
} from './bank-counter.ts';
import { aimOf, type Profile } from './storm-profiles.ts';
import type { Breach, Storm, StormKind } from './storm-run.ts';
import { fault, newWeather, type Weather } from './storm-weather.ts';

/** Where a transaction, or what it stands on, may be when somebody is struck. */
const STEPS = [
  'client/txn-begun',
  'mvcc/key-read',
  'txn/keys-locked',
  'txn/lock-wait-started',
  'txn/ttl-extended',
  'client/txn-prewriting',
  'client/txn-fell-back',
  'mvcc/lock-written',
  'txn/prewritten',
  'client/txn-committing',
  'mvcc/write-written',
  'txn/committed',
  'client/txn-ended',
  'client/txn-cleaning',
  'client/lock-met',
  'txn/status-checked',
  'txn/secondaries-checked',
  'txn/locks-resolved',
  'pd/safe-point-moved',
  'txn/versions-collected',
  'raftstore/region-split',
] as const;

/** Calls that may come too late when they are held. */
const HELD = [
  'kv-prewrite',
  'kv-commit',
  'kv-check-txn-status',
  'kv-rollback',
  'kv-acquire-pessimistic-lock',
];

/** Nothing was asked. */
const THOUGHT: ClientOutcome = { status: 'ok', result: { type: 'buffered' } };

/** Virtual time within which a lock is gone once its own time is over and somebody has met it in calm weather. */
const GONE_WITHIN: Micros = 2_000_000;

interface Plan {
  readonly seed: number;
  readonly profile: Profile;
  readonly seconds: number;
}

export class BankStorm implements StormKind {
  readonly cluster: ClusterConfig;
  readonly #of: Plan;
  readonly #weather: Weather;
  readonly #chance: Chance;
  readonly #counters = new Map<NodeId, Counter>();
  /** What each client asks next, and from when on; absent: it waits for an answer. */
  readonly #asks = new Map<NodeId, { readonly request: ClientRequest; readonly from: Micros }>();
  readonly #waiting = new Map<NodeId, number>();
  /** The newest answer to each; what is only noted at the client ends at once. */
  readonly #ended = new Map<NodeId, { readonly op: number; readonly outcome: ClientOutcome }>();
  /**
   * Payments that a client was told are committed, and the records that there are: `key startTs`. The commit_ts may be
   * another one: where the answer of a one-phase commit is lost and its Region split, the second try asks for a new one.
   */
  readonly #acknowledged = new Map<string, string>();
  readonly #written = new Map<string, Written>();
  readonly #buffers = new Map<number, Set<string>>();
  /** The step at which somebody is struck, and who took it. */
  #wanted: string | null = null;
  #reached: NodeId | null = null;
  /** Clients that may still die at a step of a commit. */
  readonly #trapped = new Set<NodeId>();
  /** What ends a strike, and when. */
  #relief: { readonly at: Micros; readonly node: NodeId; readonly command: Command }[] = [];
  /** What clients have read wrongly since the storm was told last. */
  #wrong: Breach[] = [];
  /** When the bank has opened, and when the newest transaction has begun: milliseconds, as in timestamps. */
  #openedMs = 0;
  #newestMs = 0;

  /** Every fourth is run again. */
  readonly isRunOnce: boolean;

  constructor(of: Plan, cluster: ClusterConfig) {
    this.#of = of;
    this.isRunOnce = of.seed % 4 !== 0;
    this.#weather = newWeather(of.seed, of.profile);
    this.#chance = newChance(of.seed, `${of.profile} storm`);
    this.cluster = { ...cluster, accounts: this.#weather.keys };
  }

  readonly watch = (records: readonly JournalRecord[]): void => {
    for (const record of records) this.#note(record);
  };

  isOver({ conductor }: Storm): boolean {
    return conductor.now >= this.#of.seconds * 1_000_000;
  }

  async act(storm: Storm): Promise<void> {
    const { conductor, world } = storm;
    if (this.#counters.size === 0) await this.#open(storm);
    const chance = this.#chance;
    await this.#work(storm);
    const to = conductor.now + between(chance, 1, 40_000);
    const isReached = () => this.#reached !== null;
    if (await conductor.advance(to, this.#wanted === null ? undefined : isReached))
      await this.#strike(storm);
    // Who waits for a step that nobody takes now waits for another one soon.
    if (luck(chance, 60_000)) this.#wanted = pick(chance, STEPS);
    if (below(chance, 100) < aimOf(this.#of.profile).faults)
      await conductor.give(fault(this.#weather, world));
    for (const { id, status } of Object.values(world.nodes))
      if (status === 'down' && this.#relief.every(({ node }) => node !== id))
        this.#relieve(conductor.now, id, { type: 'restart', node: id });
    for (const { at, command } of this.#relief)
      if (at <= conductor.now) await conductor.give(command);
    this.#relief = this.#relief.filter(({ at }) => at > conductor.now);
    storm.breaches.push(...this.#wrong.splice(0));
  }

  /** Who has a transaction open and nothing to wait for gives it up: others may wait for its locks. */
  readonly finish = async ({ conductor, world }: Storm): Promise<void> => {
    for (const node of this.#trapped) {
      if (world.nodes[node]?.status === 'down') await conductor.give({ type: 'restart', node });
      await conductor.give({ type: 'kill-at', node, step: null });
    }
    this.#trapped.clear();
    for (const client of this.#asks.keys())
      await conductor.give({ type: 'request', client, request: ROLLBACK });
    this.#asks.clear();
  };

  /**
   * All that was begun has ended, and the time of all locks has run out. A read of a key settles a lock that it meets there;
   * those of pessimistic statements are met by writers alone.
   */
  async afterwards(storm: Storm): Promise<readonly Breach[]> {
    const { conductor, world } = storm;
    const accounts = this.#weather.keys;
    await conductor.advance(Math.max(conductor.now, ...locksIn(world).map(({ until }) => until)));
    for (const key of accounts) await storm.ask('c1', [BEGIN, { type: 'txn-get', key }, ROLLBACK]);
    const read = await leftIn(storm, ({ isPessimistic }) => !isPessimistic);
    const locking = { type: 'begin', name: null, pessimistic: true } as const;
    const all = { type: 'lock', keys: accounts, wait: null } as const;
    const locked = await storm.ask('c1', [locking, all]);
    const total = totalProblem(accounts, await storm.ask('c1', [ROLLBACK, BEGIN, SCAN]));
    await storm.ask('c1', [ROLLBACK]);
    const written = await leftIn(storm, () => true);
    return [
      ...this.#wrong,
      ...(total === null ? [] : [total]),
      ...(locked?.status === 'ok' ? [] : [`no lock in calm weather: ${JSON.stringify(locked)}`]),
      ...read.map(({ key }) => `the lock on ${key} has outlived its time and a read`),
      ...written.map(({ key }) => `the lock on ${key} has outlived its time and a writer`),
      ...this.#everyTotal(),
      ...[...this.#acknowledged]
        .filter(([place]) => !this.#written.has(place))
        .map(([place, name]) => `${name} was acknowledged, and there is no record of ${place}`),
    ];
  }

  /** The total at each timestamp at which something was committed since the bank opened; the first wrong one. */
  #everyTotal(): readonly Breach[] {
    const amounts = new Map<string, number>();
    const writes = [...this.#written.values()].toSorted((a, b) => a.commitTs - b.commitTs);
    const total = this.#weather.keys.length * EACH;
    for (const [i, { key, commitTs, amount }] of writes.entries()) {
      amounts.set(key, amount);
      if (amounts.size < this.#weather.keys.length || writes[i + 1]?.commitTs === commitTs)
        continue;
      const sum = [...amounts.values()].reduce((all, each) => all + each, 0);
      if (sum !== total) return [`the total at ${commitTs} is ${sum}: ${total} was paid in`];
    }
    return [];
  }

  /** Everybody pays in before the weather begins. */
  async #open(storm: Storm): Promise<void> {
    const paid = this.#weather.keys.map(
      (key) => ({ type: 'txn-put', key, value: `${EACH}` }) as const,
    );
    const outcome = await storm.ask('c1', [BEGIN, ...paid, COMMIT]);
    if (outcome?.status !== 'ok' || outcome.result.type !== 'commit')
      this.#wrong.push('the accounts cannot be opened');
    else this.#openedMs = this.#newestMs = physicalOf(outcome.result.commitTs ?? 0) + 1;
    for (let i = 1; i <= this.cluster.clients; i++) this.#begin(`c${i}`, 0);
  }

  #begin(client: NodeId, at: Micros): void {
    const chance = newChance(this.#of.seed, `counter ${client} ${at}`);
    const work = counter({
      habits: must(aimOf(this.#of.profile).habits, 'what clients do'),
      accounts: this.#weather.keys,
      chance,
      past: () => composeTs(between(chance, this.#openedMs, this.#newestMs), 0),
      tell: (breach) => void this.#wrong.push(`${client}: ${breach}`),
    });
    this.#counters.set(client, work);
    this.#waiting.delete(client);
    this.#plan(client, work.next().value, at);
  }

  #note({ event, id, at }: JournalRecord): void {
    if (event.type === this.#wanted) this.#reached ??= id.node;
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
          const [key, commitTs, amount] = [
            event.key,
            tsOf(event.commitTs),
            Number(event.shortValue),
          ];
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
    const [work, ended] = [this.#counters.get(client), this.#ended.get(client)];
    if (work === undefined || ended === undefined || ended.op !== this.#waiting.get(client)) return;
    this.#waiting.delete(client);
    this.#plan(client, work.next(ended.outcome).value, at);
  }

  #plan(client: NodeId, ask: Ask, at: Micros): void {
    const work = this.#counters.get(client);
    if (ask.type !== 'think') this.#asks.set(client, { request: ask, from: at });
    else if (work !== undefined) this.#plan(client, work.next(THOUGHT).value, at + ask.ms * 1000);
  }

  /** Every client that waits for nothing asks for what it needs next. */
  async #work({ conductor, world }: Storm): Promise<void> {
    for (const [client, { request, from }] of this.#asks) {
      if (from > conductor.now || world.nodes[client]?.status !== 'up') continue;
      const given = await conductor.give({ type: 'request', client, request });
      if (!given.ok || given.op === null) continue;
      this.#asks.delete(client);
      this.#waiting.set(client, given.op);
      this.#goOn(client, conductor.now);
    }
  }

  /**
   * Whoever took the step loses its power, or somebody whom it needs; or a client stands still for longer than a lock lives,
   * or what it says does. Half of the stores stay.
   */
  async #strike({ conductor, world }: Storm): Promise<void> {
    const chance = this.#chance;
    const reached = must(this.#reached, 'who took the step');
    this.#wanted = null;
    this.#reached = null;
    const stores = storesOf(world);
    const node = luck(chance, 700_000) ? reached : pick(chance, [PD_NODE, ...stores]);
    const still = stores.filter((id) => world.nodes[id]?.status !== 'up');
    if (stores.includes(node) && (still.length + 1) * 2 > stores.length) return;
    const [begin, end] = pick(chance, this.#waysToStrike(node, stores));
    if (begin.type === 'kill-at') this.#trapped.add(begin.node);
    if ((await conductor.give(begin)).ok && end !== null) this.#relieve(conductor.now, node, end);
  }

  #waysToStrike(node: NodeId, stores: readonly NodeId[]): readonly Strike[] {
    const chance = this.#chance;
    const isLate = this.#of.profile === 'late';
    const kind = pick(chance, isLate ? ['kv-prewrite', 'kv-commit'] : HELD);
    const to = pick(chance, stores);
    const hold = (from: NodeId | null, only: NodeId | null): Strike => [
      { type: 'hold-kind', kind, from, to: only },
      { type: 'release-kind', kind, from, to: only },
    ];
    // Other stores hear how it goes on.
    if (isLate) return [hold(null, to)];
    const anyone: readonly Strike[] = [
      [{ type: 'kill', node }, null],
      [
        { type: 'pause', node },
        { type: 'resume', node },
      ],
    ];
    // What a client has sent by now is under way: only its own traps stop it in the middle of a step.
    const trap = (client: NodeId): Strike => [
      { type: 'kill-at', node: client, step: pick(chance, COMMIT_STEPS) },
      null,
    ];
    if (this.#of.profile === 'garbage') return [trap(pick(chance, [...this.#counters.keys()]))];
    if (!isClient(node)) return anyone;
    return [...anyone, hold(node, luck(chance, 500_000) ? null : to), trap(node)];
  }

  #relieve(now: Micros, node: NodeId, command: Command): void {
    const at = now + between(this.#chance, 1, isClient(node) ? 120 : 40) * 100_000;
    this.#relief.push({ at, node, command });
  }
}

/** How a strike begins and how it ends; null: whoever is down comes back by itself. */
type Strike = readonly [Command, Command | null];

const isClient = (node: NodeId): boolean => node.startsWith('c');

interface Written {
  readonly key: string;
  readonly commitTs: number;
  readonly amount: number;
}

interface Standing {
  readonly key: string;
  /** When its time is over. */
  readonly until: Micros;
  readonly isPessimistic: boolean;
}

/** The locks that are left when their time to go is over. */
async function leftIn(
  { conductor, world }: Storm,
  isMeant: (lock: Standing) => boolean,
): Promise<readonly Standing[]> {
  const until = conductor.now + GONE_WITHIN;
  for (;;) {
    const left = locksIn(world).filter(isMeant);
    if (left.length === 0 || conductor.now >= until) return left;
    await conductor.advance(conductor.now + 100_000);
  }
}

/** The locks that stand on some store. */
function locksIn(world: World): Standing[] {
  return Object.values(world.transactions.versions).flatMap((versions) =>
    versions.flatMap(({ key, lock }) => {
      if (lock === null) return [];
      const until = (physicalOf(Number(lock.startTs)) + Number(lock.ttl) + 1) * 1000;
      return [{ key, until, isPessimistic: lock.lockType === 'Pessimistic' }];
    }),
  );
}
