// Implements the PD calls that read and advance the GC safe points. (PD: server/gc_service.go)

import { checkKeyspace, NO_KEYSPACE, checkedTs, type ServerCall, type RpcMethod } from './call.ts';
import { askPd, leaderPdState, HeaderRefusal, leaderMethod } from './pd-request.ts';
import { GC_WORKER, inCluster, maxPoint, type RelativeSafePoint } from './service-safe-points.ts';
import { BEFORE_START } from './wire/codec.ts';

type SafePointKind = 'txnSafePoint' | 'gcSafePoint';

const pointOf = ({ codec }: ServerCall, ts: bigint): RelativeSafePoint => ts - codec.shift;
const onWire = ({ codec }: ServerCall, point: RelativeSafePoint): bigint =>
  maxPoint(0n, point + codec.shift);

const current = ({ housekeeping }: ServerCall, kind: SafePointKind): RelativeSafePoint =>
  housekeeping[kind] > BEFORE_START
    ? BigInt(housekeeping[kind])
    : housekeeping.services.reached[kind];

/** Returns one of PD's safe points, converted to the clients' timestamps. */
export const safePointOf = (call: ServerCall, kind: SafePointKind): bigint =>
  onWire(call, current(call, kind));

async function advanceTxnSafePoint(call: ServerCall, ts: bigint): Promise<bigint> {
  const { services } = call.housekeeping;
  checkedTs(call, inCluster(pointOf(call, ts)));
  const point = services.allowPoint(pointOf(call, ts), call.live.now);
  const target = ts === 0n ? 0 : inCluster(point);
  await askPd(call, { type: 'advance-txn-safe-point', target, behindReaders: false });
  services.reached.txnSafePoint = maxPoint(services.reached.txnSafePoint, point);
  return safePointOf(call, 'txnSafePoint');
}

/** Advances the GC safe point to `ts`, which must not be past the transaction safe point. */
async function advanceGcSafePoint(call: ServerCall, ts: bigint): Promise<bigint> {
  const { reached } = call.housekeeping.services;
  const point = pointOf(call, ts);
  await askPd(call, { type: 'advance-gc-safe-point', target: ts === 0n ? 0 : inCluster(point) });
  reached.gcSafePoint = maxPoint(reached.gcSafePoint, point);
  return safePointOf(call, 'gcSafePoint');
}

export const SAFE_POINT_CALLS: Readonly<Record<string, RpcMethod>> = {
  GetGCSafePoint: leaderMethod('GetGCSafePoint', async (_, call) => {
    await leaderPdState(call);
    return { safePoint: safePointOf(call, 'gcSafePoint') };
  }),
  GetGCState: leaderMethod('GetGCState', async (req, call) => {
    checkKeyspace(req.keyspaceScope);
    await leaderPdState(call);
    const txnSafePoint = safePointOf(call, 'txnSafePoint');
    const gcSafePoint = safePointOf(call, 'gcSafePoint');
    return { gcState: { keyspaceScope: { keyspaceId: NO_KEYSPACE }, txnSafePoint, gcSafePoint } };
  }),
  // Advance both safe points, because clients that use this call do not distinguish between them.
  UpdateGCSafePoint: leaderMethod('UpdateGCSafePoint', async ({ safePoint }, call) => {
    const limit = await advanceTxnSafePoint(call, safePoint);
    return {
      newSafePoint: await advanceGcSafePoint(call, safePoint < limit ? safePoint : limit),
    };
  }),
  UpdateServiceGCSafePoint: leaderMethod(
    'UpdateServiceGCSafePoint',
    async ({ serviceId: id, ttl, safePoint }, call) => {
      await (id === GC_WORKER ? advanceTxnSafePoint(call, safePoint) : leaderPdState(call));
      const { now } = call.live;
      const { services } = call.housekeeping;
      const until = now + ttl * 1_000_000;
      if (id !== GC_WORKER) services.set({ id, safePoint: pointOf(call, safePoint), until }, now);
      const oldest = services.oldest(current(call, 'txnSafePoint'), now);
      const secondsLeft = Math.ceil((oldest.until - now) / 1_000_000);
      return {
        serviceId: oldest.id,
        ttl: secondsLeft,
        minSafePoint: onWire(call, oldest.safePoint),
      };
    },
  ),
  AdvanceTxnSafePoint: leaderMethod('AdvanceTxnSafePoint', async (req, call) => {
    checkKeyspace(req.keyspaceScope);
    const oldTxnSafePoint = safePointOf(call, 'txnSafePoint');
    return { oldTxnSafePoint, newTxnSafePoint: await advanceTxnSafePoint(call, req.target) };
  }),
  AdvanceGCSafePoint: leaderMethod('AdvanceGCSafePoint', async (req, call) => {
    checkKeyspace(req.keyspaceScope);
    await leaderPdState(call);
    if (req.target > safePointOf(call, 'txnSafePoint'))
      throw new HeaderRefusal(
        call,
        'ErrGCSafePointExceedsTxnSafePoint: the GC safe point must not pass the transaction safe point. Call AdvanceTxnSafePoint first.',
      );
    const oldGcSafePoint = safePointOf(call, 'gcSafePoint');
    return { oldGcSafePoint, newGcSafePoint: await advanceGcSafePoint(call, req.target) };
  }),
};
