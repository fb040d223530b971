// Checks the cluster after an unsafe recovery: the recovery has finished, every key is served, each Region has the voters
// that the remaining stores allow, and no replica is left over.
// Untranslated file: its findings report bugs in Loom, and `loom storm` prints them.

import type { Bytes } from '../../base/bytes.ts';
import {
  forecastRecovery,
  isCertain,
  lostWritesOf,
} from '../../projections/topics/recovery/recovery-forecast.ts';
import { isRecovering } from '../../projections/state/recovery.ts';
import type { World } from '../../projections/state/world.ts';
import type { ClientRequest } from '../../tikv/client/request.ts';
import { microsOf } from '../../tikv/config.ts';
import { storeNode, type Micros, type NodeId, type StoreId } from '../../tikv/ids.ts';
import { RECOVERY_TIMEOUT } from '../../tikv/pd/recovery-plan.ts';
import { peerOn, type Region } from '../../tikv/raftstore/region.ts';
import { servingStores } from '../run/progress.ts';
import { finalStateOn, type ForecastSnapshot, type FinalDiskState } from './oracle.ts';
import { replicasOn } from './store-data.ts';
import { tilingProblem, type StormViolation, type Storm } from '../run/storm-run.ts';

/** The maximum time an unsynced write takes to reach the disk. */
const FLUSH_TIME: Micros = 600_000;
/** How long to wait for locks to clear. They expire within seconds, unless a committing client keeps extending the TTL. */
const LOCKS_GONE_WITHIN: Micros = 30_000_000;

/** Captures the data-loss forecast that an administrator would see now. */
export function takeForecast(storm: Storm, failed: readonly StoreId[]): ForecastSnapshot {
  const { world, conductor } = storm;
  const offline = Object.values(world.pd.stores).filter(({ state }) => state === 'Offline');
  const survivors = [...servingStores(world), ...offline.map(({ id }) => id)]
    .filter((id) => !failed.includes(id))
    .map(storeNode);
  const disks = [...storm.disks()].filter(([node]) => survivors.includes(node));
  return {
    forecast: forecastRecovery(world, failed),
    recordCount: conductor.records,
    disks: new Map(disks),
  };
}

/**
 * Returns a data-loss forecast that can be checked. If `first` is uncertain or was taken right after the failure, a new
 * one is taken once the survivors have reported. If `first` was certain, both must agree on which acknowledged writes are
 * lost.
 */
export async function certainForecast(
  storm: Storm,
  first: ForecastSnapshot,
): Promise<ForecastSnapshot> {
  const { conductor, world } = storm;
  const { now } = conductor;
  const { failed } = first.forecast;
  const disconnect = microsOf(world.settings['pd.max-store-disconnect']);
  const isEarly = failed.some((id) => now - (world.nodes[storeNode(id)]?.since ?? 0) < disconnect);
  if (isCertain(first.forecast) && !isEarly) return first;
  const hasReports = (): boolean => world.recovery.run?.stages.length !== 1;
  await conductor.advance(now + RECOVERY_TIMEOUT, hasReports);
  const second = takeForecast(storm, failed);
  const [before, after] = [first, second].map(({ forecast }) =>
    lostWritesOf(forecast)
      .filter(({ confirmedAt }) => confirmedAt <= now)
      .map(({ key, value }) => `${key}=${value}`)
      .toSorted()
      .join(' '),
  );
  if (isCertain(first.forecast) && before !== after)
    storm.breaches.push(`recovery:forecast: it named [${before}] as lost, and later [${after}]`);
  return second;
}

/** Waits for the recovery that was requested at `since` to end. Returns null if it finished successfully. */
export async function recoveryProblem(storm: Storm, since: Micros): Promise<StormViolation | null> {
  const { world } = storm;
  const run = () =>
    (world.recovery.run?.stages[0]?.at ?? -1) >= since ? world.recovery.run : null;
  const refusal = () => ((world.pd.refused?.at ?? -1) >= since ? world.pd.refused?.reason : null);
  await storm.settle('', () =>
    run() === null ? refusal() !== null : !isRecovering(world.recovery),
  );
  const last = run()?.stages.at(-1);
  if (last?.stage === 'Finished') return null;
  const why = last === undefined ? refusal() : (last.error ?? `it stopped at ${last.stage}`);
  return `progress:recovery: the recovery did not finish: ${why}`;
}

/** The Regions as their leaders see them. */
export function ledRegions({ replicas, nodes }: World): { store: NodeId; region: Region }[] {
  return Object.values(replicas)
    .flatMap((byRegion) => Object.values(byRegion))
    .flatMap(({ store, role, described: region }) =>
      role === 'leader' && region !== null && nodes[store]?.status === 'up'
        ? [{ store, region }]
        : [],
    );
}

/** Reads the transactional keys until no prewritten lock is left, and then returns what the disks hold. */
export async function resolvedFinalState(
  storm: Storm,
  txnKeys: readonly Bytes[],
): Promise<FinalDiskState | StormViolation> {
  const { conductor, world } = storm;
  const limit = conductor.now + LOCKS_GONE_WITHIN;
  for (let keys = txnKeys; ;) {
    // Always add a dummy key, because a single-key read skips a primary's lock without resolving it.
    const request = { type: 'read', keys: [...keys, 'nothing'], at: null } as const;
    const readProblem = keys.length === 0 ? null : await unserved(storm, request);
    if (readProblem !== null) return readProblem;
    await conductor.advance(conductor.now + FLUSH_TIME);
    const tiling = () => tilingProblem(ledRegions(world).map(({ region }) => region));
    if ((await storm.settle('', () => tiling() === null)) !== null)
      return `progress:leaders: ${tiling()}`;
    const finalState = finalStateOn(storm.disks(), ledRegions(world));
    keys = finalState.traces
      .filter(({ blocksReads }) => blocksReads === true)
      .map(({ key }) => key);
    if (keys.length === 0) return finalState;
    if (conductor.now >= limit) return `recovery:served: ${keys.join(', ')} stayed locked`;
  }
}

/** Checks that every key can be read and written. The linearizability check verifies the scan's result. */
export async function unservedKeys(
  storm: Storm,
  keys: readonly Bytes[],
  txnKeys: readonly Bytes[],
): Promise<StormViolation[]> {
  const scan = { type: 'scan', from: '', to: '', limit: 1000 } as const;
  // Start the scan in the half of a split that keeps the Region id, so that it is read before a Region error can refresh
  // the client's cache.
  const isBackward = storm.world.settings['raftstore.right-derive-when-split'];
  const found = [
    await unserved(storm, isBackward ? { ...scan, reverse: true } : scan),
    await unserved(storm, { type: 'batch-put', pairs: keys.map((key) => [key, 'served']) }),
  ];
  if (txnKeys.length > 0)
    found.push(
      await unserved(storm, { type: 'begin', name: null, pessimistic: true }),
      await unserved(storm, { type: 'lock', keys: txnKeys, wait: null }),
    );
  return found.filter((violation) => violation !== null);
}

/** Sends a request from client c1, and returns a violation if it fails. */
async function unserved(storm: Storm, request: ClientRequest): Promise<StormViolation | null> {
  const outcome = await storm.ask('c1', [request]);
  if (outcome?.status === 'ok') return null;
  return `recovery:served: ${request.type} ends with ${JSON.stringify(outcome)}`;
}

/** Reports Regions that lack the requested number of voters and learners, as far as the stores allow. */
export function placementProblems(
  world: World,
  voters: number,
  learners: number,
): StormViolation[] {
  const regionsWithLeader = ledRegions(world).map(({ region }) => region);
  const gap = tilingProblem(regionsWithLeader);
  if (gap !== null) return [`progress:leaders: among the Regions that have a leader, ${gap}`];
  const stores = servingStores(world);
  const wantedVoters = Math.min(voters, stores.length);
  const wantedLearners = Math.min(learners, stores.length - wantedVoters);
  const misplaced = regionsWithLeader.flatMap(({ id, peers }) => {
    const countOf = (wanted: string) => peers.filter(({ role }) => role === wanted).length;
    const hasData = peers.every(({ storeId, id: peer }) => {
      const replica = world.replicas[storeNode(storeId)]?.[id];
      return stores.includes(storeId) && replica?.peer === peer && replica.initialized;
    });
    const countsMatch = countOf('Voter') === wantedVoters && countOf('Learner') === wantedLearners;
    if (hasData && countsMatch && peers.length === wantedVoters + wantedLearners) return [];
    const peerList = peers.map(({ storeId, role }) => `${role} on S${storeId}`).join(', ');
    return `progress:replicas: Region ${id} (${peerList}) should have ${wantedVoters} voters and ${wantedLearners} learners with data, among S${stores.join(', S')}`;
  });
  const replicas = stores.flatMap((store) =>
    Object.values(world.replicas[storeNode(store)] ?? {}).map((replica) => ({ ...replica, store })),
  );
  const leftovers = replicas
    .filter(({ store, region, peer }) => !isMember(regionsWithLeader, store, region, peer))
    .map(
      ({ store, region, initialized }) =>
        `recovery:leftover: S${store} still has ${initialized ? 'a' : 'an empty'} replica of Region ${region}`,
    );
  const frozen = replicas
    .filter(({ mergingInto }) => mergingInto !== undefined)
    .map(({ store, region }) => `progress:merges: Region ${region} is still frozen on S${store}`);
  return [...misplaced, ...leftovers, ...frozen];
}

const isMember = (led: readonly Region[], store: StoreId, id: number, peer: number): boolean =>
  led.some((region) => region.id === id && peerOn(region, store)?.id === peer);

/** Reports replicas that remain only on disk, which a restart would bring back. */
export function leftoversOnDisks(storm: Storm): StormViolation[] {
  const { world } = storm;
  const disks = storm.disks();
  return servingStores(world).flatMap((store) =>
    replicasOn(disks.get(storeNode(store)) ?? {})
      .filter(({ id }) => world.replicas[storeNode(store)]?.[id] === undefined)
      .map(({ id }) => `recovery:leftover: the disk of S${store} still has Region ${id}`),
  );
}

/** Checks that the Regions and raw keys derived from the journal, which the UI and forecasts use, match the leaders'. */
export function projectionProblems(world: World, { raw }: FinalDiskState): StormViolation[] {
  const projected = Object.values(world.regions);
  const rangesOf = (regions: readonly { readonly region: Region }[]): string[] =>
    regions.map(({ region: { id, startKey, endKey } }) => `${id} ${startKey} ${endKey}`).toSorted();
  if (rangesOf(projected).join() !== rangesOf(ledRegions(world)).join())
    return ['recovery:projection: the Regions are not those that the leaders have'];
  const data = new Map(projected.flatMap((region) => region.data));
  return [...new Set([...data.keys(), ...raw.keys()])]
    .filter((key) => data.get(key) !== raw.get(key))
    .map(
      (key) => `recovery:projection: ${key} is ${data.get(key)}, and ${raw.get(key)} on the disks`,
    );
}
