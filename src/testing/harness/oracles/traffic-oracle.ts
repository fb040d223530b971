// Verifies a traffic diagnosis against the journal: its numbers, its time window, and the evidence for its bottleneck. It
// imports only types from `projections`.

import type { Claim } from '../../../projections/explanations/narrator/narration.ts';
import type { Bottleneck, StoreShare } from '../../../projections/state/bottleneck.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { isOfLoad, type JournalFacts } from './journal-facts.ts';
import { differences, total, TrafficCounts } from './traffic-counts.ts';

/** A store is full if its CPU is busy for this share of the time. */
const FULL = 0.9;
/** A store that is less busy than this has room for more work. */
const NEARLY_FULL = 0.8;
/** The share of served requests that a Region or store needs to be named as the bottleneck. */
const DOMINANT_SHARE = 0.8;

const SECOND = 1e6;
const EPSILON = 1e-9;

/** A snapshot of the cluster's layout at the end of one virtual second. */
interface Layout {
  readonly stores: readonly string[];
  readonly regions: readonly {
    readonly id: number;
    readonly leader: string | undefined;
    readonly holders: readonly string[];
    readonly isServed: boolean;
  }[];
  /** The healthy stores that all load-generating clients can reach. */
  readonly answering: readonly string[];
  readonly isMoving: boolean;
}

export class TrafficOracle {
  readonly counts = new TrafficCounts();
  readonly #facts: JournalFacts;
  readonly #layouts: (Layout | null)[] = [];
  /** The times of the commands that changed the cluster or its load, apart from setup. */
  readonly #changes: number[] = [];
  readonly #verdicts = new WeakMap<object, boolean>();

  constructor(facts: JournalFacts) {
    this.#facts = facts;
  }

  /** Processes a journal record. Call this before passing the same record to `facts`. */
  take(record: JournalRecord): void {
    const { at, event } = record;
    while (this.#layouts.length * SECOND <= at)
      this.#layouts.push(this.counts.loads.length > 0 ? this.#layout() : null);
    if (
      event.type === 'command/given' &&
      event.command.type !== 'request' &&
      record.mark?.role !== 'setup'
    )
      this.#changes.push(at);
    this.counts.take(record, this.#facts);
  }

  #layout(): Layout {
    const facts = this.#facts;
    const clients = [...facts.loads];
    const stores = [...facts.status.keys()].filter(
      (node) =>
        node.startsWith('s') &&
        facts.talk(node, node) &&
        !facts.badDisks.has(node) &&
        !facts.isAlone(node),
    );
    return {
      stores,
      answering: stores.filter((store) => clients.every((client) => facts.talk(client, store))),
      regions: facts.ids().map((id) => {
        const leader = facts.leader(id);
        const isServed =
          leader !== undefined &&
          facts.couldLead(id, leader) &&
          clients.every((client) => facts.talk(client, leader));
        return { id, leader, holders: facts.holders(id), isServed };
      }),
      isMoving: facts.operators.size > 0,
    };
  }

  holds(claim: Claim & { type: 'traffic' | 'earlier' | 'dip' }, now: number): boolean {
    if (claim.type === 'dip') {
      const first = Math.floor(claim.from / SECOND);
      const seconds = Array.from({ length: claim.to / SECOND - first }, (_, i) =>
        this.counts.second(first + i),
      );
      return Math.min(...seconds.map(({ done }) => done)) === claim.done;
    }
    if (claim.limit.type === 'stopped') return this.#facts.loads.size === 0;
    // A diagnosis stays on screen for many seconds, and the past that it describes does not change, so cache the result.
    const isRight = this.#verdicts.get(claim.limit) ?? this.check(claim).length === 0;
    this.#verdicts.set(claim.limit, isRight);
    return isRight && (claim.type === 'earlier' || this.#isCurrent(claim, now));
  }

  /**
   * Checks that a diagnosis is still current: its rate must have been within 10% of the real rate at some time in the
   * last five seconds.
   */
  #isCurrent({ at, done }: Bottleneck, now: number): boolean {
    const fits = (ago: number, seconds: number): boolean =>
      Math.abs(this.counts.measure(Math.floor(now / SECOND) - ago, seconds).done - done) <=
      done / 10 + EPSILON;
    return (
      this.#changes.every((change) => change < at) &&
      (now - at < 5 * SECOND ||
        [0, 1, 2, 3, 4].some((ago) => [5, 4, 3, 2].some((seconds) => fits(ago, seconds))))
    );
  }

  /** Lists the problems in a diagnosis that was made at the end of a second. */
  check(found: Bottleneck): string[] {
    const { limit, at, seconds } = found;
    const layout = this.#layouts[at / SECOND];
    if (!layout) return ['no load had run by then'];
    const { stores: measured, p99: _p99, ...counted } = this.counts.measure(at / SECOND, seconds);
    const { stores } = layout;
    const used = layout.regions.filter(({ id }) =>
      Object.values(measured).some(({ replicas }) => replicas[id]?.served),
    );
    const busy = (store: string): number => (measured[store]?.busy ?? 0) + EPSILON;
    const full = stores.filter((store) => busy(store) >= FULL);
    const problems = differences(
      { ...found, regions: found.regions.toSorted((a, b) => a - b) },
      {
        ...found,
        ...counted,
        stores,
        full,
        refused: total(Object.values(measured).map(({ refused }) => refused)),
        expired: total(Object.values(measured).map(({ expired }) => expired)),
        regions: used.map(({ id }) => id).toSorted((a, b) => a - b),
        idle: stores.filter((store) => !used.some(({ holders }) => holders.includes(store))),
      },
      limit.type,
    );
    // Reports `what` as missing if `isMet` is false.
    const needs = (what: string, isMet: boolean): void => {
      if (!isMet) problems.push(`${limit.type} needs ${what}`);
    };
    const from = at - seconds * SECOND;
    const isWithin = (each: { readonly at: number }): boolean => each.at >= from && each.at < at;
    needs(
      'no change within its five seconds',
      seconds <= 5 && !this.#changes.some((change) => isWithin({ at: change })),
    );
    if (limit.type === 'outage')
      needs(
        'Regions without service',
        limit.regions.every((region) =>
          layout.regions.some(({ id, isServed }) => id === region && !isServed),
        ),
      );
    if (limit.type === 'outage')
      needs(
        'stores that cannot answer',
        limit.silent.every((store) => !layout.answering.includes(store)),
      );
    if (['stopped', 'measuring', 'outage'].includes(limit.type)) return problems;

    const { wanted, done } = counted;
    // The cluster keeps up if it falls short by at most 5%, or by one operation in the whole window.
    const keepsUp = done > 0 && wanted - done <= Math.max(wanted / 20, 1 / seconds) + EPSILON;
    needs(
      'another rate',
      seconds >= 2 && (limit.type === 'moving' || keepsUp === (limit.type === 'keeps-up')),
    );
    const served = total(Object.values(measured).map((each) => each.served));
    const requests = this.#facts
      .all('client/op-started')
      .filter((each) => isWithin(each) && isOfLoad(each.event.op))
      .map(({ event }) => event.request);
    const keys = requests.flatMap((request) => ('key' in request ? request.key : []));
    const written = requests.flatMap((request) => (request.type === 'put' ? request.key : []));
    const isShare = ({ store, leads, holds }: StoreShare): boolean =>
      used.filter(({ leader }) => leader === store).length === leads &&
      used.filter(({ holders }) => holders.includes(store)).length === holds;
    if (limit.type === 'short-queue') needs('refusals', (measured[limit.store]?.refused ?? 0) > 0);
    if (limit.type === 'round-trips') needs('skipped requests', counted.skipped > 0);
    if (limit.type === 'slowed')
      needs(
        'slow disks or changed links',
        limit.disks.length + limit.links.length > 0 &&
          limit.disks.every((store) =>
            this.#facts.all('disk/fault-set').some(({ event }) => event.node === store),
          ) &&
          limit.links.every(([a, b]) =>
            this.#facts
              .all('network/link-set')
              .some(({ event }) => [event.from, event.to].every((end) => end === a || end === b)),
          ),
      );
    if ('store' in limit && 'region' in limit) {
      const { store, region, type } = limit;
      needs(
        'that leader',
        used.some(({ id, leader }) => id === region && leader === store),
      );
      needs('a full leader, unless a latch is the limit', type === 'latch' || full.includes(store));
      const servedByStore = measured[store]?.served ?? 0;
      const followers = stores.filter(
        (each) => each !== store && measured[each]?.replicas[region]?.served,
      );
      if (type === 'leader-writes')
        needs(
          'writes, and a follower that serves and has room',
          written.length > 0 && followers.some((each) => busy(each) < NEARLY_FULL),
        );
      else if (type === 'hot-region')
        needs(
          'a Region that is most of its store’s work, and another busy one',
          (measured[store]?.replicas[region]?.served ?? 0) >= DOMINANT_SHARE * servedByStore &&
            used.length > 1,
        );
      else
        needs(
          'nearly all answers from it',
          type === 'latch' || servedByStore >= DOMINANT_SHARE * served,
        );
      needs(
        'another number of keys',
        new Set(keys).size <= 1 === (type === 'latch' || type === 'one-key'),
      );
      if (type === 'last-region')
        needs(
          'ascending keys after all names',
          keys.every((key) => key > 'zoe') &&
            written.every((key, i) => key > (written[i - 1] ?? '')),
        );
      if (type === 'latch')
        needs('one write after another', this.#hasOneProposalInFlight(store, from, at));
    }
    if (limit.type === 'replicas-full') {
      const servers = stores.filter((store) => measured[store]?.replicas[limit.region]?.served);
      needs(
        'several replicas that answer, and none with room',
        servers.length > 1 && servers.every((store) => busy(store) >= NEARLY_FULL),
      );
    }
    if (limit.type === 'moving')
      needs('an operator', layout.isMoving || this.#facts.all('pd/operator-ended').some(isWithin));
    if (limit.type === 'copying' || limit.type === 'all-full')
      needs('busy stores', full.length > 0 && stores.every((store) => busy(store) >= NEARLY_FULL));
    if (limit.type === 'copying')
      needs(
        'writes, and every Region on every store',
        written.length > 0 &&
          used.every(({ holders }) => stores.every((store) => holders.includes(store))),
      );
    if (limit.type === 'uneven') {
      needs(
        'a full store and one with room',
        full.includes(limit.most.store) && busy(limit.least.store) < NEARLY_FULL,
      );
      needs('other shares', isShare(limit.most) && isShare(limit.least));
    }
    return problems;
  }

  /** Checks whether the store had about one uncommitted Raft proposal, on average, during this interval. */
  #hasOneProposalInFlight(store: string, from: number, to: number): boolean {
    const commits = this.#facts
      .all('raft/committed')
      .filter(({ node, at }) => node === store && at >= from);
    const waits = this.#facts
      .all('raftstore/proposed')
      .filter(({ node, at }) => node === store && at >= from && at < to)
      .map(
        ({ at, event: { region, index } }) =>
          Math.min(
            to,
            commits.find(({ event }) => event.region === region && event.index >= index)?.at ?? to,
          ) - at,
      );
    const mean = total(waits) / (to - from);
    return mean > 0.5 && mean < 1.2;
  }
}
