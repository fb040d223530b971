// The calls on PD's port besides those that find Regions. Clients repeat most of them in the background, so only those
// that change something become commands. The rest are answered from what PD is known to believe.

import { pdLeader, pdMembers } from '../../projections/cluster/pd-group.ts';
import { parseNodeId, storeNode, type NodeId } from '../../tikv/ids.ts';
import { logicalOf, physicalOf } from '../../tikv/mvcc/timestamp.ts';
import type { StoreInfo } from '../../tikv/pd/message.ts';
import { LOGICAL_MAX } from '../../tikv/pd/tso.ts';
import { method, plausible, type Call, type Method } from './call.ts';
import { Unavailable } from './live-cluster.ts';
import { askPd, beliefs, ofLeader } from './pd-request.ts';
import { GC_WORKER } from './service-safe-points.ts';
import { lacks, Refusal, type Decoded, type Encodable } from './wire/codec.ts';

/** The release of TiKV whose protocol the stores speak. Clients choose features by it. */
const TIKV_VERSION = '8.5.0';
/** What a client of API V1 names as its keyspace. */
const NO_KEYSPACE = 0xffff_ffff;
/** Where TiDB keeps the transaction safe point in etcd. */
const SAFE_POINT_KEY = '/tidb/store/gcworker/saved_safe_point';

const addressOf = (call: Call, node: NodeId): string => `${call.host()}:${call.portOf(node) ?? 0}`;

/** Waits until the called node could answer. */
async function reached(call: Call) {
  await call.live.reach(call.node, call.caller);
  return call.live.lab.world;
}

function memberOnWire(call: Call, name: NodeId) {
  const urls = [`http://${addressOf(call, name)}`];
  const id = parseNodeId(name)?.number ?? 0;
  return { name, id, memberId: id, peerUrls: urls, clientUrls: urls };
}

function storeOnWire(call: Call, { id, state, labels }: StoreInfo): Encodable<'Store'> {
  const store = { id, labels, address: addressOf(call, storeNode(id)), version: TIKV_VERSION };
  if (state === 'Offline') return { ...store, state, nodeState: 'Removing' };
  if (state === 'Tombstone') return { ...store, state, nodeState: 'Removed' };
  return { ...store, state: 'Up', nodeState: 'Serving' };
}

function checkScope({
  keyspaceScope: { keyspaceId },
}: {
  keyspaceScope: Decoded<'KeyspaceScope'>;
}) {
  if (keyspaceId !== 0 && keyspaceId !== NO_KEYSPACE) throw lacks('keyspaces');
}

const advanceTxnSafePoint = (call: Call, target: number) =>
  askPd(call, {
    type: 'advance-txn-safe-point',
    target: call.housekeeping.services.allow(plausible(call, target), call.live.now),
    behindReaders: false,
  });
const advanceGcSafePoint = (call: Call, target: number) =>
  askPd(call, { type: 'advance-gc-safe-point', target: plausible(call, target) });

export const PD_CALLS: Readonly<Record<string, Method>> = {
  GetMembers: method(['GetMembersRequest', 'GetMembersResponse'], async (_, call) => {
    const world = await reached(call);
    const leading = pdLeader(world);
    // Some clients take a missing leader for a fatal error, and all of them retry this one.
    if (leading === null) throw new Unavailable('PD has no leader.');
    const members = pdMembers(world).map((member) => memberOnWire(call, member));
    const leader = memberOnWire(call, leading);
    return { header: { clusterId: call.origin }, members, leader, etcdLeader: leader };
  }),
  GetClusterInfo: method(['GetClusterInfoRequest', 'GetClusterInfoResponse'], async (_, call) => {
    await reached(call);
    return { header: { clusterId: call.origin }, serviceModes: ['PdSvcMode'] as const };
  }),
  IsBootstrapped: ofLeader(
    ['IsBootstrappedRequest', 'IsBootstrappedResponse'],
    async (_, call) => ({
      bootstrapped: Object.keys((await beliefs(call)).stores).length > 0,
    }),
  ),
  Tso: {
    ...ofLeader(['TsoRequest', 'TsoResponse'], async ({ count, dcLocation }, call) => {
      if (dcLocation !== '' && dcLocation !== 'global')
        throw lacks('local timestamps (dc_location)');
      if (count < 1 || count >= LOGICAL_MAX)
        throw new Refusal(`Tso gives 1 to ${LOGICAL_MAX - 1} timestamps at a time.`);
      const { timestamp } = await askPd(call, { type: 'tso', count });
      call.spaces.noteTimestamp(call.connection);
      const physical = physicalOf(timestamp) + call.origin;
      return { count, timestamp: { physical, logical: logicalOf(timestamp) } };
    }),
    isStream: true,
  },
  GetStore: ofLeader(['GetStoreRequest', 'GetStoreResponse'], async ({ storeId }, call) => {
    const store = (await beliefs(call)).stores[storeId];
    if (store !== undefined) return { store: storeOnWire(call, store) };
    // Clients recognize this answer by its words.
    const error = { type: 'Unknown', message: `invalid store ID ${storeId}, not found` } as const;
    return { header: { clusterId: call.origin, error } };
  }),
  GetAllStores: ofLeader(['GetAllStoresRequest', 'GetAllStoresResponse'], async (asked, call) => ({
    stores: Object.values((await beliefs(call)).stores)
      .filter(({ state }) => state !== 'Tombstone' || !asked.excludeTombstoneStores)
      .map((store) => storeOnWire(call, store)),
  })),
  GetGCSafePoint: ofLeader(['GetGCSafePointRequest', 'GetGCSafePointResponse'], async (_, call) => {
    await beliefs(call);
    return { safePoint: call.housekeeping.gcSafePoint };
  }),
  GetGCState: ofLeader(['GetGCStateRequest', 'GetGCStateResponse'], async (asked, call) => {
    checkScope(asked);
    await beliefs(call);
    const { txnSafePoint, gcSafePoint } = call.housekeeping;
    return { gcState: { keyspaceScope: { keyspaceId: NO_KEYSPACE }, txnSafePoint, gcSafePoint } };
  }),
  // Clients that use this call know only one safe point, so it moves both.
  UpdateGCSafePoint: ofLeader(
    ['UpdateGCSafePointRequest', 'UpdateGCSafePointResponse'],
    async ({ safePoint }, call) => {
      await advanceTxnSafePoint(call, safePoint);
      return { newSafePoint: (await advanceGcSafePoint(call, safePoint)).gcSafePoint };
    },
  ),
  UpdateServiceGCSafePoint: ofLeader(
    ['UpdateServiceGCSafePointRequest', 'UpdateServiceGCSafePointResponse'],
    async ({ serviceId: id, ttl, safePoint }, call) => {
      await (id === GC_WORKER ? advanceTxnSafePoint(call, safePoint) : beliefs(call));
      const { now } = call.live;
      const { services, txnSafePoint } = call.housekeeping;
      if (id !== GC_WORKER) services.set({ id, safePoint, until: now + ttl * 1_000_000 }, now);
      const oldest = services.oldest(txnSafePoint, now);
      const left = Math.ceil((oldest.until - now) / 1_000_000);
      return { serviceId: oldest.id, ttl: left, minSafePoint: oldest.safePoint };
    },
  ),
  AdvanceTxnSafePoint: ofLeader(
    ['AdvanceTxnSafePointRequest', 'AdvanceTxnSafePointResponse'],
    async (asked, call) => {
      checkScope(asked);
      const oldTxnSafePoint = call.housekeeping.txnSafePoint;
      const { txnSafePoint } = await advanceTxnSafePoint(call, asked.target);
      return { oldTxnSafePoint, newTxnSafePoint: txnSafePoint };
    },
  ),
  AdvanceGCSafePoint: ofLeader(
    ['AdvanceGCSafePointRequest', 'AdvanceGCSafePointResponse'],
    async (asked, call) => {
      checkScope(asked);
      const oldGcSafePoint = call.housekeeping.gcSafePoint;
      const { gcSafePoint } = await advanceGcSafePoint(call, asked.target);
      return { oldGcSafePoint, newGcSafePoint: gcSafePoint };
    },
  ),
};

const etcdHeader = (call: Call) => ({
  clusterId: call.origin,
  memberId: memberOnWire(call, call.node).id,
  revision: 1,
});

/** The safe point is the only key that this etcd has. */
export const ETCD_RANGE = method(['RangeRequest', 'RangeResponse'], async (asked, call) => {
  await reached(call);
  const { key, rangeEnd } = asked;
  const { txnSafePoint } = call.housekeeping;
  const isBelowEnd = rangeEnd === '\0' || SAFE_POINT_KEY < rangeEnd;
  const isAsked = rangeEnd === '' ? key === SAFE_POINT_KEY : key <= SAFE_POINT_KEY && isBelowEnd;
  const value = `${call.codec.outward(txnSafePoint)}`;
  const kvs = isAsked && txnSafePoint > 0 ? [{ key: SAFE_POINT_KEY, value }] : [];
  return { header: etcdHeader(call), kvs, count: kvs.length };
});

export const ETCD_MEMBERS = method(['MemberListRequest', 'MemberListResponse'], async (_, call) => {
  const members = pdMembers(await reached(call)).map((member) => memberOnWire(call, member));
  return { header: etcdHeader(call), members };
});
