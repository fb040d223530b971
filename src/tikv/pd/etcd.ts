// One member's copy of the state that a PD group replicates. It uses the same Raft core as a Region, with a state
// machine that has three kinds of request. The real PD embeds etcd for this. (etcd: server/etcdserver/{raft,apply}.go;
// PD: pkg/election/leadership.go)

import type { Plain } from '../../base/plain.ts';
import type { Rng } from '../../base/rng.ts';
import type { Settings } from '../config.ts';
import { putOp, type DiskImage, type DiskKey, type DiskOp } from '../disk.ts';
import { parseNodeId, pdNodes, type Micros, type NodeId } from '../ids.ts';
import type { Sink } from '../outbox.ts';
import type { Entry } from '../raft/entry.ts';
import { RaftError } from '../raft/error.ts';
import type { Message } from '../raft/message.ts';
import { loadRawNode, newRawNode, type RawNode, type Ready } from '../raft/raw-node.ts';
import { raftConfigOf } from '../raftstore/raft-config.ts';
import { EtcdStorage } from './etcd-storage.ts';
import type { PdEvent } from './event.ts';
import { deleteByRevision } from './group-rules.ts';
import type { KnownLeader, PdRaftMessage } from './message.ts';

const LEADER_KEY = 'leader';
/** At most this many messages wait for one write. The rest are dropped, which is safe because Raft retries. */
const HELD_MAX = 64;

export type EtcdRequest =
  /** Creates the leader key, unless it already exists. `at` is the time of the proposal on the member's own clock. */
  | { readonly type: 'campaign'; readonly member: NodeId; readonly at: Micros }
  /** Deletes the leader key if it still has this revision. A null revision deletes it unconditionally. */
  | { readonly type: 'delete-leader'; readonly revision: number | null }
  /**
   * Carries a batch of the PD leader's writes, and `write` is the sequence number of the last one. The batch takes
   * effect only if the leader key still has this revision, so a deposed leader cannot change anything.
   */
  | {
      readonly type: 'txn';
      readonly revision: number;
      readonly write: number;
      readonly ops: readonly DiskOp[];
    };

/** A request that took effect. */
export interface Applied {
  readonly request: EtcdRequest;
  readonly index: number;
  readonly term: number;
}

/** A write that is being synced, with the last Ready that it covers and the messages that are waiting for it. */
export interface Unsynced {
  readonly write: number;
  readonly since: Micros;
  ready: number;
  held: readonly Message[];
}

export interface EtcdOptions {
  readonly id: NodeId;
  readonly sink: Sink<PdRaftMessage, PdEvent>;
  readonly settings: Settings;
  readonly rng: Rng;
}

export type SavedEtcd = ReturnType<Etcd['save']>;

const numberOf = (member: NodeId): number => parseNodeId(member)?.number ?? 0;

export class Etcd {
  readonly #sink: EtcdOptions['sink'];
  readonly #members: readonly NodeId[];
  readonly #storage: EtcdStorage;
  readonly #node: RawNode;
  #unsynced: Unsynced[];
  /** When this member last won a Raft election. */
  electedAt: Micros;
  /**
   * The last time at which a majority is known to have accepted this member as its leader, or null if none has in the
   * current term. The member's lease is measured from this time.
   */
  confirmedAt: Micros | null;

  constructor(options: EtcdOptions, disk: DiskImage, saved?: Omit<SavedEtcd, 'disk'>) {
    const { id, sink, settings, rng } = options;
    this.#sink = sink;
    this.#members = pdNodes(settings['pd.members']);
    this.#storage = new EtcdStorage(disk, this.#members.length);
    // Switching off a Raft rule affects only the stores. PD's own Raft always follows every rule.
    const config = {
      ...raftConfigOf(settings, rng, []),
      id: numberOf(id),
      applied: this.#storage.applied,
      trace: false,
      preVote: true,
      checkQuorum: true,
      skipBcastCommit: false,
      // In etcd, the longest election timeout is always twice the shortest.
      maxElectionTick: 2 * settings['raftstore.raft-election-timeout-ticks'],
      // Lease renewals already send heartbeats, so Raft's own heartbeats can be as infrequent as possible.
      heartbeatTick: settings['raftstore.raft-election-timeout-ticks'] - 1,
    };
    this.#node =
      saved === undefined
        ? newRawNode(config, this.#storage)
        : loadRawNode(config, this.#storage, saved.node);
    this.#unsynced = (saved?.unsynced ?? []).map((each) => ({ ...each }));
    this.electedAt = saved?.electedAt ?? 0;
    this.confirmedAt = saved?.confirmedAt ?? null;
  }

  get rows(): ReadonlyMap<DiskKey, Plain> {
    return this.#storage.rows;
  }

  /** The leader key, according to the entries that this member has applied. */
  get key(): KnownLeader {
    return (this.rows.get(LEADER_KEY) as unknown as KnownLeader | undefined) ?? NO_LEADER;
  }

  get term(): number {
    return this.#node.raft.term;
  }

  get isLeader(): boolean {
    return this.#node.raft.role === 'Leader';
  }

  /**
   * Whether this member is the Raft leader, has applied everything from earlier terms, and is not transferring its
   * leadership.
   */
  get isInCharge(): boolean {
    const isCurrent = this.#storage.term(this.#storage.applied) === this.term;
    return this.isLeader && isCurrent && this.#node.raft.leadTransferee === 0;
  }

  /** The time at which the oldest unfinished sync began, or null if none is in progress. */
  get writingSince(): Micros | null {
    return this.#unsynced[0]?.since ?? null;
  }

  tick(): void {
    this.#node.tick();
  }

  campaign(): void {
    this.#node.campaign();
  }

  /** Sends heartbeats to the followers. If `isInCharge` is true, answers from a majority renew this member's lease. */
  keepAlive(): void {
    if (this.isInCharge) this.#node.readIndex(`${this.term}/${this.#sink.now}`);
    else this.#node.ping();
  }

  onMessage({ message }: PdRaftMessage): void {
    unlessRefused(() => this.#node.step(message));
  }

  /** Proposes a request, which a follower forwards to the leader. The proposal may be lost without notice. */
  propose(request: EtcdRequest): void {
    unlessRefused(() => this.#node.propose('', JSON.stringify(request)));
  }

  /** Chooses the other member with the most complete log. In a tie, it prefers one that has responded recently. */
  successor(): NodeId {
    const { id, tracker } = this.#node.raft;
    const next = (peer: number) => (peer - id + this.#members.length) % this.#members.length;
    const [best] = tracker.peers
      .filter((peer) => peer.id !== id)
      .toSorted(
        (a, b) =>
          b.matched - a.matched ||
          Number(b.recentActive) - Number(a.recentActive) ||
          next(a.id) - next(b.id),
      );
    return this.#members[best!.id - 1]!;
  }

  transferTo(member: NodeId): void {
    this.#node.transferLeader(numberOf(member));
  }

  onPersisted(write: number): void {
    for (const { ready, held } of this.#unsynced.filter((each) => each.write <= write)) {
      this.#node.onPersistReady(ready);
      this.#send(held);
    }
    this.#unsynced = this.#unsynced.filter((each) => each.write > write);
  }

  /**
   * Writes, sends and applies what Raft has ready. Returns the requests that took effect, or null if nothing was ready.
   */
  handleReady(): Applied[] | null {
    const node = this.#node;
    if (!node.hasReady()) return null;
    const ready = node.ready();
    const termBefore = this.#storage.initialState().hardState.term;
    this.#send(ready.messages);
    const write = this.#persist(ready);
    node.advanceAppendAsync(ready);
    if (write !== null) this.#unsynced.push({ write, since: this.#sink.now, ready: 0, held: [] });
    this.#holdUntilDurable(ready);
    if (ready.ss !== undefined || this.term !== termBefore) this.#onRoleChanged();
    for (const { requestCtx } of ready.readStates) {
      const [term, at = 0] = requestCtx.split('/').map(Number);
      if (term === this.term) this.confirm(at);
    }
    const applied = ready.committedEntries.flatMap((entry) => this.#apply(entry));
    node.advanceApplyTo(this.#storage.applied);
    // A snapshot travels as a single message, so it is reported as finished at once. If the message is lost, the
    // follower rejects the next append, and the leader sends another snapshot.
    for (const { msgType, to } of [...ready.messages, ...ready.persistedMessages])
      if (msgType === 'MsgSnapshot') node.reportSnapshot(to, 'Finish');
    return applied;
  }

  /** Records that a majority still followed this member at time `at`. */
  confirm(at: Micros): void {
    this.confirmedAt = Math.max(this.confirmedAt ?? at, at);
  }

  #onRoleChanged(): void {
    const { role, term } = this.#node.raft;
    this.confirmedAt = null;
    if (this.isLeader) this.electedAt = this.#sink.now;
    this.#sink.emit({ type: 'pd/member-changed', role, term });
  }

  /**
   * Writes a Ready to disk. Returns the write's sequence number if it needs a sync, and null otherwise. All writes
   * share one queue, so they reach the disk in order.
   */
  #persist({ snapshot, entries, hs, mustSync }: Ready): number | null {
    const storage = this.#storage;
    const ops = [
      ...(snapshot === undefined ? [] : storage.install(snapshot)),
      ...storage.append(entries),
      ...(hs === undefined ? [] : [storage.setHardState(hs)]),
    ];
    if (ops.length === 0) return null;
    const write = this.#sink.write('kv', mustSync, ops);
    return mustSync ? write : null;
  }

  /** Holds back votes and acknowledgments until all earlier writes are durable. */
  #holdUntilDurable({ number, persistedMessages }: Ready): void {
    const last = this.#unsynced.at(-1);
    if (last === undefined) {
      this.#node.onPersistReady(number);
      return this.#send(persistedMessages);
    }
    last.ready = number;
    last.held = [...last.held, ...persistedMessages].slice(0, HELD_MAX);
  }

  #send(messages: readonly Message[]): void {
    for (const message of messages)
      this.#sink.send(this.#members[message.to - 1]!, { type: 'pd-raft', message });
  }

  #apply({ index, term, data }: Entry): Applied[] {
    const request = data === '' ? null : (JSON.parse(data) as EtcdRequest);
    const changes = request === null ? null : changesOf(request, this.key, index);
    this.#sink.write('kv', false, this.#storage.apply(index, changes ?? []));
    return request === null || changes === null ? [] : [{ request, index, term }];
  }

  save() {
    const { electedAt, confirmedAt } = this;
    const disk = this.#storage.image();
    const node = this.#node.save();
    return { disk, node, unsynced: this.#unsynced, electedAt, confirmedAt };
  }
}

const NO_LEADER: KnownLeader = { leader: null, revision: 0 };

/** Returns the changes that a request makes to the state, or null if its condition is not met. */
export function changesOf(
  request: EtcdRequest,
  key: KnownLeader,
  index: number,
): readonly DiskOp[] | null {
  if (request.type === 'txn') return request.revision === key.revision ? request.ops : null;
  if (request.type === 'campaign') {
    const won: KnownLeader = { leader: request.member, revision: index };
    return key.leader === null ? [putOp('meta', LEADER_KEY, won)] : null;
  }
  const seenRevision = request.revision;
  const mayDelete =
    seenRevision === null ||
    deleteByRevision.holds({ seenRevision, currentRevision: key.revision });
  return mayDelete ? [{ type: 'delete', store: 'meta', key: LEADER_KEY }] : null;
}

/** Runs a Raft step and ignores a refusal, such as a proposal dropped for lack of a leader. The sender will retry. */
function unlessRefused(step: () => void): void {
  try {
    step();
  } catch (error) {
    if (!(error instanceof RaftError)) throw error;
  }
}
