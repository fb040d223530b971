// Online unsafe recovery. PD turns the failed stores into tombstones, and leads the others through a series of stages.
// In each stage, a store gets a plan in the response to a heartbeat, and reports back in a later heartbeat. As in the
// real PD, a recovery does not survive a restart. (PD: pkg/unsaferecovery/unsafe_recovery_controller.go)
//
// This differs from the real PD in four small ways. Loom forgets only the Regions that no survivor knows in that state,
// and not all Regions at the end. A timeout names the stores that forced leaders waited for, and not those that have
// not reported. The demotion raises the epoch above all surviving tombstones and every version that PD may have
// allowed, instead of being an ordinary membership change. And a forced leader's entries go to every survivor, even one
// without disk space.

import { clonePlain } from '../../base/plain.ts';
import type { Settings } from '../config.ts';
import { parseNodeId, type Micros, type NodeId, type RegionId, type StoreId } from '../ids.ts';
import { outrankTombstones, removalLease } from '../raftstore/recovery-rules.ts';
import {
  canElect,
  type RecoveryOrder,
  type StoreReport,
  type Stranded,
} from '../raftstore/recovery.ts';
import { epochStale, partsOutside, peerOn, sameEpoch } from '../raftstore/region.ts';
import { removalLeaseOf } from '../raftstore/removal-lease.ts';
import { isOn } from '../rules/decide.ts';
import type { RecoveryCommand } from './command.ts';
import type { PdSink } from './operator-controller.ts';
import { estimatedVersions, noteVersion, type PossibleVersions } from './possible-versions.ts';
import { nextStage, type Planned } from './recovery-plan.ts';
import { ALL_KEYS } from './recovery-remnants.ts';
import type { Survivor, Tombstone } from './recovery-reports.ts';
import { forgetUnheldRegions, keepLastCopy, outrankForgotten } from './recovery-rules.ts';
import type { KnownRegion } from './regions.ts';
import { isUp, type KnownStore } from './stores.ts';

export const RECOVERY_TIMER = 'unsafe-recovery';
/** PD resends a plan if the store has not reported back after this long. (PD: 60 s) */
const RESEND_PLAN_AFTER: Micros = 5_000_000;

interface RecoveryParts {
  readonly sink: PdSink;
  readonly settings: Settings;
  readonly broken: { readonly rules: readonly string[] };
  readonly stores: () => readonly KnownStore[];
  readonly regions: () => readonly KnownRegion[];
  readonly makeTombstone: (store: KnownStore) => void;
  readonly forget: (regions: readonly RegionId[]) => void;
  readonly newId: () => number | null;
}

export interface Running extends Planned {
  readonly failed: readonly StoreId[];
  readonly step: number;
  /** When each store was last sent its plan. */
  readonly sentAt: Record<StoreId, Micros>;
  readonly reports: Record<StoreId, StoreReport>;
  /** For each store, the other stores that its forced leaders were waiting for, as of its last heartbeat. */
  readonly heldUpBy: Record<StoreId, readonly StoreId[]>;
  readonly error: string | null;
}

export interface SavedPdRecovery {
  readonly running: Running | null;
  readonly versions: PossibleVersions;
  readonly forgottenIds: number;
}

export class UnsafeRecovery {
  readonly versions: PossibleVersions;
  /**
   * An upper bound on the number of ids allocated before PD last started. It is 0 if PD has never restarted, in which
   * case `versions` is complete.
   */
  forgottenIds: number;
  readonly #parts: RecoveryParts;
  #running: Running | null;

  constructor(parts: RecoveryParts, saved?: SavedPdRecovery) {
    this.#parts = parts;
    this.#running = clonePlain(saved?.running ?? null);
    this.versions = { ...saved?.versions };
    this.forgottenIds = saved?.forgottenIds ?? 0;
  }

  /** While a recovery is running, PD schedules nothing and allows no splits. */
  get isRunning(): boolean {
    return this.#running !== null;
  }

  /**
   * Returns whether a recovery may need the replica on `node`. The replica may be the last copy of a Region that has
   * lost its majority, or a running recovery may already rely on it. PD must then not tell the store that the replica
   * was removed.
   */
  mayNeedReplica(node: NodeId, regionId: RegionId): boolean {
    const sender = parseNodeId(node);
    if (sender?.kind !== 'store' || !isOn(keepLastCopy, this.#parts.broken.rules)) return false;
    const known = this.#parts.regions().find(({ region }) => region.id === regionId);
    if (known === undefined || peerOn(known.region, sender.number)?.role === 'Voter') return false;
    return this.isRunning || !canElect(known.region, this.#silentStores());
  }

  /**
   * Returns the key ranges whose Regions may have lost their majority. The store must keep its replicas in these ranges
   * even if they are outdated, because they could be the last copies.
   */
  strandedFor(store: StoreId): Stranded[] {
    const { broken, settings } = this.#parts;
    const isLeased = isOn(removalLease, broken.rules);
    const silent = this.#silentStores(isLeased ? removalLeaseOf(settings) : Infinity);
    if (silent.length === 0 || !isOn(keepLastCopy, broken.rules)) return [];
    if (isLeased && this.isRunning) return [ALL_KEYS];
    const regions = this.#parts.regions().map(({ region }) => region);
    const lost = regions
      .filter(
        (region) => (isLeased || peerOn(region, store) === undefined) && !canElect(region, silent),
      )
      .map(({ startKey, endKey }) => ({ startKey, endKey }));
    const unknown = isLeased ? partsOutside(ALL_KEYS, regions) : [];
    return [...lost, ...unknown.map((keys): Stranded => ({ ...keys, isUnknown: true }))];
  }

  /** Returns the stores that are tombstones, are disconnected, or have been silent for at least `maxSilence`. */
  #silentStores(maxSilence: Micros = Infinity): StoreId[] {
    const { now } = this.#parts.sink;
    return this.#parts
      .stores()
      .filter(
        ({ membership, liveness, heardAt }) =>
          membership === 'Removed' || liveness !== 'Connected' || now - heardAt >= maxSilence,
      )
      .map(({ id }) => id);
  }

  /** Starts or aborts a recovery. Returns the reason if the command is refused, and null otherwise. */
  command(command: RecoveryCommand): string | null {
    if (command.type === 'abort-recovery') {
      if (this.#running === null) return 'No unsafe recovery is running.';
      if (this.#running.error === null) this.#fail('you aborted it');
      return null;
    }
    if (this.#running !== null)
      return 'An unsafe recovery is already running. See how far it is: unsafe remove-failed-stores show';
    const { stores: failed, timeout } = command;
    const known = this.#parts.stores();
    for (const id of failed) {
      const store = known.find((each) => each.id === id);
      if (store === undefined) return `PD knows no store S${id}.`;
      if (isUp(store))
        return `S${id} is up and connected, as far as PD knows. Wait until PD shows it as Disconnected: store s${id}`;
    }
    const members = known.filter(({ membership }) => membership !== 'Removed');
    const alive = members.filter(({ id }) => !failed.includes(id));
    if (alive.length === 0) return 'No store would be left. Add one first, with join.';
    for (const store of members) if (failed.includes(store.id)) this.#parts.makeTombstone(store);
    this.#parts.sink.timer(RECOVERY_TIMER, this.#parts.sink.now + timeout);
    // Stores that were already tombstones count as failed too.
    const allFailed = known.filter((store) => !alive.includes(store)).map(({ id }) => id);
    this.#enter(
      { stage: 'CollectReport', plans: alive.map(({ id }) => ({ store: id })) },
      allFailed,
      null,
    );
    return null;
  }

  /** Records a store's report, if there is one, and returns what the store has to do next. */
  onHeartbeat(
    store: StoreId,
    report?: StoreReport,
    heldUpBy: readonly StoreId[] = [],
  ): RecoveryOrder | null {
    if (this.#running === null) return null;
    this.#running.heldUpBy[store] = heldUpBy;
    if (report?.step === this.#running.step) this.#collect(this.#running, store, report);
    return this.#orderFor(store);
  }

  #orderFor(store: StoreId): RecoveryOrder | null {
    const running = this.#running;
    const planned = running?.plans.find((each) => each.store === store);
    if (running === null || planned === undefined || store in running.reports) return null;
    const { now } = this.#parts.sink;
    if (now - (running.sentAt[store] ?? -RESEND_PLAN_AFTER) < RESEND_PLAN_AFTER) return null;
    running.sentAt[store] = now;
    const { store: _store, ...plan } = planned;
    return { ...plan, step: running.step, failed: running.failed };
  }

  #collect(running: Running, store: StoreId, report: StoreReport): void {
    const { failed, reports, error } = running;
    const stores = running.plans.map((plan) => plan.store);
    reports[store] = report;
    if (!stores.every((id) => id in reports)) return;
    if (error !== null) return this.#enter({ stage: 'Failed', plans: [] }, failed, error);
    const survivors = stores.flatMap((id) =>
      (reports[id]?.peers ?? []).map((peer): Survivor => ({ ...peer, store: id })),
    );
    const tombstones = stores.flatMap((id) => tombstonesIn(id, reports[id]));
    const { newId, broken } = this.#parts;
    this.#forgetLost(survivors, failed);
    const next = nextStage({
      survivors,
      tombstones,
      versions: isOn(outrankTombstones, broken.rules) ? this.#possibleVersions(survivors) : {},
      stores,
      failed,
      newId,
      broken: broken.rules,
    });
    if (typeof next === 'string') this.#fail(next);
    else this.#enter(next, failed, null);
  }

  #possibleVersions(survivors: readonly Survivor[]): PossibleVersions {
    const { versions, forgottenIds } = this;
    if (forgottenIds === 0 || !isOn(outrankForgotten, this.#parts.broken.rules)) return versions;
    const regions = [...survivors, ...this.#parts.regions()].map(({ region }) => region);
    return estimatedVersions(versions, regions, forgottenIds);
  }

  /**
   * Removes a Region from PD's map if its recorded epoch or term was reached only by the failed stores. Otherwise PD
   * would reject the survivors' heartbeats as stale. (PD: ResetRegionCache)
   */
  #forgetLost(survivors: readonly Survivor[], failed: readonly StoreId[]): void {
    const isKnown = ({ region, term }: KnownRegion): boolean =>
      survivors.some(
        (one) =>
          one.region.id === region.id &&
          sameEpoch(one.region.epoch, region.epoch) &&
          one.term >= term,
      );
    // Even if most of a Region's voters are on running stores, it is possible that none has reached the epoch that PD
    // knows. Each of those stores may have an older replica, or no replica at all.
    const isAheadOfSurvivors = ({ region: { id, epoch } }: KnownRegion): boolean =>
      isOn(forgetUnheldRegions, this.#parts.broken.rules) &&
      !survivors.some(({ region }) => region.id === id && !epochStale(region.epoch, epoch));
    const lost = this.#parts
      .regions()
      .filter((known) =>
        canElect(known.region, failed) ? isAheadOfSurvivors(known) : !isKnown(known),
      );
    if (lost.length > 0) this.#parts.forget(lost.map(({ region }) => region.id));
    for (const { region } of lost) noteVersion(this.versions, region);
  }

  onTimeout(): void {
    const running = this.#running;
    if (running === null) return;
    const names = this.#holdups(running)
      .map((store) => `S${store}`)
      .join(' and ');
    if (running.error === null) this.#fail(`it timed out while it waited for ${names}`);
    else this.#enter({ stage: 'Failed', plans: [] }, running.failed, running.error);
  }

  /**
   * Returns the stores that are holding up the recovery, which are normally those that have not reported. If such a
   * store is running and says that it is waiting for other stores, the result names those stores instead.
   */
  #holdups({ plans, reports, heldUpBy }: Running): StoreId[] {
    const silent = this.#silentStores();
    const stores = plans.map(({ store }) => store);
    const blamed = stores
      .filter((store) => !(store in reports))
      .flatMap((store) => {
        const others = silent.includes(store) ? [] : (heldUpBy[store] ?? []);
        return others.length > 0 ? others : [store];
      });
    return stores.filter((store) => blamed.includes(store));
  }

  /** Abandons the recovery. Forced leaders must step down first, or they would keep their Regions blocked. */
  #fail(error: string): void {
    const { plans = [], failed = [] } = this.#running ?? {};
    this.#parts.sink.timer(RECOVERY_TIMER, this.#parts.sink.now + 2 * RESEND_PLAN_AFTER);
    this.#enter(
      { stage: 'ExitForceLeader', plans: plans.map(({ store }) => ({ store })) },
      failed,
      error,
    );
  }

  #enter({ stage, plans }: Planned, failed: readonly StoreId[], error: string | null): void {
    const { sink } = this.#parts;
    sink.emit({ type: 'pd/recovery-stage', stage, failed, plans, error });
    // Step numbers come from the clock, so that two recoveries never use the same number, even if PD restarts in between.
    const step = Math.max(sink.now, (this.#running?.step ?? 0) + 1);
    const isOver = stage === 'Finished' || stage === 'Failed';
    this.#running = isOver
      ? null
      : { stage, plans, failed, step, sentAt: {}, reports: {}, heldUpBy: {}, error };
    if (isOver) sink.timer(RECOVERY_TIMER, null);
  }

  save(): SavedPdRecovery {
    return {
      running: clonePlain(this.#running),
      versions: { ...this.versions },
      forgottenIds: this.forgottenIds,
    };
  }
}

function tombstonesIn(store: StoreId, report: StoreReport | undefined): Tombstone[] {
  const { tombstones = [], buried: regions = [] } = report ?? {};
  return [...new Set([...tombstones, ...regions.map(({ id }) => id)])].map((id) => ({
    id,
    store,
    region: regions.find((each) => each.id === id),
    hasSuccessor: !tombstones.includes(id),
  }));
}
