// Runs one storm (randomized fault test): injects faults into a cluster, lets it recover, checks the result, and replays
// the recording.
// Untranslated file: its findings report bugs in Loom, and `loom storm` prints them.

import { startInMemory } from '../../lab/in-memory/in-memory.ts';
import type { ClusterLab } from '../../lab/lab.ts';
import { leaderOf, replicasOf } from '../../projections/topics/cluster/selectors.ts';
import type { World } from '../../projections/state/world.ts';
import type { ClusterConfig } from '../../sim/cluster-config.ts';
import type { Command } from '../../sim/command.ts';
import type { Conductor } from '../../sim/conductor.ts';
import { InvariantMonitor } from '../../sim/judges/invariant-monitor.ts';
import { OperationHistory } from '../../sim/judges/operation-history.ts';
import type { Violation } from '../../sim/judges/judge.ts';
import { checkLinearizable } from '../../sim/judges/linearizable.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import { sameId, type RecordId } from '../../sim/record-id.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { Recording } from '../../sim/recording.ts';
import type { ClientOutcome, ClientRequest } from '../../tikv/client/request.ts';
import type { DiskImage } from '../../tikv/disk.ts';
import type { NodeId, RegionId } from '../../tikv/ids.ts';
import type { PdCommand } from '../../tikv/pd/command.ts';
import type { Region } from '../../tikv/raftstore/region.ts';
import { isTombstone, operationsLeft } from './progress.ts';
import { replayProblem } from './replays.ts';
import { fastPathProblem } from './fast-paths.ts';
import { NEWEST_EDITION } from '../../tikv/editions.ts';

/** A sentence that describes a violated guarantee. */
export type StormViolation = string;

/**
 * The causes of two violations that real TiKV has too. A late MsgTimeoutNow can elect a leader while the old one still
 * holds its lease, and a pessimistic transaction can lose an update to a key that it did not lock.
 */
export const KNOWN_CAUSES = ['lateTimeoutNow', 'missingLock'] as const;
export type KnownCause = (typeof KNOWN_CAUSES)[number];

export function knownCauseOf({ judge, facts }: Violation): KnownCause | null {
  if (judge === 'inv:R14' && facts.lateTimeoutNow === true) return 'lateTimeoutNow';
  // A missing lock can trip either invariant, because a lost update with an equal commit_ts also overwrites the other
  // version.
  return (judge === 'inv:M7' || judge === 'inv:M8') && facts.missingLock === true
    ? 'missingLock'
    : null;
}

export interface StormKind {
  readonly cluster: ClusterConfig;
  /** Called with every batch of new records. */
  readonly watch?: (records: readonly JournalRecord[]) => void;
  /** Runs one round of the storm: advances time a little, and may send requests or inject faults. */
  act(storm: Storm): Promise<void>;
  isOver(storm: Storm): boolean;
  /** If true, the storm's recording is not checked by a replay. */
  readonly isRunOnce?: boolean;
  /** The limit on the number of journal records. A storm that reaches it is stopped, and fails. */
  readonly recordsMax?: number;
  /** Returns a violation's known cause, if any. Such a violation is counted, but does not fail the storm. */
  readonly knownCause?: (violation: Violation) => KnownCause | null;
  /** Undoes the faults that `Storm.mend` does not handle. It is called once, when fault injection is over. */
  readonly clear?: (storm: Storm) => Promise<void>;
  /** Ends any work that would never finish by itself. It is called repeatedly while the cluster recovers. */
  readonly finish?: (storm: Storm) => Promise<void>;
  /** Runs the final checks that are specific to this kind of storm, after the faults have ended. */
  afterwards(storm: Storm): Promise<readonly StormViolation[]>;
}

export interface StormResult {
  readonly breaches: readonly StormViolation[];
  readonly recording: Recording;
  readonly hash: string;
  readonly counts: StormCounts;
}

export class StormCounts {
  records = 0;
  /** How long the storm ran, in virtual microseconds. */
  time = 0;
  commands = 0;
  regions = 0;
  kills = 0;
  elections = 0;
  /** How many leaders and replicas PD's balance schedulers have moved. */
  leaderMoves = 0;
  regionMoves = 0;
  /** Histories that the linearizability check gave up on, because they had too many possible orderings. */
  undecided = 0;
  ok = 0;
  failed = 0;
  undetermined = 0;
  lateTimeoutNow = 0;
  missingLock = 0;
  /** Stale reads served by a follower or learner, by the leader's local data, or by falling back to a lease or quorum read. */
  staleAtFollowers = 0;
  staleAtLeader = 0;
  staleFellBack = 0;
  /** Stale reads that had to succeed, because each of their keys had a replica that could serve it throughout. */
  staleOwed = 0;
}

/** How long the cluster may take to recover after the faults have ended. */
const RECOVERY_LIMIT = 120_000_000;
/** One batch in this many goes to `fastPathProblem`. Checking every batch would make a storm about a third slower. */
const BATCHES_PER_SAMPLE = 11;

/** Runs a randomized fault test to its end, lets the cluster recover, and checks the result. */
export async function playStorm(seed: number, kind: StormKind): Promise<StormResult> {
  const storm = await Storm.start(seed, kind.cluster, kind.watch);
  storm.recordsMax = kind.recordsMax ?? Infinity;
  if (kind.knownCause !== undefined) storm.knownCause = kind.knownCause;
  while (!kind.isOver(storm) && !storm.isCutOff) await kind.act(storm);
  // After a violation, the replicas may have diverged for good, so there is no point in waiting for them to agree.
  if (storm.isSpoiled) return storm.buildResult([], kind.isRunOnce);
  await kind.clear?.(storm);
  if (storm.breaches.length > 0) return storm.buildResult([], kind.isRunOnce);
  const stuck = await storm.calm(async () => kind.finish?.(storm));
  const found = stuck === null ? await kind.afterwards(storm) : [stuck];
  return storm.buildResult([...found, await storm.waitForReplicas()], kind.isRunOnce);
}

/** Plays a storm until its first violation or its end, and skips the recovery phase and the replay. */
export async function playToViolation(seed: number, kind: StormKind): Promise<StormResult> {
  const storm = await Storm.start(seed, kind.cluster, kind.watch);
  while (!kind.isOver(storm) && storm.breaches.length === 0) await kind.act(storm);
  return storm.buildResult([], true);
}

/** A cluster under random faults, together with the invariant checkers that read its journal. */
export class Storm {
  readonly counts = new StormCounts();
  /** The invariant violations found so far, and other signs of a bug in Loom, such as a panic. */
  readonly breaches: StormViolation[] = [];
  readonly #monitor = new InvariantMonitor();
  readonly #operationHistory = new OperationHistory();
  /**
   * Replicas that the storm told to request a snapshot, and that are still waiting for it. Such a replica acknowledges
   * no entries. If a restarted leader needs it for a majority, that leader can never produce the snapshot. Only
   * restarting the replica breaks this deadlock, so `mend` does that.
   */
  #requesters: readonly { readonly node: NodeId; readonly region: RegionId }[] = [];
  /** The latest command's record id if it told a replica to request a snapshot, or else null. */
  #snapshotCommand: RecordId | null = null;

  recordsMax = Infinity;
  knownCause: (violation: Violation) => KnownCause | null = () => null;

  readonly #hosts = memoryHosts();
  #lab!: ClusterLab;
  #batches = 0;

  /** Starts a cluster in memory. `watch` receives each batch of journal records after the invariant checkers. */
  static async start(
    seed: number,
    cluster: ClusterConfig,
    watch: (records: readonly JournalRecord[]) => void = () => undefined,
    edition: number = NEWEST_EDITION,
  ): Promise<Storm> {
    const storm = new Storm();
    const onRecords = (records: readonly JournalRecord[]): void => {
      storm.#take(records);
      watch(records);
    };
    storm.#lab = await startInMemory({ seed, cluster, edition, onRecords, hosts: storm.#hosts });
    return storm;
  }

  get conductor(): Conductor {
    return this.#lab.conductor;
  }

  get world(): World {
    return this.#lab.world;
  }

  /** Returns what each node's disk holds now. Unsynced writes reach the disk after half a second. */
  disks(): ReadonlyMap<NodeId, DiskImage> {
    return new Map(this.#hosts.images());
  }

  /** Whether continuing would prove nothing: a guarantee was violated, or a late MsgTimeoutNow allows outdated reads. */
  get isSpoiled(): boolean {
    return this.breaches.length > 0 || this.counts.lateTimeoutNow > 0;
  }

  get isCutOff(): boolean {
    return this.conductor.records >= this.recordsMax;
  }

  #take(records: readonly JournalRecord[]): void {
    this.#operationHistory.observe(records);
    for (const violation of this.#monitor.observe(records)) {
      const { judge, record, text } = violation;
      const cause = this.knownCause(violation);
      if (cause === null) this.breaches.push(`${judge} at record ${record}: ${text}`);
      else this.counts[cause] += 1;
    }
    const mismatch = this.#batches++ % BATCHES_PER_SAMPLE === 0 ? fastPathProblem(records) : null;
    if (mismatch !== null) this.breaches.push(mismatch);
    const { counts } = this;
    for (const record of records) {
      const { n, event } = record;
      this.#trackSnapshots(record);
      if (event.type === 'node/panicked')
        this.breaches.push(`record ${n}: ${event.node} stopped with a bug: ${event.message}`);
      else if (event.type === 'node/killed') counts.kills += 1;
      else if (event.type === 'raft/became-leader') counts.elections += 1;
      else if (event.type === 'client/op-ended') counts[event.outcome.status] += 1;
      else if (event.type === 'pd/operator-ended' && event.status === 'SUCCESS') {
        if (event.desc === 'balance-leader-scheduler') counts.leaderMoves += 1;
        if (event.desc === 'balance-region-scheduler') counts.regionMoves += 1;
      }
    }
  }

  #trackSnapshots({ event, id, cause }: JournalRecord): void {
    if (event.type === 'command/given') {
      const { command } = event;
      const isSnapshotRequest =
        command.type === 'admin' && command.request.type === 'request-snapshot';
      this.#snapshotCommand = isSnapshotRequest ? id : null;
    } else if (event.type === 'raft/snapshot-requested') {
      if (cause !== null && this.#snapshotCommand !== null && sameId(cause, this.#snapshotCommand))
        this.#requesters = [...this.#requesters, { node: id.node, region: event.region }];
    } else if (event.type === 'node/booted')
      this.#requesters = this.#requesters.filter(({ node }) => node !== event.node);
    else if (event.type === 'raft/snapshot-restored' || event.type === 'raftstore/peer-destroyed')
      this.#requesters = this.#requesters.filter(
        ({ node, region }) => node !== id.node || region !== event.region,
      );
  }

  /** Ends all faults and waits for all operations to finish. Returns what went wrong, or null. */
  async calm(finish?: () => Promise<void>): Promise<StormViolation | null> {
    await this.mend();
    const left = await this.settle('', () => operationsLeft(this.world).length === 0, finish);
    return left === null ? null : `${operationsLeft(this.world).join('; ')}${left}`;
  }

  /** Undoes every fault and stops every load. The nodes in `leftDown` are not restarted. */
  async mend(leftDown: readonly NodeId[] = []): Promise<void> {
    const { conductor, world } = this;
    for (const { node } of this.#requesters) await conductor.give({ type: 'kill', node });
    for (const { id, status } of Object.values(world.nodes)) {
      await conductor.give({ type: 'disk', node: id, fault: { type: 'none' } });
      if (status === 'paused') await conductor.give({ type: 'resume', node: id });
      if (status === 'down' && !leftDown.includes(id))
        await conductor.give({ type: 'restart', node: id });
    }
    await conductor.give({ type: 'heal', node: null });
    await conductor.give({ type: 'release', message: null });
    for (const { from, to, changed } of Object.values(world.links))
      if (changed) await conductor.give(usualLink(from, to));
    for (const [client, { load }] of Object.entries(world.clients))
      if (load !== null) await conductor.give({ type: 'load-stop', client });
  }

  /**
   * Advances time until the condition holds, and returns null. On a timeout, it returns `message` followed by the reason.
   * Callers pass an empty `message` to get only that suffix.
   */
  async settle(
    message: string,
    condition: () => boolean,
    meanwhile?: () => Promise<void>,
  ): Promise<StormViolation | null> {
    const { conductor } = this;
    const limit = conductor.now + RECOVERY_LIMIT;
    for (;;) {
      await meanwhile?.();
      if (condition()) return null;
      if (this.isCutOff) return `${message} when the storm was cut off`;
      if (conductor.now >= limit) return `${message} after ${RECOVERY_LIMIT / 1_000_000} s of calm`;
      await conductor.advance(conductor.now + 100_000);
    }
  }

  async giveAll(commands: readonly Command[]): Promise<void> {
    for (const command of commands) await this.conductor.give(command);
  }

  async askPd(request: PdCommand): Promise<void> {
    await this.conductor.give({ type: 'pd', request });
  }

  /** Has a client run the requests one at a time. Returns the last outcome, or null if a request never ends. */
  async ask(client: NodeId, requests: readonly ClientRequest[]): Promise<ClientOutcome | null> {
    let last: ClientOutcome | null = null;
    for (const request of requests) {
      const result = await this.conductor.give({ type: 'request', client, request });
      const op = result.ok ? result.op : null;
      const find = () => this.world.clients[client]?.ended.find((each) => each.op === op);
      if ((await this.settle('it stays open', () => find() !== undefined)) !== null) return null;
      last = find()?.outcome ?? null;
    }
    return last;
  }

  /** Waits until all replicas have caught up and the Regions cover the key space exactly once. Returns a problem, or null. */
  async waitForReplicas(): Promise<StormViolation | null> {
    const { world } = this;
    const regions = () => Object.values(world.regions).map(({ region }) => region.id);
    const isCaughtUp = () => regions().every((region) => isRegionCaughtUp(world, region));
    const led = () => regions().flatMap((region) => leaderOf(world, region)?.described ?? []);
    const lagging = await this.settle('the replicas are not equal', isCaughtUp);
    if (lagging !== null) return lagging;
    const timeout = await this.settle('', () => tilingProblem(led()) === null);
    return timeout === null ? null : tilingProblem(led());
  }

  /** The violations so far, including an operation history that is not linearizable. */
  verdict(): readonly StormViolation[] {
    const order = checkLinearizable(this.#operationHistory.entries());
    this.counts.undecided = Number(order.verdict === 'undecided');
    return order.verdict === 'violated' ? [...this.breaches, order.text] : this.breaches;
  }

  /** Builds the storm's result, adding the violations in `found`. Also checks the replay, unless `isRunOnce` is set. */
  async buildResult(
    found: readonly (StormViolation | null)[],
    isRunOnce = false,
  ): Promise<StormResult> {
    const { conductor, counts } = this;
    const verdict = this.verdict();
    const recording = conductor.recording();
    const hash = conductor.hash();
    Object.assign(counts, {
      commands: recording.commands.length,
      regions: Object.keys(this.world.regions).length,
      records: conductor.records,
      time: conductor.now,
    });
    const replayError = isRunOnce ? null : await replayProblem(recording, hash);
    const cutOff = this.isCutOff ? `the storm was cut off at ${this.recordsMax} records` : null;
    const all = [...verdict, ...found, cutOff, replayError];
    return { breaches: all.filter((problem) => problem !== null), recording, hash, counts };
  }
}

export const usualLink = (from: string, to: string) =>
  ({
    type: 'link',
    from,
    to,
    latency: 30_000,
    jitter: 10_000,
    lossPerMillion: 0,
    duplicatePerMillion: 0,
    reorderPerMillion: 0,
  }) as const;

/** Whether every replica on a running store has applied the leader's whole log. */
function isRegionCaughtUp(world: World, region: RegionId): boolean {
  const leader = leaderOf(world, region);
  if (leader === null) return false;
  return replicasOf(world, region).every(
    (replica) =>
      world.nodes[replica.store]?.status !== 'up' ||
      isTombstone(world, replica.store) ||
      replica.applied === leader.log.lastIndex,
  );
}

/** Checks that the Regions cover the key space exactly once. Describes the first gap or overlap, or returns null. */
export function tilingProblem(regions: readonly Region[]): StormViolation | null {
  const sorted = regions.toSorted((a, b) => (a.startKey < b.startKey ? -1 : 1));
  let nextStartKey: string | null = '';
  for (const { id, startKey, endKey } of sorted) {
    if (nextStartKey !== startKey) return `Region ${id} begins where no other one ends`;
    nextStartKey = endKey === '' ? null : endKey;
  }
  return nextStartKey === null ? null : 'nobody owns the end of the key space';
}
