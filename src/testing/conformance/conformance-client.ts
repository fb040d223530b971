// Adapts clients and a whole cluster to the external conformance cases. It only translates names and advances time.

import { must } from '../../base/assert.ts';
import type { Failure } from '../../tikv/client/failure.ts';
import type { ClientOutcome, ClientRequest, ClientResult } from '../../tikv/client/request.ts';
import { storeNode, type NodeId, type RegionId } from '../../tikv/ids.ts';
import { encodeKey } from '../../tikv/mvcc/key.ts';
import type { TikvEvent } from '../../tikv/node/event.ts';
import type { NodeMessage } from '../../tikv/node/message.ts';
import { firstRegion } from '../../tikv/raftstore/bootstrap.ts';
import { regionHolds, type Region } from '../../tikv/raftstore/region.ts';
import type { TxnKvResponse } from '../../tikv/txn/message.ts';
import { keysOf, type TxnRequest } from '../../tikv/txn/request.ts';
import { TestCluster } from '../harness/drivers/test-cluster.ts';
import { ANSWERS } from './written-answers.ts';

// oxlint-disable-next-line typescript/no-explicit-any -- the cases are JSON of many shapes
type Case = any;

/** Durations in milliseconds. `MOMENT` is shorter than any timeout, and `EXPIRY` is longer than the lock TTL. */
const MOMENT = 100;
const EXPIRY = 4500;
const HOUR = 3_600_000;

/** Use a fast network and disable automatic splits and balancing, so that only the test cases change the cluster. */
const SETTINGS = {
  'network.latency': 1,
  'network.jitter': 0,
  'disk.fsync': 1,
  'disk.fsync-jitter': 0,
  // Longer than `EXPIRY`, so that a delayed client still waits for its response.
  'client.rpc-timeout': 10_000,
  'client.max-backoff': 10_000,
  'coprocessor.region-max-keys': 1_000_000,
  'coprocessor.region-max-size': 1_000_000_000,
  'schedule.leader-schedule-limit': 0,
  'schedule.region-schedule-limit': 0,
  'schedule.hot-region-schedule-limit': 0,
} as const;

/** Maps the call names that the cases use to request types. */
const CALLS: Readonly<Record<string, readonly TxnRequest['type'][]>> = {
  pessimisticLock: ['acquire-pessimistic-lock'],
  resolveLock: ['resolve-lock', 'resolve-lock-lite'],
};
const kebab = (name: string): string => name.replaceAll(/[A-Z]/g, (c) => `-${c.toLowerCase()}`);

const ERRORS: Partial<Record<Failure['type'], string>> = {
  'lock-not-free': 'LockAcquireFailAndNoWaitSet',
  'lock-wait-timeout': 'LockWaitTimeout',
  'aborted-by-gc': 'TxnAbortedByGC',
  'no-transaction': 'InvalidTxn',
};

/** Whether a request is delayed (`hold`), is dropped (`lose`), or has its response dropped (`mute`). */
type DisturbanceKind = 'hold' | 'lose' | 'mute';

interface Disturbance {
  readonly client: NodeId;
  readonly how: DisturbanceKind;
  readonly calls: readonly string[];
  readonly key: string;
}

export class TxnCluster {
  readonly #cluster: Promise<TestCluster>;
  readonly #clients: number;
  readonly #outcomes = new Map<number, ClientOutcome>();
  readonly #regions = new Map<RegionId, Region>();
  /** For each Region, the most recently elected leader. */
  readonly #leaders = new Map<RegionId, { readonly node: NodeId; readonly term: number }>();
  /** For each Region, the latest term in which the leader has applied an entry of that term. */
  readonly #ready = new Map<RegionId, number>();
  readonly #down = new Set<NodeId>();
  readonly #answers = new Map<number, TxnKvResponse['result']>();
  #disturbances: Disturbance[] = [];
  /** The calls whose responses are dropped. */
  readonly #muted = new Set<string>();
  #nextRequestId = 900_000_000_000;

  constructor(options: { stores: number; splitAt: string[]; clients: number }) {
    this.#clients = options.clients;
    this.#cluster = this.#start(options);
  }

  async #start(options: { stores: number; splitAt: string[] }): Promise<TestCluster> {
    const { stores, splitAt } = options;
    const region = firstRegion(stores);
    this.#regions.set(region.id, region);
    const cluster = await TestCluster.start({ stores, clients: this.#clients, settings: SETTINGS });
    for (const [rule, text] of ANSWERS) await cluster.writeRule(rule, text);
    cluster.listen = (node, event) => this.#onEvent(node, event);
    for (const { node, event } of cluster.emitted) this.#onEvent(node, event);
    cluster.lose = (from, to, message) => this.#disturbs('lose', from, to, message);
    cluster.holdBack = (from, to, message) => this.#disturbs('hold', from, to, message);
    cluster.watch = (_from, _to, message) => {
      if (message.type === 'txn-response' && message.id >= 900_000_000_000)
        this.#answers.set(message.id, message.result);
    };
    await this.#waitForLeaders(cluster);
    for (const key of splitAt) await this.#split(cluster, key);
    // Wait until PD is up to date and the leaders have their timestamps.
    await cluster.run(1000);
    return cluster;
  }

  #onEvent(node: NodeId, event: TikvEvent): void {
    if (event.type === 'client/op-ended') this.#outcomes.set(event.op, event.outcome);
    else if (event.type === 'raftstore/region-split')
      for (const region of event.regions) {
        const known = this.#regions.get(region.id);
        if (known === undefined || known.epoch.version < region.epoch.version)
          this.#regions.set(region.id, region);
      }
    else if (event.type === 'raftstore/region-merged') {
      if (this.#regions.delete(event.source.id)) this.#regions.set(event.region, event.to);
    } else if (event.type === 'raft/became-leader') {
      const known = this.#leaders.get(event.region);
      if (known === undefined || known.term < event.term)
        this.#leaders.set(event.region, { node, term: event.term });
    } else if (event.type === 'raftstore/applied') {
      const leader = this.#leaders.get(event.region);
      if (leader?.node === node && event.term === leader.term)
        this.#ready.set(event.region, event.term);
    }
  }

  // ---- Regions ---------------------------------------------------------------------------------------------

  #regionOf(key: string): Region {
    const found = [...this.#regions.values()].find((region) => regionHolds(region, encodeKey(key)));
    return must(found, `the Region of ${key}`);
  }

  #readyLeaderOf({ id }: Region): NodeId | null {
    const leader = this.#leaders.get(id);
    if (leader === undefined || this.#down.has(leader.node)) return null;
    return this.#ready.get(id) === leader.term ? leader.node : null;
  }

  #waitForLeaders(cluster: TestCluster): Promise<void> {
    const isLed = () =>
      [...this.#regions.values()].every((region) => this.#readyLeaderOf(region) !== null);
    return cluster.until(isLed, 30_000);
  }

  async #split(cluster: TestCluster, key: string): Promise<void> {
    const region = this.#regionOf(key);
    const leader = must(this.#readyLeaderOf(region), `the leader of Region ${region.id}`);
    const keys = [encodeKey(key)];
    await cluster.admin(leader, { type: 'split', policy: 'usekey', keys }, region.id);
    await cluster.until(() => this.#regionOf(key).startKey === keys[0], 10_000);
    await this.#waitForLeaders(cluster);
  }

  async split(key: string): Promise<void> {
    const cluster = await this.#cluster;
    await this.#split(cluster, key);
    await cluster.run(MOMENT);
  }

  /** Merges the two Regions that meet at this key. */
  async merge(key: string): Promise<void> {
    const cluster = await this.#cluster;
    const { id: target, startKey } = this.#regionOf(key);
    const left = [...this.#regions.values()].find(({ endKey }) => endKey === startKey);
    const { id: region } = must(left, `a Region before ${key}`);
    await cluster.askPd({ type: 'merge-region', region, target });
    await cluster.until(() => !this.#regions.has(region), 10_000);
    await cluster.run(MOMENT);
  }

  async moveLeader(key: string): Promise<void> {
    const cluster = await this.#cluster;
    const region = this.#regionOf(key);
    const leader = must(this.#readyLeaderOf(region), `the leader of Region ${region.id}`);
    const to = must(
      region.peers.find(({ storeId }) => storeNode(storeId) !== leader),
      'another replica',
    );
    await cluster.admin(leader, { type: 'transfer-leader', to: to.storeId }, region.id);
    await cluster.until(() => this.#readyLeaderOf(region) === storeNode(to.storeId), 10_000);
    await cluster.run(MOMENT);
  }

  async killLeader(key: string): Promise<void> {
    const cluster = await this.#cluster;
    const leader = must(this.#readyLeaderOf(this.#regionOf(key)), `the leader of ${key}`);
    await cluster.kill(leader);
    this.#down.add(leader);
    // Forget which Regions the killed store led, because it must be elected again after a restart.
    for (const [id, { node }] of this.#leaders) if (node === leader) this.#leaders.delete(id);
    const { peers } = this.#regionOf(key);
    const alive = peers.filter(({ storeId }) => !this.#down.has(storeNode(storeId)));
    if (alive.length * 2 > peers.length) await this.#waitForLeaders(cluster);
    await cluster.run(MOMENT);
  }

  async restart(): Promise<void> {
    const cluster = await this.#cluster;
    for (const node of this.#down) await cluster.restart(node);
    this.#down.clear();
    await this.#waitForLeaders(cluster);
    await cluster.run(MOMENT);
  }

  // ---- clients ---------------------------------------------------------------------------------------------

  async start(client: number, request: Case): Promise<number> {
    const cluster = await this.#cluster;
    return cluster.request(requestOf(request), `c${client}`);
  }

  outcome(op: number): Case {
    const outcome = this.#outcomes.get(op);
    return outcome === undefined ? null : outcomeOf(outcome);
  }

  async finish(op: number): Promise<Case> {
    const cluster = await this.#cluster;
    await cluster.until(() => this.#outcomes.has(op), HOUR).catch(() => undefined);
    return this.outcome(op);
  }

  async pass(time: 'moment' | 'expiry'): Promise<void> {
    await (await this.#cluster).run(time === 'moment' ? MOMENT : EXPIRY);
  }

  disturb(client: number, how: DisturbanceKind, call: string, key: string): void {
    const calls = CALLS[call] ?? [kebab(call)];
    this.#disturbances.push({ client: `c${client}`, how, calls, key });
  }

  #disturbs(how: 'hold' | 'lose', from: NodeId, to: NodeId, message: NodeMessage): boolean {
    if (message.type === 'txn-response')
      return how === 'lose' && this.#muted.delete(`${to} ${message.id}`);
    if (message.type !== 'txn-request') return false;
    const { request, id } = message;
    const matches = ({ client, calls, key }: Disturbance) =>
      client === from && calls.includes(request.type) && keysIn(request).includes(key);
    const found = this.#disturbances.filter(matches);
    if (found.some((each) => each.how === 'mute')) this.#muted.add(`${from} ${id}`);
    return found.some((each) => each.how === how);
  }

  async heal(client: number): Promise<void> {
    this.#disturbances = this.#disturbances.filter((each) => each.client !== `c${client}`);
    await (await this.#cluster).release(`c${client}`, 'deliver');
  }

  async kill(client: number): Promise<void> {
    const cluster = await this.#cluster;
    await cluster.kill(`c${client}`);
    await cluster.release(`c${client}`, 'drop');
  }

  // ---- locks and garbage -----------------------------------------------------------------------------------

  async locks(): Promise<Case[]> {
    const cluster = await this.#cluster;
    const found: Case[] = [];
    for (const region of this.#regions.values()) {
      const result = await this.#scanLocks(cluster, region);
      if (!result.ok || result.response.type !== 'scan-lock')
        throw new Error(`no locks of Region ${region.id}: ${JSON.stringify(result)}`);
      for (const lock of result.response.locks)
        found.push({
          key: lock.key,
          startTs: lock.lockVersion,
          primary: lock.primary,
          type:
            { PessimisticLock: 'Pessimistic', Del: 'Delete' }[lock.lockType as string] ??
            lock.lockType,
        });
    }
    return found;
  }

  async #scanLocks(cluster: TestCluster, region: Region): Promise<TxnKvResponse['result']> {
    const leader = must(this.#readyLeaderOf(region), `the leader of Region ${region.id}`);
    const peer = region.peers.find(({ storeId }) => storeNode(storeId) === leader);
    const id = this.#nextRequestId++;
    const context = {
      regionId: region.id,
      regionEpoch: region.epoch,
      peer: must(peer, 'the leading peer'),
      term: 0,
    };
    const request = {
      type: 'scan-lock',
      maxTs: 'max',
      startKey: '',
      endKey: null,
      limit: 0,
    } as const;
    const message = { type: 'txn-request', id, context, request } as const;
    const from = `c${this.#clients}`;
    await cluster.inject(leader, { type: 'message', now: cluster.now, from, message });
    await cluster.until(() => this.#answers.has(id), 5000);
    return must(this.#answers.get(id), 'the locks');
  }

  async collect(safePoint: number): Promise<void> {
    const op = await this.start(this.#clients, { type: 'gc', safePoint });
    const outcome = await this.finish(op);
    if (outcome?.status !== 'ok')
      throw new Error(`no garbage is collected: ${JSON.stringify(outcome)}`);
  }
}

const keysIn = (request: TxnRequest): readonly string[] =>
  request.type === 'get'
    ? [request.key]
    : request.type === 'batch-get'
      ? request.keys
      : keysOf(request);

function requestOf(request: Case): ClientRequest {
  const { type, key, value } = request;
  switch (type) {
    case 'begin': {
      const { pessimistic, asyncCommit, onePc, at } = request;
      return {
        type: 'begin',
        name: null,
        ...(pessimistic && { pessimistic }),
        ...(asyncCommit && { asyncCommit }),
        ...(onePc && { onePc }),
        ...(at !== undefined && { at }),
      };
    }
    case 'get':
      return { type: 'txn-get', key };
    case 'put':
      return { type: 'txn-put', key, value };
    case 'delete':
      return { type: 'txn-delete', key };
    case 'batchGet':
      return { type: 'read', keys: request.keys, at: null };
    case 'scan':
      return {
        type: 'txn-scan',
        from: request.from,
        to: request.to,
        limit: request.limit ?? 10_000,
      };
    case 'lock': {
      const { keys, wait = null, onlyIfExists } = request;
      return { type: 'lock', keys, wait, ...(onlyIfExists && { onlyIfExists }) };
    }
    case 'commit':
    case 'rollback':
      return { type, name: null };
    default:
      return request;
  }
}

function outcomeOf(outcome: ClientOutcome): Case {
  if (outcome.status === 'undetermined') return { status: 'undetermined' };
  if (outcome.status === 'ok') return { status: 'ok', ...answerOf(outcome.result) };
  const { why } = outcome;
  return {
    status: 'failed',
    error: why.type === 'txn-refused' ? why.error.kind : (ERRORS[why.type] ?? why.type),
  };
}

function answerOf(result: ClientResult): Case {
  if (result.type === 'lock') return { values: Object.fromEntries(result.values) };
  const { type: _type, ...answer } = result;
  return answer;
}
