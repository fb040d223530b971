// Replays a recording, and at random moments reads every store's actual state beside the world that pictures draw. Then it
// scrubs backward through some of those moments, as the timeline does.

import { chance, newRng } from '../../../base/rng.ts';
import { foldRecord } from '../../../projections/fold/fold.ts';
import { WorldHistory } from '../../../projections/fold/world-history.ts';
import { worldOnDisks } from '../../../projections/fold/world-on-disks.ts';
import type { CardModel, TimeLeft } from '../../../projections/pictures/cluster/cards.ts';
import { keepWorld } from '../../../projections/state/copy-on-write.ts';
import type { World } from '../../../projections/state/world.ts';
import { memoryHosts } from '../../../sim/memory-hosts.ts';
import { instantOf, newClock, setClock, type NodeClock } from '../../../sim/clock.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import type { Recording } from '../../../sim/recording.ts';
import { replay } from '../../../sim/replay.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';
import { createNode } from '../../../tikv/node/create-node.ts';
import type { Node } from '../../../tikv/node/node.ts';
import type { EngineLog } from './engine-log.ts';
import { engineStateOf, type EngineStoreState } from './engine-state.ts';

/** Events after which the picture is most likely to be wrong, so it is sampled more often there. */
const RISKY_EVENTS =
  /killed|peer-started|installed|split$|merged|destroyed|truncated|range-deleted/;
/** How many times more likely a comparison is after one of the `RISKY_EVENTS`. */
const RISKY_WEIGHT = 20;
/** At most this many moments are visited again, because each keeps a copy of every store. */
const MOST_REVISITED = 40;

export interface ObservedStore extends EngineStoreState {
  readonly store: NodeId;
  readonly hasPower: boolean;
  readonly isPaused: boolean;
  readonly hasLied: boolean;
  /** The worst that has happened to the store's clock. */
  readonly skew: 'none' | 'drift' | 'jump';
  /** When the store's Raft timer fires next, on its own clock. */
  readonly nextTick: Micros;
  /** Returns the virtual time at which the store's clock will show this time. */
  readonly instantOf: (time: Micros) => Micros;
}

export interface Moment {
  readonly world: World;
  /** The stores that have started their peers. */
  readonly stores: readonly ObservedStore[];
  readonly isScrubbed: boolean;
}

/** A card, with the rim that is drawn on its disc. */
export interface DrawnCard extends CardModel {
  readonly rim: TimeLeft | null;
}

/** A card, with the store and the log that it stands for. */
export interface SeenCard {
  readonly card: DrawnCard;
  readonly seen: ObservedStore;
  readonly log: EngineLog;
}

/** A killed store may have finished a write while it was paused, or lost one that its disk had acknowledged. */
export const isDiskCertain = ({ hasPower, hasLied, isPaused }: ObservedStore): boolean =>
  hasPower || !(hasLied || isPaused);

/** Follows what the engine's own state does not tell: each store's power, clock and next tick. */
class StoreWatcher {
  readonly #nodes = new Map<NodeId, Node>();
  readonly #power = new Map<NodeId, { readonly hasPower: boolean; readonly isPaused: boolean }>();
  readonly #lyingDisks = new Set<NodeId>();
  readonly #clocks = new Map<NodeId, NodeClock>();
  readonly #jumpedClocks = new Set<NodeId>();
  readonly #nextTicks = new Map<NodeId, Micros>();
  readonly hosts: ReturnType<typeof memoryHosts>;

  constructor(images: NonNullable<Recording['base']>) {
    this.hosts = memoryHosts({ images, create: (options) => this.#watched(createNode(options)) });
  }

  /** The node that is returned skips no idle ticks, so each of its timers is seen here. */
  #watched(node: Node): Node {
    this.#nodes.set(node.id, node);
    return {
      id: node.id,
      save: () => node.save(),
      step: (input) => {
        const output = node.step(input);
        const tick = output.timers.findLast(({ name }) => name === 'raft-tick');
        if (tick?.at) this.#nextTicks.set(node.id, tick.at);
        return output;
      },
    };
  }

  note({ event, id, at }: JournalRecord): void {
    const change = (node: NodeId, fields: { hasPower?: boolean; isPaused?: boolean }): void => {
      const before = this.#power.get(node);
      if (before) this.#power.set(node, { ...before, ...fields });
    };
    if (event.type === 'raftstore/store-started')
      this.#power.set(id.node, { hasPower: true, isPaused: false });
    // Until a store has started its peers, its memory has no state for them.
    if (event.type === 'node/booted' || event.type === 'node/panicked')
      this.#power.delete(event.node);
    if (event.type === 'node/killed') change(event.node, { hasPower: false });
    if (event.type === 'node/paused') change(event.node, { isPaused: true });
    if (event.type === 'node/resumed') change(event.node, { isPaused: false });
    if (event.type === 'disk/fault-set' && event.fault.type === 'lying')
      this.#lyingDisks.add(event.node);
    if (event.type === 'node/clock-set') {
      const clock = newClock();
      setClock(clock, at, event);
      this.#clocks.set(event.node, clock);
      if (event.offset !== 0) this.#jumpedClocks.add(event.node);
    }
  }

  observe(): ObservedStore[] {
    return this.hosts.images().flatMap(([store, disk]) => {
      const power = this.#power.get(store);
      if (power === undefined) return [];
      const clock = this.#clocks.get(store) ?? newClock();
      return {
        ...engineStateOf(this.#nodes.get(store)!, disk, power.hasPower),
        ...power,
        store,
        hasLied: this.#lyingDisks.has(store),
        skew: this.#jumpedClocks.has(store) ? 'jump' : this.#clocks.has(store) ? 'drift' : 'none',
        nextTick: this.#nextTicks.get(store) ?? 0,
        instantOf: (time) => instantOf(clock, time, 0),
      };
    });
  }
}

/** `perMillion` is the chance of a visit after each batch of records. The visits end once `visit` returns false. */
export async function visitMoments(
  recording: Recording,
  perMillion: number,
  visit: (moment: Moment) => boolean,
): Promise<void> {
  const rng = newRng(recording.seed, 'picture oracle');
  const watcher = new StoreWatcher(recording.base ?? []);
  const world = worldOnDisks(recording.base ?? []);
  const history = new WorldHistory();
  history.reset(world);
  const journal: JournalRecord[] = [];
  let kept: { readonly records: number; readonly stores: readonly ObservedStore[] }[] = [];
  let visits = 0;
  let spacing = 1;
  let goesOn = true;
  const onRecords = (records: readonly JournalRecord[]): void => {
    for (const record of records) {
      foldRecord(world, record);
      watcher.note(record);
      journal.push(record);
    }
    history.note(world);
    const weight = records.some(({ event }) => RISKY_EVENTS.test(event.type)) ? RISKY_WEIGHT : 1;
    if (!goesOn || !chance(rng, Math.min(1e6, weight * perMillion))) return;
    const stores = watcher.observe();
    keepWorld(world);
    goesOn = visit({ world, stores, isScrubbed: false });
    if (visits++ % spacing === 0) kept.push({ records: world.records, stores });
    if (kept.length <= MOST_REVISITED) return;
    kept = kept.filter((_, i) => i % 2 === 0);
    spacing *= 2;
  };
  await replay(recording, { hosts: watcher.hosts, onRecords });
  let shown = world;
  for (const { records, stores } of kept.toReversed()) {
    if (!goesOn) return;
    shown = history.worldAfter(journal, records, shown);
    goesOn = visit({ world: shown, stores, isScrubbed: true });
  }
}
