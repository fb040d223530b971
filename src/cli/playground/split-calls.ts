// Implements the calls that a program uses to prepare Regions for a bulk load: split them, have PD scatter them, and wait
// for the scatter. They become console commands, because Loom's nodes accept such requests only in that form. (TiKV:
// src/server/service/kv.rs split_region; PD: server/grpc_service.go)

import { setTimeout as sleep } from 'node:timers/promises';
import type { Bytes } from '../../base/bytes.ts';
import { SPLIT_KEYS_MAX } from '../../lab/commands/atoms.ts';
import type { Command } from '../../sim/command.ts';
import { storeNode, type Micros } from '../../tikv/ids.ts';
import type { RegionAndLeader } from '../../tikv/pd/message.ts';
import { boundOf, justBefore, type KeySpace } from '../../tikv/raftstore/key-space.ts';
import type { RegionError } from '../../tikv/raftstore/message.ts';
import { peerById, regionHolds, type Region } from '../../tikv/raftstore/region.ts';
import { awaitReachable, method, type ServerCall, type RpcMethod } from './call.ts';
import { regionOnWire, startInEngine } from './key-spaces.ts';
import { checkCount } from './pd-regions.ts';
import { leaderPdState, HeaderRefusal, leaderMethod } from './pd-request.ts';
import { grpcStatusOf } from './refusals.ts';
import { isUnencoded, OTHER } from './space-guesses.ts';
import { regionRefusal } from './store-errors.ts';
import { checkSpace, contextOf, checkedKeys } from './store-request.ts';
import { RequestRefusal, type Decoded, type Encodable } from './wire/codec.ts';

/** A split or a report to PD that takes longer than this is assumed to have hit a fault. */
const TIMEOUT: Micros = 2_000_000;
const POLL_MS = 5;
/** Splits are retried, because a Region may split on its own or change leaders just as PD asks it to split. */
const SPLIT_ATTEMPTS = 3;

async function issue({ live }: ServerCall, command: Command) {
  const answer = await live.inTurn((lab) => lab.give(command));
  live.wake();
  return answer;
}

/** Returns false if the condition does not become true in time. */
async function waitUntil({ live, caller }: ServerCall, isMet: () => boolean): Promise<boolean> {
  const since = live.now;
  while (!isMet()) {
    if (caller.cancelled || live.now - since >= TIMEOUT) return false;
    await sleep(POLL_MS, null, { ref: false });
    live.wake();
  }
  return true;
}

/** The called store's replicas, by Region id. A replica's `described` is its Region's range, epoch and peers. */
const replicasOn = ({ live, node }: ServerCall) => live.lab.world.replicas[node] ?? {};

const regionOn = (call: ServerCall, matches: (region: Region) => boolean): Region | undefined =>
  Object.values(replicasOn(call))
    .flatMap(({ described }) => described ?? [])
    .find(matches);

/** Returns the Region error that prevents this store from splitting this version of the Region, or null. */
function splitError(call: ServerCall, regionId: number, version: number): RegionError | null {
  const replica = replicasOn(call)[regionId];
  if (!replica?.described) return { type: 'RegionNotFound', regionId };
  const { described: region, role, leaderId } = replica;
  if (role !== 'leader')
    return { type: 'NotLeader', regionId, leader: peerById(region, leaderId) ?? null };
  if (region.epoch.version !== version) return { type: 'EpochNotMatch', currentRegions: [region] };
  return null;
}

/** Splits at each of these bounds, in as many commands as needed. Returns false if a fault interferes. */
async function splitAt(call: ServerCall, bounds: readonly Bytes[]): Promise<boolean> {
  for (let i = 0; i < bounds.length; i += SPLIT_KEYS_MAX) {
    const keys = bounds.slice(i, i + SPLIT_KEYS_MAX);
    const currentRegion = () => regionOn(call, (region) => regionHolds(region, keys[0]!))?.id ?? 0;
    // Wait for a leader, because the remaining keys may now be in a newly created Region.
    const isLeader = () => replicasOn(call)[currentRegion()]?.role === 'leader';
    if (!(await waitUntil(call, isLeader))) return false;
    const request = { type: 'split', policy: 'usekey', keys } as const;
    const regionId = currentRegion();
    const version = () => replicasOn(call)[regionId]?.described?.epoch.version;
    const versionBefore = version();
    const result = await issue(call, { type: 'admin', node: call.node, region: regionId, request });
    if (!result.ok) throw new RequestRefusal(result.reason);
    if (!(await waitUntil(call, () => version() !== versionBefore))) return false;
  }
  return true;
}

async function split(
  req: Decoded<'SplitRegionRequest'>,
  call: ServerCall,
): Promise<Encodable<'SplitRegionResponse'>> {
  const space = req.isRawKv ? 'raw' : 'txn';
  const { regionId, regionEpoch } = contextOf(call, req.context, 'other');
  const keys = checkedKeys(req.splitKey === '' ? req.splitKeys : [req.splitKey]);
  checkCount(keys.length);
  await awaitReachable(call);
  checkSpace(call, req.context, space, () => keys);
  const error = splitError(call, regionId, regionEpoch.version);
  if (error !== null) throw regionRefusal(error, space, req.context);
  const parent = replicasOn(call)[regionId]!.described!;
  const bounds = keys
    .flatMap((key) => (key === '' ? [] : boundOf(space, key)))
    .filter((bound) => bound > parent.startKey && regionHolds(parent, bound))
    .toSorted();
  if (bounds.length === 0) throw new RequestRefusal('no valid key found for split.');
  const isDone = await splitAt(call, bounds);
  // Clients expect the Region before each key, and then the one after the last.
  const regions = [
    ...bounds.map((bound) => regionOn(call, ({ endKey }) => endKey === bound)),
    regionOn(call, ({ startKey }) => startKey === bounds.at(-1)),
  ].flatMap((region) => (region === undefined ? [] : regionOnWire(space, region)));
  if (!isDone || regions.length <= bounds.length)
    throw regionRefusal({ type: 'StaleCommand' }, space, req.context);
  return { regions, ...(regions.length === 2 && { left: regions[0], right: regions[1] }) };
}

export const SPLIT_REGION = method('SplitRegion', split);

const knownToPd = ({ live }: ServerCall, bound: Bytes): RegionAndLeader | undefined =>
  Object.values(live.lab.world.pd.regions).find(({ region }) => regionHolds(region, bound));

/** Splits at the bound, and returns the id of the Region that starts there once PD knows both halves. Null on a fault. */
async function splitForPd(call: ServerCall, bound: Bytes): Promise<number | null> {
  const isDone = (): boolean =>
    knownToPd(call, bound)?.region.startKey === bound &&
    knownToPd(call, justBefore(bound)) !== undefined;
  for (let attempt = 0; !isDone(); attempt++) {
    if (attempt === SPLIT_ATTEMPTS || call.caller.cancelled) return null;
    const leader = knownToPd(call, bound)?.leader;
    if (leader) await splitAt({ ...call, node: storeNode(leader.storeId) }, [bound]);
    await waitUntil(call, isDone);
  }
  return knownToPd(call, bound)?.region.id ?? null;
}

/** Splits at each key until a fault interferes, and returns the ids of the Regions that start at those keys. */
async function splitSpace(
  call: ServerCall,
  space: KeySpace,
  keys: readonly Bytes[],
): Promise<number[]> {
  const ids: number[] = [];
  // Go from the last key to the first, so that no Region is split again after its id is recorded.
  for (const key of keys.toSorted().toReversed()) {
    const id = await splitForPd(call, startInEngine(space, key));
    if (id === null) break;
    ids.push(id);
  }
  return ids;
}

const SPACE_NAMES = { raw: 'raw', txn: 'transactional' } as const;

/** Splits at the same keys in the other key space. The client may already have its response, so the outcome is only printed. */
async function splitOtherSpace(
  call: ServerCall,
  space: KeySpace,
  keys: readonly Bytes[],
): Promise<void> {
  const detached = { ...call, caller: { cancelled: false } };
  const outcome = await splitSpace(detached, space, keys).then(
    (ids) => (ids.length === keys.length ? 'has split those too.' : 'could not split them all.'),
    (error: unknown) => `could not split them. ${grpcStatusOf(error).details}`,
  );
  call.notices.add(`SplitRegions may have meant ${SPACE_NAMES[space]} keys. PD ${outcome}`);
}

async function splitRegions(
  { splitKeys }: Decoded<'SplitRegionsRequest'>,
  call: ServerCall,
): Promise<Encodable<'SplitRegionsResponse'>> {
  const keys = checkedKeys(splitKeys).filter((key) => key !== '');
  checkCount(keys.length);
  await leaderPdState(call);
  // The request does not say whether its keys are raw or transactional, and encoded keys could be either. Split the
  // likelier key space now, and the other one only once a request shows that it has encoded keys too.
  const isRaw = keys.some(isUnencoded);
  const space = isRaw ? 'raw' : call.encodedSplits.likelySpace(call.connection);
  const regionsId = await splitSpace(call, space, keys);
  if (!isRaw && regionsId.length > 0) {
    const other = OTHER[space];
    const splitKeysDone = keys.toSorted().slice(-regionsId.length);
    await call.encodedSplits.splitOrDefer(other, splitKeysDone, (deferred) =>
      splitOtherSpace(call, other, deferred),
    );
  }
  const share = keys.length === 0 ? 1 : regionsId.length / keys.length;
  return { finishedPercentage: Math.floor(100 * share), regionsId };
}

/** Asks PD to scatter the Region. Returns false if it cannot do so now. */
async function scatter(call: ServerCall, region: number): Promise<boolean> {
  const result = await issue(call, { type: 'pd', request: { type: 'scatter-region', region } });
  return result.ok || result.detail === 'already-scattered';
}

const STATUSES = {
  CREATED: 'Running',
  STARTED: 'Running',
  SUCCESS: 'Success',
  CANCELED: 'Cancel',
  REPLACED: 'Replace',
  EXPIRED: 'Timeout',
  TIMEOUT: 'Timeout',
} as const;

export const PD_SPLIT_CALLS: Readonly<Record<string, RpcMethod>> = {
  SplitRegions: leaderMethod('SplitRegions', splitRegions),
  ScatterRegion: leaderMethod('ScatterRegion', async ({ regionId, regionsId }, call) => {
    const ids = regionsId.length > 0 ? regionsId : [regionId];
    checkCount(ids.length);
    await leaderPdState(call);
    // Wait for the new Regions to report to PD, because clients call this right after a split.
    const isKnown = (id: number): boolean => id in call.live.lab.world.pd.regions;
    await waitUntil(call, () => ids.every(isKnown));
    const failed = [];
    for (const id of ids) if (!isKnown(id) || !(await scatter(call, id))) failed.push(id);
    if (regionsId.length === 0 && failed.length > 0)
      throw new HeaderRefusal(call, `PD cannot scatter Region ${regionId} now.`);
    const finishedPercentage = Math.floor(100 - (100 * failed.length) / ids.length);
    return { finishedPercentage, failedRegionsId: failed };
  }),
  GetOperator: leaderMethod('GetOperator', async ({ regionId }, call) => {
    const { ended, operators } = await leaderPdState(call);
    const newest = [...ended, ...Object.values(operators)].findLast(
      ({ plan }) => plan.regionId === regionId,
    );
    if (newest === undefined) {
      const error = { type: 'RegionNotFound', message: 'Not Found' } as const;
      return { header: { clusterId: call.origin, error } };
    }
    const { plan, status } = newest;
    return { regionId, desc: plan.desc, status: STATUSES[status], kind: plan.kinds.join(',') };
  }),
};
