// The state of a simulation: nodes, network, journal, recording and clock. It is changed by window.ts (time),
// node-lifecycle.ts (nodes) and commands/. Other code reaches all of them through the conductor.

import type { Mark } from './mark.ts';
import { assert, AssertionFailed } from '../base/assert.ts';
import { newList } from '../base/lists.ts';
import { interned } from '../base/memoize.ts';
import { settingsFrom, type Settings } from '../tikv/config.ts';
import { NEWEST_EDITION } from '../tikv/editions.ts';
import { lackedBy } from '../tikv/node/all-rules.ts';
import {
  isPdNode,
  nodeRank,
  PD_NODE,
  pdNodes,
  storeNode,
  type Micros,
  type NodeId,
} from '../tikv/ids.ts';
import { writtenEntry } from '../tikv/rules/written-rules.ts';
import { newClock, type NodeClock } from './clock.ts';
import { STORES_AT_START, type ClusterConfig } from './cluster-config.ts';
import type { DiskFault } from './disk.ts';
import type { EventOf } from './event.ts';
import { Journal } from './journal.ts';
import { isBefore, type InputKey } from './input-key.ts';
import type { Boot, Hosts, NodeHost } from './host.ts';
import { Network, type InFlightMessage } from './network.ts';
import { sameId, WORLD, type RecordId } from './record-id.ts';
import type { SimNodeStatus, NodeStatuses, ValidationContext } from './commands/validation.ts';
import type { StoreLabel } from '../tikv/pd/message.ts';
import { defaultTimingOf, spreadOver, type Geography } from './geography.ts';

/** The simulator's bookkeeping for one node: its status, its host, its waiting messages, and when it acts next. */
export interface WorldNode {
  readonly id: NodeId;
  /** The location labels, such as the zone, that the node is given when it starts. */
  labels: readonly StoreLabel[];
  status: SimNodeStatus;
  host: NodeHost | null;
  /** `incarnation` counts the node's starts. `generation` identifies its disk, and increases when the disk is wiped. */
  incarnation: number;
  generation: number;
  nextRecord: number;
  /** The clock's skew and the disk's fault are set by commands, and persist when the node restarts. */
  clock: NodeClock;
  diskFault: DiskFault;
  /** The number of commands that the node has received. */
  commands: number;
  /** The key of the node's next timer or disk completion, if any. */
  next: InputKey | null;
  /** Whether the node is the PD leader in a multi-member PD cluster. */
  leadsPd: boolean;
  /** The messages that arrived while the node was paused. */
  waiting: InFlightMessage[];
}

/** The base type of all commands. `Simulation` only records commands, so it needs nothing but their `type`. */
export interface AnyCommand {
  readonly type: string;
}

/**
 * A recorded command. `after` identifies the last input, such as a message or a timer, that was handled before it, or is
 * null if there was none. A replay runs up to that input and then issues the command.
 */
export interface AnchoredCommand<C> {
  readonly at: Micros;
  readonly after: InputKey | null;
  readonly command: C;
  readonly mark?: Mark;
}

export interface SimulationOptions<C> {
  /** The engine version to start with (see editions.ts). Defaults to the newest. */
  readonly edition?: number;
  readonly seed: number;
  readonly cluster: ClusterConfig;
  readonly hosts: Hosts;
  /** Set to false to skip hashing the journal, which saves a tenth of the run time. Asking for the hash then throws. */
  readonly isHashed?: boolean;
  /**
   * Called before a command is carried out, with the command's position in the recording. The simulation awaits the
   * result, so the callback can make the command durable first. (determinism.md#write-ahead)
   */
  beforeCommand?(timed: AnchoredCommand<C>, index: number): void | Promise<void>;
}

export class Simulation<C extends AnyCommand = AnyCommand> {
  readonly options: SimulationOptions<C>;
  readonly network: Network;
  readonly nodes = new Map<NodeId, WorldNode>();
  /** The values of `nodes` as an array, for fast iteration in hot loops. */
  nodeList: readonly WorldNode[] = [];
  hosts: Hosts;
  commands = newList<AnchoredCommand<C>>();
  readonly firstSettings: Settings;
  #settings: Settings;
  broken: readonly string[];
  /** The expressions that a student has written to replace TiKV's rules, keyed by rule. */
  written: Readonly<Record<string, string>> = {};
  edition: number;
  /** The random seed that a node is given when it starts. */
  seed: number;
  readonly journal: Journal<C>;
  now: Micros;
  /** The sort key of the latest input, such as a message or a timer, that has been handled. */
  lastKey: InputKey | null = null;
  /** How many client operations have been started. */
  ops = 0;
  /** The number of records that the simulator itself has written. */
  worldRecords = 0;
  /** The cached result of `statuses()`. It is rebuilt when a node's status has changed. */
  #statuses: NodeStatuses = new Map();

  constructor(options: SimulationOptions<C>) {
    this.options = options;
    this.hosts = options.hosts;
    const settings = settingsFrom(options.cluster.settings);
    this.firstSettings = settings;
    this.#settings = settings;
    this.broken = options.cluster.broken ?? [];
    this.edition = options.edition ?? NEWEST_EDITION;
    this.journal = new Journal(options.isHashed);
    this.seed = options.seed;
    this.now = options.cluster.begins ?? 0;
    this.network = new Network(options.seed, defaultTimingOf(settings));
    this.network.geography = firstGeography(options.cluster);
    const { labels } = this.network.geography;
    this.setNodes(nodesOfCluster(options.cluster).map((id) => newWorldNode(id, labels[id])));
  }

  /** The current settings, including changes made by commands. */
  get settings(): Settings {
    return this.#settings;
  }

  set settings(settings: Settings) {
    this.#settings = settings;
    this.network.setDefaultTiming(defaultTimingOf(settings));
  }

  /** Appends a record that comes from the simulation itself rather than from a node. */
  emit(event: EventOf<C>, cause: RecordId | null, at = this.now): RecordId {
    const id = this.nextWorldRecord();
    this.worldRecords += 1;
    this.journal.append(at, id, cause, event);
    const mark = event.type === 'command/given' ? this.commands.at(-1)?.mark : undefined;
    if (mark !== undefined) this.journal.markNewest(mark);
    return id;
  }

  /** Returns the id that `emit` will give to its next record. */
  nextWorldRecord(): RecordId {
    return { node: WORLD, n: this.worldRecords };
  }

  /** Returns the sort key of the next scheduled event (a node's input or a message loss), or null if there is none. */
  nextKey(): InputKey | null {
    let next = this.network.nextKey();
    for (const node of this.nodeList) {
      if (node.next !== null && (next === null || isBefore(node.next, next))) next = node.next;
    }
    return next;
  }

  /** Advances `lastKey` to this input, unless a later one has already run. */
  ranTo(key: InputKey): void {
    if (this.lastKey === null || isBefore(this.lastKey, key)) this.lastKey = key;
  }

  node(id: NodeId): WorldNode {
    const node = this.nodes.get(id);
    if (node === undefined) throw new AssertionFailed(`there is no node ${id}`);
    return node;
  }

  /** Adds a node, or replaces the node with the same id. The nodes stay sorted by rank. */
  addNode(node: WorldNode): void {
    const others = this.nodeList.filter(({ id }) => id !== node.id);
    this.setNodes([...others, node].toSorted((a, b) => nodeRank(a.id) - nodeRank(b.id)));
  }

  setNodes(nodes: readonly WorldNode[]): void {
    this.nodeList = newList(nodes);
    this.nodes.clear();
    for (const node of nodes) this.nodes.set(node.id, node);
  }

  statuses(): NodeStatuses {
    if (this.nodeList.some(({ id, status }) => this.#statuses.get(id) !== status))
      this.#statuses = new Map(this.nodeList.map(({ id, status }) => [id, status]));
    return this.#statuses;
  }

  /** The PD member that pd-ctl talks to. In a group, it is the latest elected leader, or null if that one stepped down. */
  pdLeader(): NodeId | null {
    if (this.settings['pd.members'] === 1) return PD_NODE;
    return [...this.nodes.values()].find(({ leadsPd }) => leadsPd)?.id ?? null;
  }

  validationContext(): ValidationContext {
    const { network } = this;
    return {
      statuses: this.statuses(),
      pdLeader: this.pdLeader(),
      settings: this.settings,
      firstSettings: this.firstSettings,
      broken: this.broken,
      written: this.written,
      edition: this.edition,
      anyHeld: network.held.length + network.holds.length > 0,
      holds: network.holds,
      geography: network.geography,
      message(id) {
        const held = network.held.find((each) => sameId(each.flight.sent, id));
        const flight =
          held?.flight ?? network.inFlight().find((each) => !each.word && sameId(each.sent, id));
        if (flight === undefined) return null;
        return { raft: flight.message.type === 'raft', held: held !== undefined };
      },
    };
  }

  /**
   * Lists the built-in rules that nodes must not follow: those that are switched off on purpose, those that were added
   * after this run's edition of the engine, and those that a student has replaced.
   */
  rulesOff(): readonly string[] {
    const written = Object.entries(this.written).map(([rule, text]) => writtenEntry(rule, text));
    return [...this.broken, ...lackedBy(this.edition), ...written];
  }

  /** PD's members keep the tick that they began with. As in a real cluster, their elections are set apart from TiKV's. */
  #settingsOfPd(): Settings {
    const tick = 'raftstore.raft-base-tick-interval';
    return { ...this.settings, [tick]: this.firstSettings[tick] };
  }

  bootOf(node: WorldNode): Boot {
    return {
      node: node.id,
      seed: this.seed,
      incarnation: node.incarnation,
      generation: node.generation,
      settings: isPdNode(node.id) ? this.#settingsOfPd() : this.settings,
      stores: this.options.cluster.stores,
      labels: node.labels,
      broken: this.rulesOff(),
      clock: node.clock,
      diskFault: node.diskFault,
      at: this.now,
      nextRecord: node.nextRecord,
    };
  }
}

/** Creates a node that has never been started. */
export function newWorldNode(id: NodeId, labels: readonly StoreLabel[] = []): WorldNode {
  return {
    id,
    labels,
    status: 'down',
    host: null,
    incarnation: 0,
    generation: 1,
    nextRecord: 0,
    clock: newClock(),
    diskFault: { type: 'none' },
    commands: 0,
    next: null,
    leadsPd: false,
    waiting: [],
  };
}

/** The cluster's initial nodes, in order: stores, PD, clients. */
export function nodesOfCluster(
  cluster: Pick<ClusterConfig, 'stores' | 'clients' | 'joined' | 'settings'>,
): NodeId[] {
  assert(
    cluster.stores >= 1 && cluster.stores <= STORES_AT_START,
    `a cluster begins with 1 to ${STORES_AT_START} stores`,
  );
  const nodes: NodeId[] = [];
  for (let store = 1; store <= cluster.stores; store++) nodes.push(storeNode(store));
  for (const [id] of cluster.joined ?? []) nodes.push(id);
  nodes.push(...pdNodes(cluster.settings['pd.members']));
  for (let client = 1; client <= cluster.clients; client++) nodes.push(interned(`c${client}`));
  return nodes;
}

export function firstGeography(cluster: ClusterConfig): Geography {
  const zones = cluster.settings['network.zones'] ?? 1;
  if (cluster.geography !== undefined) return cluster.geography;
  const joined = Object.fromEntries(cluster.joined ?? []);
  return zones === 1
    ? { labels: joined, distances: [] }
    : spreadOver(zones, nodesOfCluster(cluster));
}
