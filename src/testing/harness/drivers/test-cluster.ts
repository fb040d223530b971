// An in-memory cluster for testing nodes. It uses the real simulator, and can also do things that no command can: drop
// messages that match any predicate, wipe a disk, and inject an input into a node.

import { refusalWords } from '../../../projections/topics/commands/refusal-words.ts';
import { Conductor } from '../../../sim/conductor.ts';
import type { DiskFault } from '../../../sim/disk.ts';
import type { Command } from '../../../sim/command.ts';
import { memoryHosts } from '../../../sim/memory-hosts.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import type { RecordId } from '../../../sim/record-id.ts';
import type { SettingChanges } from '../../../tikv/config.ts';
import type { ClientOutcome, ClientRequest } from '../../../tikv/client/request.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';
import { createNode, type NodeOptions } from '../../../tikv/node/create-node.ts';
import type { TikvEvent } from '../../../tikv/node/event.ts';
import type { NodeMessage } from '../../../tikv/node/message.ts';
import type { DiskImage, Node, NodeInput } from '../../../tikv/node/node.ts';
import type { PdCommand } from '../../../tikv/pd/command.ts';
import type { AdminRequest } from '../../../tikv/raftstore/admin-command.ts';
import { withSaves } from './replays.ts';

export interface ClusterOptions {
  readonly stores?: number;
  readonly clients?: number;
  readonly seed?: number;
  readonly settings?: SettingChanges;
  /** Rules that are switched off. */
  readonly broken?: readonly string[];
  /** Receives every journal record. */
  readonly onRecords?: (records: readonly JournalRecord[]) => void;
}

/** Makes every message and every fsync take a fixed time. */
const NO_JITTER = {
  'network.latency': 10,
  'network.jitter': 0,
  'disk.fsync': 5,
  'disk.fsync-jitter': 0,
} as const;

export class TestCluster {
  readonly emitted: { readonly node: NodeId; readonly event: TikvEvent }[] = [];
  /** Matching messages are dropped. */
  lose: (from: NodeId, to: NodeId, message: NodeMessage) => boolean = () => false;
  /** Matching messages are held until they are released. */
  holdBack: (from: NodeId, to: NodeId, message: NodeMessage) => boolean = () => false;
  /** Called for every node event. */
  listen: (node: NodeId, event: TikvEvent) => void = () => undefined;
  /** Called for every message that is sent. */
  watch: (from: NodeId, to: NodeId, message: NodeMessage) => void = () => undefined;
  readonly #hosts = memoryHosts({ create: (options) => this.#create(options) });
  #conductor!: Conductor;
  #toDrop: RecordId[] = [];
  #toHold: RecordId[] = [];
  #held: RecordId[] = [];
  /** An injected input, which replaces the real input of the next node to run. */
  #instead: NodeInput | null = null;

  static async start(options: ClusterOptions = {}): Promise<TestCluster> {
    const made = new TestCluster();
    const { seed = 1, stores = 3, clients = 1, broken = [] } = options;
    made.#conductor = await Conductor.start({
      seed,
      cluster: {
        stores,
        clients,
        settings: { ...NO_JITTER, ...options.settings },
        ...(broken.length > 0 && { broken }),
      },
      hosts: made.#hosts,
      onRecords: (records) => {
        options.onRecords?.(records);
        made.#hear(records);
      },
    });
    return made;
  }

  #create(options: NodeOptions): Node {
    const node = createNode(options);
    const step = (input: NodeInput) => {
      const given = this.#instead ?? input;
      this.#instead = null;
      return node.step(given);
    };
    return { id: node.id, step, save: () => node.save() };
  }

  #hear(records: readonly JournalRecord[]): void {
    for (const { id, event } of records) {
      if (event.type === 'network/sent') {
        const { from, to, message } = event;
        this.watch(from, to, message);
        if (this.lose(from, to, message)) this.#toDrop.push(id);
        else if (this.holdBack(from, to, message)) this.#toHold.push(id);
      } else if (id.node !== 'world') {
        this.emitted.push({ node: id.node, event: event as TikvEvent });
        this.listen(id.node, event as TikvEvent);
      }
    }
  }

  get now(): Micros {
    return this.#conductor.now;
  }

  /** Replays the run while saving and restoring the whole cluster every few milliseconds, and compares the hashes. */
  async isSameWhenSaved(): Promise<boolean> {
    const hash = await withSaves(this.#conductor.recording(), 1, { every: 70_000 });
    return hash === this.#conductor.hash();
  }

  async give(command: Command): Promise<number | null> {
    const given = await this.#conductor.give(command);
    if (!given.ok) throw new Error(refusalWords(given.refusal));
    return given.op;
  }

  /** Cuts the power to these nodes. */
  async kill(...nodes: NodeId[]): Promise<void> {
    for (const node of nodes) await this.give({ type: 'kill', node });
  }

  async writeRule(rule: string, text: string): Promise<void> {
    await this.give({ type: 'write-rule', rule, text });
  }

  async restart(...nodes: NodeId[]): Promise<void> {
    for (const node of nodes) await this.give({ type: 'restart', node });
  }

  /** Stalls or resumes a disk. A stalled disk accepts writes but does not make them durable. */
  async hold(node: NodeId, held = true): Promise<void> {
    await this.fault(node, { type: held ? 'stuck' : 'none' });
  }

  /** Sets the disk's fault. */
  async fault(node: NodeId, fault: DiskFault): Promise<void> {
    await this.give({ type: 'disk', node, fault });
  }

  /** Erases the node's disk. The node must be down. */
  async wipe(node: NodeId): Promise<void> {
    await this.#hosts.wipe(node, 0);
  }

  disk(id: NodeId): DiskImage {
    return new Map(this.#hosts.images()).get(id) ?? {};
  }

  /** Starts an operation. Its outcome arrives later. */
  async request(request: ClientRequest, client: NodeId = 'c1'): Promise<number> {
    return (await this.give({ type: 'request', client, request })) ?? 0;
  }

  async campaign(node: NodeId): Promise<void> {
    await this.give({ type: 'campaign', node, region: 1 });
  }

  /** Sends an admin request to a Region's peer on a store. */
  async admin(node: NodeId, request: AdminRequest, region = 1): Promise<void> {
    await this.give({ type: 'admin', node, region, request });
  }

  /** Sends a command to PD. */
  async askPd(request: PdCommand): Promise<void> {
    await this.give({ type: 'pd', request });
  }

  /** Feeds a store an input that the test constructed. */
  async inject(store: NodeId, input: NodeInput): Promise<void> {
    this.#instead = input;
    await this.campaign(store);
  }

  /** Runs an operation to completion. */
  async do(request: ClientRequest, client: NodeId = 'c1'): Promise<ClientOutcome> {
    const op = await this.request(request, client);
    await this.until(() => this.outcome(op) !== null, 120_000);
    return this.outcome(op) as ClientOutcome;
  }

  outcome(op: number): ClientOutcome | null {
    const ended = this.eventsOf(null, 'client/op-ended').find((event) => event.op === op);
    return ended?.outcome ?? null;
  }

  /** Runs for `ms` milliseconds. */
  async run(ms: number): Promise<void> {
    await this.#advance(this.now + ms * 1000, () => false);
  }

  /** Runs one input at a time until the condition holds. Throws after `withinMs` milliseconds. */
  async until(condition: () => boolean, withinMs = 10_000): Promise<void> {
    await this.#advance(this.now + withinMs * 1000, condition);
    if (!condition()) throw new Error(`not within ${withinMs} ms`);
  }

  async #advance(to: Micros, done: () => boolean): Promise<void> {
    while (!done()) {
      await this.#disturb();
      const isDisturbed = () => this.#toDrop.length + this.#toHold.length > 0;
      if (!(await this.#conductor.advance(to, () => isDisturbed() || done()))) return;
    }
    await this.#disturb();
  }

  /** Drops and holds the messages that `lose` and `holdBack` matched. */
  async #disturb(): Promise<void> {
    for (const message of this.#toDrop.splice(0)) await this.give({ type: 'drop', message });
    for (const message of this.#toHold.splice(0)) {
      await this.give({ type: 'hold', message });
      this.#held.push(message);
    }
  }

  /** Delivers or drops a node's held messages. */
  async release(node: NodeId, how: 'deliver' | 'drop'): Promise<void> {
    await this.#disturb();
    const own = this.#held.filter((message) => message.node === node);
    this.#held = this.#held.filter((message) => message.node !== node);
    for (const message of own)
      if (this.#conductor.check({ type: how, message }) === null)
        await this.give({ type: how, message });
  }

  /** Returns the running leader with the highest term, or null. */
  leader(): NodeId | null {
    const terms = new Map<NodeId, number>();
    for (const { node, event } of this.emitted) {
      if (event.type === 'raft/became-leader') terms.set(node, event.term);
      if (event.type === 'raft/became-follower') terms.delete(node);
    }
    const up = [...terms].filter(([node]) => this.#conductor.nodes.get(node) === 'up');
    return up.toSorted(([, a], [, b]) => b - a)[0]?.[0] ?? null;
  }

  /** Makes this store lead the first Region. */
  async lead(store: NodeId): Promise<void> {
    const leader = await this.untilLeader();
    await this.run(500);
    if (leader === store) return;
    await this.admin(leader, { type: 'transfer-leader', to: Number(store.slice(1)) });
    await this.until(() => this.leader() === store);
    await this.run(500);
  }

  /** Waits for a leader that has applied an entry of its own term. */
  async untilLeader(withinMs = 10_000): Promise<NodeId> {
    await this.until(() => {
      const leader = this.leader();
      const became = this.eventsOf(leader, 'raft/became-leader').at(-1);
      return this.eventsOf(leader, 'raftstore/applied').some(({ term }) => term === became?.term);
    }, withinMs);
    return this.leader() as NodeId;
  }

  eventsOf<T extends TikvEvent['type']>(
    node: NodeId | null,
    type: T,
  ): Extract<TikvEvent, { type: T }>[] {
    return this.emitted
      .filter((told) => (node === null || told.node === node) && told.event.type === type)
      .map((told) => told.event as Extract<TikvEvent, { type: T }>);
  }
}
