// Derives facts directly from a journal's records. It shares no code with `projections`, so that it can check them.

import type { JournalRecord, LoomEvent } from '../../../sim/record.ts';
import type { OperatorPlan } from '../../../tikv/pd/operator-types.ts';
import type { Region } from '../../../tikv/raftstore/region.ts';

export type JournalEventOf<Type> = Extract<LoomEvent, { readonly type: Type }>;

export interface SeenEvent<Event = LoomEvent> {
  readonly at: number;
  readonly node: string;
  readonly event: Event;
  /** Identifies the user interaction that the event belongs to. It increases with each user action and each response. */
  readonly chapter: number;
}

/** Whether a load generator issued this operation, rather than the user. */
export const isOfLoad = (op: number): boolean => op > 1e9;

export class JournalFacts {
  readonly status = new Map<string, 'up' | 'down' | 'paused'>();
  readonly regions = new Map<number, Region>();
  /** The role and term of each leader or candidate, keyed by store and Region, as in `s1 5`. */
  readonly roles = new Map<string, { role: string; term: number }>();
  /** PD's running operators (its plans for changing a Region), by id. `plans` also keeps those that have ended. */
  readonly operators = new Map<number, OperatorPlan>();
  readonly plans = new Map<number, OperatorPlan>();
  /** The user's operations that have not ended, by id. */
  readonly open = new Map<number, SeenEvent<JournalEventOf<'client/op-started'>>>();
  readonly requests = new Map<number, JournalEventOf<'client/op-started'>['request']>();
  /** The stores that cannot persist entries. */
  readonly badDisks = new Set<string>();
  readonly loads = new Set<string>();
  readonly storeStates = new Map<string, string>();
  /** Each merge and split is listed once, with the resulting number of Regions. */
  readonly merges: (SeenEvent<unknown> & { region: number; source: number; after: number })[] = [];
  readonly splits: (SeenEvent & { region: number; before: number; after: number })[] = [];
  /** Each finished operator, with every store's replica count at that moment. */
  readonly moves: (SeenEvent & { plan: OperatorPlan; counts: number[] })[] = [];
  /** The most recently elected PD leader, until it steps down or dies. */
  #elected: string | null = null;
  readonly #cut = new Set<string>();
  readonly #seen = new Map<string, SeenEvent[]>();
  #chapter = 0;

  /** Returns the events of this type so far. It is empty for types that `take` does not keep. */
  all<Type extends LoomEvent['type']>(type: Type): readonly SeenEvent<JournalEventOf<Type>>[] {
    return (this.#seen.get(type) ?? []) as SeenEvent<JournalEventOf<Type>>[];
  }

  /** Returns the node that is currently serving as PD, or null. */
  pd(): string | null {
    const member = this.status.has('pd2') ? this.#elected : 'pd1';
    return this.status.get(member ?? '') === 'up' ? member : null;
  }

  take({ at, id: { node }, event }: JournalRecord): void {
    if (/^(network\/(sent|delivered|lost)|disk\/(write|durable))/.test(event.type)) return;
    if (this.#endsChapter(event)) this.#chapter += 1;
    const seen = { at, node, event, chapter: this.#chapter };
    if (
      /^(command|pd|client|node)\/|link-set|fault-set|became-|raft\/(appended|truncated|committed|snapshot-restored)|raftstore\/proposed|raftstore\/(region|merge|leader|members)-|mvcc\/(lock|write)-written/.test(
        event.type,
      )
    ) {
      if (!this.#seen.has(event.type)) this.#seen.set(event.type, []);
      this.#seen.get(event.type)?.push(seen);
    }
    if (event.type === 'pd/became-leader') {
      this.#elected = node;
      this.#restartPd();
    }
    if (event.type === 'pd/stepped-down' && node === this.#elected) this.#elected = null;
    this.#takeNodes(event);
    this.#takeRegions(seen);
    this.#takeWork(seen);
  }

  #endsChapter(event: LoomEvent): boolean {
    if (event.type === 'command/given') return event.command.type !== 'request';
    if (event.type === 'pd/became-leader') return true;
    if (event.type === 'client/op-ended') return !isOfLoad(event.op);
    if (event.type !== 'pd/store-changed') return event.type === 'pd/command-refused';
    const { node, state } = event.store;
    return (state === 'Down' || state === 'Tombstone') && this.storeStates.get(node) !== state;
  }

  #takeNodes(event: LoomEvent): void {
    if (event.type === 'network/cut') this.#cut.add(`${event.from} ${event.to}`);
    if (event.type === 'network/healed') this.#cut.delete(`${event.from} ${event.to}`);
    if (event.type === 'node/booted' || event.type === 'node/resumed')
      this.status.set(event.node, 'up');
    if (event.type === 'node/paused') this.status.set(event.node, 'paused');
    if (event.type === 'disk/fault-set') this.badDisks.delete(event.node);
    if (event.type === 'disk/fault-set' && ['stuck', 'full'].includes(event.fault.type))
      this.badDisks.add(event.node);
    if (
      event.type !== 'node/killed' &&
      event.type !== 'node/destroyed' &&
      event.type !== 'node/panicked'
    )
      return;
    this.status.set(event.node, 'down');
    this.loads.delete(event.node);
    for (const key of this.roles.keys())
      if (key.startsWith(`${event.node} `)) this.roles.delete(key);
    for (const [op, { node }] of this.open) if (node === event.node) this.open.delete(op);
    if (event.node === this.#elected) this.#elected = null;
    if (event.node === 'pd1' && !this.status.has('pd2')) this.#restartPd();
  }

  #restartPd(): void {
    this.operators.clear();
    for (const [node, state] of this.storeStates)
      if (state === 'Down') this.storeStates.set(node, 'Disconnected');
  }

  #takeRegions(seen: SeenEvent): void {
    const { node, event } = seen;
    if (event.type === 'raftstore/peer-started') this.#learn(event.region);
    if (event.type === 'raftstore/region-changed') this.#learn(event.to);
    if (event.type === 'raftstore/region-split') {
      const before = this.regions.size;
      for (const region of event.regions) this.#learn(region);
      const after = this.regions.size;
      if (after > before) this.splits.push({ ...seen, region: event.region, before, after });
    }
    if (event.type === 'raftstore/merge-prepared' || event.type === 'raftstore/merge-rolled-back')
      this.#learn(event.to);
    if (event.type === 'raftstore/region-merged' && this.regions.delete(event.source.id)) {
      this.#learn(event.to);
      const { region, source } = event;
      this.merges.push({ ...seen, region, source: source.id, after: this.regions.size });
    }
    if (event.type === 'raftstore/peer-destroyed') this.roles.delete(`${node} ${event.region}`);
    if (event.type.startsWith('raft/became-') && 'term' in event && 'region' in event)
      this.roles.set(`${node} ${Number(event.region)}`, {
        role: event.type.slice('raft/became-'.length),
        term: event.term,
      });
  }

  /** Stores a Region's metadata, unless it is no newer than what is known or the Region was merged away. */
  #learn(region: Region): void {
    const age = ({ epoch }: Region) => epoch.version + epoch.confVer;
    if (this.merges.some(({ source }) => source === region.id)) return;
    const known = this.regions.get(region.id);
    if (known === undefined || age(region) > age(known)) this.regions.set(region.id, region);
  }

  #takeWork(seen: SeenEvent): void {
    const { node, event } = seen;
    if (event.type === 'client/op-started' && !isOfLoad(event.op)) {
      this.open.set(event.op, { ...seen, event });
      this.requests.set(event.op, event.request);
    }
    if (event.type === 'client/op-ended') this.open.delete(event.op);
    if (event.type === 'client/load-started') this.loads.add(node);
    if (event.type === 'client/load-ended') this.loads.delete(node);
    if (event.type === 'pd/store-changed')
      this.storeStates.set(event.store.node, event.store.state);
    if (event.type === 'pd/operator-created')
      for (const map of [this.operators, this.plans]) map.set(event.operator.id, event.operator);
    if (event.type !== 'pd/operator-ended') return;
    const plan = this.operators.get(event.operator);
    this.operators.delete(event.operator);
    const counts = [...this.storeStates]
      .filter(([, state]) => state !== 'Tombstone')
      .map(([store]) => this.ids().filter((id) => this.holders(id).includes(store)).length);
    if (plan !== undefined && event.status === 'SUCCESS')
      this.moves.push({ ...seen, plan, counts });
  }

  ids = (): number[] => [...this.regions.keys()];

  /** Returns the stores that hold a Region's peers, excluding peers with these roles. */
  holders = (region: number, ...without: string[]): string[] =>
    (this.regions.get(region)?.peers ?? [])
      .filter(({ role }) => !without.includes(role))
      .map(({ storeId }) => `s${storeId}`);

  /** Whether both nodes are up, and the link between them is open in both directions. */
  talk = (a: string, b: string): boolean =>
    [a, b].every((node) => this.status.get(node) === 'up') &&
    !this.#cut.has(`${a} ${b}`) &&
    !this.#cut.has(`${b} ${a}`);

  /** Whether all links between this store and the other stores are cut. */
  isAlone(store: string): boolean {
    const others = [...this.status.keys()].filter((node) => node.startsWith('s') && node !== store);
    return (
      others.length > 0 &&
      others.every((node) => this.#cut.has(`${store} ${node}`) || this.#cut.has(`${node} ${store}`))
    );
  }

  /** Returns the Region's voters that this store can reach and whose disks work. */
  reached = (region: number, store: string, lost = ''): string[] =>
    this.holders(region, 'Learner').filter(
      (voter) => voter !== lost && !this.badDisks.has(voter) && this.talk(store, voter),
    );

  /** Whether this store can reach a majority of the Region's voters, without counting the store `lost`. */
  couldLead(region: number, store: string, lost = ''): boolean {
    const reached = this.reached(region, store, lost);
    // During a membership change, both the old voters and the new voters need a majority.
    const sets = ['IncomingVoter', 'DemotingVoter'].map((role) =>
      this.holders(region, 'Learner', role),
    );
    const isMajority = (set: string[]) =>
      2 * set.filter((each) => reached.includes(each)).length > set.length;
    return reached.includes(store) && sets.every(isMajority);
  }

  /** Whether any store could lead the Region, even without the store `lost`. */
  works = (region: number, lost = ''): boolean =>
    this.holders(region).some((store) => this.couldLead(region, store, lost));

  /** Returns the Regions that no store could lead. */
  stopped = (): number[] => this.ids().filter((id) => !this.works(id));

  /** Returns the store that is the Region's leader with the highest term. */
  leader(region: number): string | undefined {
    const leaders = [...this.status.keys()].flatMap((store) => {
      const known = this.roles.get(`${store} ${region}`);
      return known?.role === 'leader' ? [{ store, term: known.term }] : [];
    });
    return leaders.toSorted((a, b) => b.term - a.term)[0]?.store;
  }
}
