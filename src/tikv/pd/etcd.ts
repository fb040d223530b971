// The replicated rows of a PD group, as one member runs them: the same Raft core as a Region's, and a state machine with
// three requests. PD embeds etcd for this. (etcd: server/etcdserver/{raft,apply}.go; PD: pkg/election/leadership.go)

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
import { decide } from '../rules/decide.ts';
import { EtcdStorage } from './etcd-storage.ts';
import type { PdEvent } from './event.ts';
import { deleteByRevision } from './group-rules.ts';
import type { KnownLeader, PdRaftMessage } from './message.ts';

const LEADER_KEY = 'leader';
/** Messages that wait for one write. Raft sends again what is dropped beyond that. */
const HELD_MAX = 64;

export type EtcdRequest =
  /** Writes the leader's key, unless there is one. `at` is the member's own time. */
  | { readonly type: 'campaign'; readonly member: NodeId; readonly at: Micros }
  /** Deletes the key if it still has this revision. Null: whichever it has. */
  | { readonly type: 'delete-leader'; readonly revision: number | null }
  /** The leader's writes up to number `write`. They count only while its key stands. */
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

/** A synced write under way, the last Ready that it completes, and the promises that wait for it. */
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
  /** A majority has followed this member at this time or later, in its present term. */
  confirmedAt: Micros | null;

  constructor(options: EtcdOptions, disk: DiskImage, saved?: Omit<SavedEtcd, 'disk'>) {
    const { id, sink, settings, rng } = options;
    this.#sink = sink;
    this.#members = pdNodes(settings['pd.members']);
    this.#storage = new EtcdStorage(disk, this.#members.length);
    // The switches for a Region's Raft are for stores: PD's Raft always follows every rule.
    const config = {
      ...raftConfigOf(settings, rng, []),
      id: numberOf(id),
      applied: this.#storage.applied,
      trace: false,
      preVote: true,
      checkQuorum: true,
      skipBcastCommit: false,
      // etcd has no setting for the longest timeout.
      maxElectionTick: 2 * settings['raftstore.raft-election-timeout-ticks'],
      // The rounds that renew the lease are the heartbeats.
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

  /** The leader's key, as far as this member has applied. */
  get key(): KnownLeader {
    return (this.rows.get(LEADER_KEY) as unknown as KnownLeader | undefined) ?? NO_LEADER;
  }

  get term(): number {
    return this.#node.raft.term;
  }

  get isLeader(): boolean {
    return this.#node.raft.role === 'Leader';
  }

  /** It leads Raft, is not handing over, and has applied all that earlier leaders committed. */
  get isInCharge(): boolean {
    const isCurrent = this.#storage.term(this.#storage.applied) === this.term;
    return this.isLeader && isCurrent && this.#node.raft.leadTransferee === 0;
  }

  /** Since when the oldest synced write is under way; null: none is. */
  get writingSince(): Micros | null {
    return this.#unsynced[0]?.since ?? null;
  }

  tick(): void {
    this.#node.tick();
  }

  campaign(): void {
    this.#node.campaign();
  }

  /** Asks the followers whether this member still leads. */
  keepAlive(): void {
    if (this.isInCharge) this.#node.readIndex(`${this.term}/${this.#sink.now}`);
    else this.#node.ping();
  }

  onMessage({ message }: PdRaftMessage): void {
    unlessRefused(() => this.#node.step(message));
  }

  /** A follower forwards it. It may be lost. */
  propose(request: EtcdRequest): void {
    unlessRefused(() => this.#node.propose('', JSON.stringify(request)));
  }

  /** The other member that has most of the log, preferring those that answer. */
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

  /** Writes, sends and applies what Raft has ready. Null: there was nothing. */
  handleReady(): Applied[] | null {
    const node = this.#node;
    if (!node.hasReady()) return null;
    const ready = node.ready();
    const before = this.#storage.initialState().hardState.term;
    this.#send(ready.messages);
    const write = this.#store(ready);
    node.advanceAppendAsync(ready);
    if (write !== null) this.#unsynced.push({ write, since: this.#sink.now, ready: 0, held: [] });
    this.#hold(ready);
    if (ready.ss !== undefined || this.term !== before) this.#noteRole();
    for (const { requestCtx } of ready.readStates) {
      const [term, at = 0] = requestCtx.split('/').map(Number);
      if (term === this.term) this.confirm(at);
    }
    const applied = ready.committedEntries.flatMap((entry) => this.#apply(entry));
    node.advanceApplyTo(this.#storage.applied);
    // A snapshot is one message here. If it is lost, the follower rejects the next append and gets another.
    for (const { msgType, to } of [...ready.messages, ...ready.persistedMessages])
      if (msgType === 'MsgSnapshot') node.reportSnapshot(to, 'Finish');
    return applied;
  }

  confirm(at: Micros): void {
    this.confirmedAt = Math.max(this.confirmedAt ?? at, at);
  }

  #noteRole(): void {
    const { role, term } = this.#node.raft;
    this.confirmedAt = null;
    if (this.isLeader) this.electedAt = this.#sink.now;
    this.#sink.emit({ type: 'pd/member-changed', role, term });
  }

  /** Returns the number of the write if it is synced. All writes share one queue, so the disk keeps their order. */
  #store({ snapshot, entries, hs, mustSync }: Ready): number | null {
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

  /** Votes and acknowledgments leave once everything before them is durable. */
  #hold({ number, persistedMessages }: Ready): void {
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

/** What a request does to the rows. Null: its condition does not hold. */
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
    decide(deleteByRevision, { seenRevision, currentRevision: key.revision }, []).holds;
  return mayDelete ? [{ type: 'delete', store: 'meta', key: LEADER_KEY }] : null;
}

/** Raft drops a proposal while it knows no leader. Whoever made it asks again. */
function unlessRefused(step: () => void): void {
  try {
    step();
  } catch (error) {
    if (!(error instanceof RaftError)) throw error;
  }
}
