// Implements the playground's PD calls, except those for Regions and safe points. Clients poll most of them, so only
// calls that change state are sent into the simulation and recorded. The rest are answered from PD's known state.

import { pdLeader, pdMembers } from '../../projections/topics/cluster/pd-group.ts';
import { parseNodeId, storeNode, type NodeId } from '../../tikv/ids.ts';
import { logicalOf, physicalOf } from '../../tikv/mvcc/timestamp.ts';
import type { StoreInfo } from '../../tikv/pd/message.ts';
import { LOGICAL_MAX } from '../../tikv/pd/tso.ts';
import { awaitReachable, method, nodeAddress, type ServerCall, type RpcMethod } from './call.ts';
import { Unavailable } from './playground-cluster.ts';
import { askPd, leaderPdState, leaderMethod } from './pd-request.ts';
import { safePointOf } from './safe-point-calls.ts';
import { unsupported, RequestRefusal, type Encodable } from './wire/codec.ts';

/** The TiKV release whose protocol the stores implement. Clients use it to choose features. */
export const TIKV_VERSION = '8.5.0';
/** Where TiDB keeps the transaction safe point in etcd. */
const SAFE_POINT_KEY = '/tidb/store/gcworker/saved_safe_point';

function memberOnWire(call: ServerCall, name: NodeId) {
  const urls = [`http://${nodeAddress(call, name)}`];
  const id = parseNodeId(name)?.number ?? 0;
  return { name, id, memberId: id, peerUrls: urls, clientUrls: urls };
}

function storeOnWire(call: ServerCall, { id, state, labels }: StoreInfo): Encodable<'Store'> {
  const address = nodeAddress(call, storeNode(id));
  const statusAddress = nodeAddress(call, storeNode(id), 'status');
  const store = { id, labels, address, statusAddress, version: TIKV_VERSION };
  if (state === 'Offline') return { ...store, state, nodeState: 'Removing' };
  if (state === 'Tombstone') return { ...store, state, nodeState: 'Removed' };
  return { ...store, state: 'Up', nodeState: 'Serving' };
}

export const PD_CALLS: Readonly<Record<string, RpcMethod>> = {
  GetMembers: method('GetMembers', async (_, call) => {
    const world = await awaitReachable(call);
    const leaderName = pdLeader(world);
    // Fail with UNAVAILABLE, which every client retries. Some treat a response without a leader as fatal.
    if (leaderName === null) throw new Unavailable('PD has no leader.');
    const members = pdMembers(world).map((member) => memberOnWire(call, member));
    const leader = memberOnWire(call, leaderName);
    return { header: { clusterId: call.origin }, members, leader, etcdLeader: leader };
  }),
  GetClusterInfo: method('GetClusterInfo', async (_, call) => {
    await awaitReachable(call);
    return { header: { clusterId: call.origin }, serviceModes: ['PdSvcMode'] as const };
  }),
  IsBootstrapped: leaderMethod('IsBootstrapped', async (_, call) => ({
    bootstrapped: Object.keys((await leaderPdState(call)).stores).length > 0,
  })),
  Tso: {
    ...leaderMethod('Tso', async ({ count, dcLocation }, call) => {
      if (dcLocation !== '' && dcLocation !== 'global')
        throw unsupported('local timestamps (dc_location)');
      if (count < 1 || count >= LOGICAL_MAX)
        throw new RequestRefusal(`Tso gives 1 to ${LOGICAL_MAX - 1} timestamps at a time.`);
      const { timestamp } = await askPd(call, { type: 'tso', count });
      call.spaces.noteTimestamp(call.connection);
      const physical = physicalOf(timestamp) + call.origin;
      return { count, timestamp: { physical, logical: logicalOf(timestamp) } };
    }),
    isStream: true,
  },
  GetStore: leaderMethod('GetStore', async ({ storeId }, call) => {
    const store = (await leaderPdState(call)).stores[storeId];
    if (store !== undefined) return { store: storeOnWire(call, store) };
    // Clients recognize this error by its exact text.
    const error = { type: 'Unknown', message: `invalid store ID ${storeId}, not found` } as const;
    return { header: { clusterId: call.origin, error } };
  }),
  GetAllStores: leaderMethod('GetAllStores', async (req, call) => ({
    stores: Object.values((await leaderPdState(call)).stores)
      .filter(({ state }) => state !== 'Tombstone' || !req.excludeTombstoneStores)
      .map((store) => storeOnWire(call, store)),
  })),
};

const etcdHeader = (call: ServerCall) => ({
  clusterId: call.origin,
  memberId: memberOnWire(call, call.node).id,
  revision: 1,
});

/** Serves an etcd range read. The transaction safe point is the only key that exists. */
async function readEtcd({ key, rangeEnd }: { key: string; rangeEnd: string }, call: ServerCall) {
  await awaitReachable(call);
  const txnSafePoint = safePointOf(call, 'txnSafePoint');
  const isBelowEnd = rangeEnd === '\0' || SAFE_POINT_KEY < rangeEnd;
  const isInRange = rangeEnd === '' ? key === SAFE_POINT_KEY : key <= SAFE_POINT_KEY && isBelowEnd;
  const value = `${txnSafePoint}`;
  const kvs = isInRange && txnSafePoint > 0n ? [{ key: SAFE_POINT_KEY, value }] : [];
  return { header: etcdHeader(call), kvs, count: kvs.length };
}

export const ETCD_RANGE = method('Range', readEtcd);

/** client-go calls this at startup to look for PD's microservices. On an error, it would keep retrying for five seconds. */
export const META_STORAGE_GET = method('meta_storagepb.Get', readEtcd);

export const ETCD_MEMBERS = method('MemberList', async (_, call) => {
  const members = pdMembers(await awaitReachable(call)).map((member) => memberOnWire(call, member));
  return { header: etcdHeader(call), members };
});
