// A test harness for Raft peers. Each peer has its own storage and host, and tests choose which messages the network
// drops.
//
// A “Ready” is a batch of work that Raft hands to its host: state to persist, entries to apply and messages to send.

import { bytesOf } from '../../../base/bytes.ts';
import { deepFreeze } from '../../../base/plain.ts';
import { decodeConfChange, type ConfChange } from '../../../tikv/raft/conf-change.ts';
import type { Config } from '../../../tikv/raft/config.ts';
import { isConfChange, NO_LIMIT, type Entry } from '../../../tikv/raft/entry.ts';
import { RaftError, type RaftErrorKind } from '../../../tikv/raft/error.ts';
import type { RaftEvent } from '../../../tikv/raft/event.ts';
import type {
  ConfState,
  HardState,
  Message,
  MessageType,
  ReadState,
  RaftSnapshot,
} from '../../../tikv/raft/message.ts';
import { newRawNode, type RawNode } from '../../../tikv/raft/raw-node.ts';
import type { ProgressInfo } from '../../../tikv/raft/status.ts';
import { newMemStorage, type MemStorage } from '../../../tikv/raft/storage.ts';

export interface BenchOptions extends Partial<Omit<Config, 'id'>> {
  readonly voters?: readonly number[];
  readonly learners?: readonly number[];
  readonly votersOutgoing?: readonly number[];
  readonly learnersNext?: readonly number[];
  readonly autoLeave?: boolean;
  /** The terms of the entries that are already in storage, starting at index 1. */
  readonly log?: readonly number[];
  readonly term?: number;
  readonly vote?: number;
  readonly commit?: number;
  readonly snapshot?: RaftSnapshot;
}

export const conf = (voters: readonly number[], rest: Partial<ConfState> = {}): ConfState => ({
  voters,
  learners: [],
  votersOutgoing: [],
  learnersNext: [],
  autoLeave: false,
  ...rest,
});

export const entry = (term: number, index: number, text = ''): Entry => ({
  entryType: 'EntryNormal',
  term,
  index,
  data: bytesOf(text),
});

/** Builds entries with these terms, starting at index `first`. */
export const entries = (terms: readonly number[], first = 1): Entry[] =>
  terms.map((term, i) => entry(term, first + i));

export const snapshotAt = (
  index: number,
  term: number,
  voters: readonly number[],
  rest: Partial<ConfState> = {},
): RaftSnapshot => ({ data: '', metadata: { confState: conf(voters, rest), index, term } });

export const message = (msgType: MessageType, fields: Partial<Message>): Message => ({
  msgType,
  to: 1,
  from: 2,
  term: 0,
  logTerm: 0,
  index: 0,
  entries: [],
  commit: 0,
  ...fields,
});

/** Returns the kind of `RaftError` that `act` throws, or 'ok'. Other errors propagate. */
export function raftResult(act: () => void): RaftErrorKind | 'ok' {
  try {
    act();
    return 'ok';
  } catch (error) {
    if (error instanceof RaftError) return error.kind;
    throw error;
  }
}

/** A Raft peer with in-memory storage. It processes its Readys only when the test asks it to. */
export class BenchNode {
  readonly id: number;
  readonly store: MemStorage;
  readonly options: BenchOptions;
  raw: RawNode;
  applied: Entry[] = [];
  readStates: ReadState[] = [];
  events: RaftEvent[] = [];

  constructor(id: number, options: BenchOptions = {}) {
    this.id = id;
    this.options = options;
    const { voters = [1, 2, 3], learners, votersOutgoing, learnersNext, autoLeave } = options;
    const rest: Partial<ConfState> = {
      learners: learners ?? [],
      votersOutgoing: votersOutgoing ?? [],
      learnersNext: learnersNext ?? [],
      autoLeave: autoLeave ?? false,
    };
    this.store = newMemStorage(options.snapshot ?? conf(voters, rest));
    const { log = [], term, vote = 0, commit = 0 } = options;
    this.store.append(entries(log, this.store.firstIndex()));
    if (term !== undefined || vote !== 0 || commit !== 0)
      this.store.setHardState({ term: term ?? log.at(-1) ?? 0, vote, commit });
    this.raw = this.#start(options.applied ?? this.store.firstIndex() - 1);
  }

  #start(applied: number): RawNode {
    const { voters, learners, log, term, vote, commit, snapshot, ...config } = this.options;
    return newRawNode(
      {
        electionTick: 10,
        heartbeatTick: 1,
        maxSizePerMsg: NO_LIMIT,
        random: () => 0,
        ...config,
        applied,
        id: this.id,
      },
      this.store,
    );
  }

  /** Restarts the peer from its storage and its applied index. */
  restart(applied = this.raw.status().applied): void {
    this.raw = this.#start(applied);
  }

  get role() {
    return this.raw.raft.role;
  }
  get term() {
    return this.raw.raft.term;
  }
  get vote() {
    return this.raw.raft.vote;
  }
  get leader() {
    return this.raw.raft.leaderId;
  }
  get committed() {
    return this.raw.raft.log.committed;
  }
  get lastIndex() {
    return this.raw.raft.log.lastIndex();
  }
  get hardState(): HardState {
    return this.store.initialState().hardState;
  }

  /** The term of each entry in the log. */
  get terms(): number[] {
    const { log } = this.raw.raft;
    const found: number[] = [];
    for (let i = log.firstIndex(); i <= log.lastIndex(); i++) found.push(log.term(i));
    return found;
  }

  /** The whole log. */
  get log(): readonly Entry[] {
    const { log } = this.raw.raft;
    return log.slice(log.firstIndex(), log.lastIndex() + 1) ?? [];
  }

  /** The data of the applied entries, without the empty ones. */
  get appliedData(): string[] {
    return this.applied.filter((e) => !isConfChange(e) && e.data !== '').map((e) => e.data);
  }

  progress(id: number): ProgressInfo {
    const progress = this.raw.status().progress.get(id);
    if (progress === undefined) throw new Error(`${this.id} knows no progress of ${id}`);
    return progress;
  }

  /** Passes a message to the node's `step`, and returns the messages that it sends in response. */
  step(msg: Message): Message[] {
    this.raw.step(msg);
    return this.handle();
  }

  tick(times = 1): Message[] {
    const out: Message[] = [];
    for (let i = 0; i < times; i++) {
      this.raw.tick();
      out.push(...this.handle());
    }
    return out;
  }

  campaign(): Message[] {
    this.raw.campaign();
    return this.handle();
  }

  propose(...texts: string[]): Message[] {
    for (const text of texts) this.raw.propose('', bytesOf(text));
    return this.handle();
  }

  /** Campaigns and receives every vote. */
  win(): Message[] {
    const requests = this.campaign();
    const { term } = this;
    const out: Message[] = [];
    for (const { to } of requests) {
      const grant = message('MsgRequestVoteResponse', { from: to, to: this.id, term });
      out.push(...this.step(grant));
    }
    return out;
  }

  /** Delivers a successful append response for `index` from peer `from`. */
  acknowledge(from: number, index: number): Message[] {
    const { term, id: to } = this;
    return this.step(message('MsgAppendResponse', { from, to, term, index }));
  }

  /** Handles every Ready by persisting and applying its entries, and returns all outgoing messages. */
  handle(): Message[] {
    const out: Message[] = [];
    while (this.raw.hasReady()) out.push(...this.handleOne());
    this.events.push(...this.raw.takeEvents());
    return out;
  }

  handleOne(): Message[] {
    const ready = deepFreeze(this.raw.ready());
    if (ready.snapshot !== undefined) {
      this.store.applySnapshot(ready.snapshot);
    }
    this.store.append(ready.entries);
    if (ready.hs !== undefined) this.store.setHardState(ready.hs);
    this.readStates.push(...ready.readStates);
    this.#apply(ready.committedEntries);
    const light = deepFreeze(this.raw.advance(ready));
    if (light.commitIndex !== undefined)
      this.store.setHardState({ ...this.hardState, commit: light.commitIndex });
    this.#apply(light.committedEntries);
    this.raw.advanceApply();
    return [...ready.messages, ...ready.persistedMessages, ...light.messages];
  }

  #apply(committed: readonly Entry[]): void {
    for (const one of committed) {
      this.applied.push(one);
      if (isConfChange(one))
        this.store.setConfState(this.raw.applyConfChange(decodeConfChange(one)));
      this.store.setApplied(one.index);
    }
  }
}

/** A network of nodes 1 to n. Messages are delivered immediately unless a test says otherwise. */
export class Bench {
  readonly nodes = new Map<number, BenchNode>();
  readonly #cuts = new Set<string>();
  readonly #ignored = new Set<MessageType>();
  /** Messages delivered since the last clear, in order. */
  delivered: Message[] = [];
  /** A hook that can drop a message. */
  filter: ((m: Message) => boolean) | null = null;

  constructor(nodes: readonly BenchNode[]) {
    for (const node of nodes) this.nodes.set(node.id, node);
  }

  node(id: number): BenchNode {
    const node = this.nodes.get(id);
    if (node === undefined) throw new Error(`there is no node ${id}`);
    return node;
  }

  cut(a: number, b: number): void {
    this.#cuts.add(`${a}>${b}`).add(`${b}>${a}`);
  }

  isolate(id: number): void {
    for (const other of this.nodes.keys()) if (other !== id) this.cut(id, other);
  }

  ignore(type: MessageType): void {
    this.#ignored.add(type);
  }

  recover(): void {
    this.#cuts.clear();
    this.#ignored.clear();
    this.filter = null;
  }

  /** Delivers these messages and all the messages that they trigger. */
  send(messages: readonly Message[]): void {
    const queue = [...messages];
    for (let n = 0; n < queue.length; n++) {
      if (n > 100_000) throw new Error('does not settle');
      const next = queue[n] as Message;
      const target = this.nodes.get(next.to);
      if (target === undefined || this.#isLost(next)) continue;
      this.delivered.push(next);
      raftResult(() => target.raw.step(deepFreeze(next)));
      queue.push(...target.handle());
    }
  }

  #isLost(m: Message): boolean {
    if (this.#cuts.has(`${m.from}>${m.to}`) || this.#ignored.has(m.msgType)) return true;
    return this.filter !== null && !this.filter(m);
  }

  /** Processes every node's pending work until no messages remain. */
  settle(): void {
    for (;;) {
      const out = [...this.nodes.values()].flatMap((node) => node.handle());
      if (out.length === 0) return;
      this.send(out);
    }
  }

  campaign(id: number): void {
    this.node(id).raw.campaign();
    this.settle();
  }

  propose(id: number, ...texts: string[]): void {
    for (const text of texts) this.node(id).raw.propose('', bytesOf(text));
    this.settle();
  }

  changeConf(id: number, change: ConfChange): void {
    this.node(id).raw.proposeConfChange('', change);
    this.settle();
  }

  transfer(from: number, to: number): void {
    this.node(from).raw.transferLeader(to);
    this.settle();
  }

  readIndex(id: number, ctx: string): void {
    this.node(id).raw.readIndex(bytesOf(ctx));
    this.settle();
  }

  tick(id: number, times = 1): void {
    for (let i = 0; i < times; i++) {
      this.node(id).raw.tick();
      this.settle();
    }
  }

  tickAll(times = 1): void {
    for (let i = 0; i < times; i++) {
      for (const node of this.nodes.values()) node.raw.tick();
      this.settle();
    }
  }

  /** Summarizes each node's role and term, as in `1:Leader@1 2:Follower@1`. */
  roles(): string {
    return [...this.nodes.values()].map((n) => `${n.id}:${n.role}@${n.term}`).join(' ');
  }
}

const upTo = (n: number): number[] => Array.from({ length: n }, (_, i) => i + 1);

/** Creates `n` new voters. `options` applies to all of them, and `each` overrides it by node id. */
export function cluster(
  n: number,
  options: BenchOptions = {},
  each: Readonly<Record<number, BenchOptions>> = {},
): Bench {
  const voters = options.voters ?? upTo(n);
  return new Bench(upTo(n).map((id) => new BenchNode(id, { ...options, voters, ...each[id] })));
}

/** Creates a settled cluster in which node 1 leads term 1, with its empty entry at index 1 committed everywhere. */
export function led(n: number, options: BenchOptions = {}): Bench {
  const bench = cluster(n, options);
  bench.campaign(1);
  return bench;
}
