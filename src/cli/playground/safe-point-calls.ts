// PD's calls that read and move the safe points of garbage collection. (PD: server/gc_service.go)

import { checkKeyspace, NO_KEYSPACE, plausible, type Call, type Method } from './call.ts';
import { askPd, beliefs, HeaderRefusal, ofLeader } from './pd-request.ts';
import { GC_WORKER, inCluster, later, type Point } from './service-safe-points.ts';
import { BEFORE_START } from './wire/codec.ts';

type Which = 'txnSafePoint' | 'gcSafePoint';

const pointOf = ({ codec }: Call, ts: bigint): Point => ts - codec.shift;
const onWire = ({ codec }: Call, point: Point): bigint => later(0n, point + codec.shift);

const current = ({ housekeeping }: Call, which: Which): Point =>
  housekeeping[which] > BEFORE_START
    ? BigInt(housekeeping[which])
    : housekeeping.services.reached[which];

/** One of PD's safe points, as programs see it. */
export const safePointOf = (call: Call, which: Which): bigint => onWire(call, current(call, which));

async function advanceTxnSafePoint(call: Call, ts: bigint): Promise<bigint> {
  const { services } = call.housekeeping;
  plausible(call, inCluster(pointOf(call, ts)));
  const point = services.allowPoint(pointOf(call, ts), call.live.now);
  const target = ts === 0n ? 0 : inCluster(point);
  await askPd(call, { type: 'advance-txn-safe-point', target, behindReaders: false });
  services.reached.txnSafePoint = later(services.reached.txnSafePoint, point);
  return safePointOf(call, 'txnSafePoint');
}

/** `ts` must not be past the transaction safe point. */
async function advanceGcSafePoint(call: Call, ts: bigint): Promise<bigint> {
  const { reached } = call.housekeeping.services;
  const point = pointOf(call, ts);
  await askPd(call, { type: 'advance-gc-safe-point', target: ts === 0n ? 0 : inCluster(point) });
  reached.gcSafePoint = later(reached.gcSafePoint, point);
  return safePointOf(call, 'gcSafePoint');
}

export const SAFE_POINT_CALLS: Readonly<Record<string, Method>> = {
  GetGCSafePoint: ofLeader(['GetGCSafePointRequest', 'GetGCSafePointResponse'], async (_, call) => {
    await beliefs(call);
    return { safePoint: safePointOf(call, 'gcSafePoint') };
  }),
  GetGCState: ofLeader(['GetGCStateRequest', 'GetGCStateResponse'], async (asked, call) => {
    checkKeyspace(asked.keyspaceScope);
    await beliefs(call);
    const txnSafePoint = safePointOf(call, 'txnSafePoint');
    const gcSafePoint = safePointOf(call, 'gcSafePoint');
    return { gcState: { keyspaceScope: { keyspaceId: NO_KEYSPACE }, txnSafePoint, gcSafePoint } };
  }),
  // Clients that use this call know only one safe point, so it moves both.
  UpdateGCSafePoint: ofLeader(
    ['UpdateGCSafePointRequest', 'UpdateGCSafePointResponse'],
    async ({ safePoint }, call) => {
      const limit = await advanceTxnSafePoint(call, safePoint);
      return {
        newSafePoint: await advanceGcSafePoint(call, safePoint < limit ? safePoint : limit),
      };
    },
  ),
  UpdateServiceGCSafePoint: ofLeader(
    ['UpdateServiceGCSafePointRequest', 'UpdateServiceGCSafePointResponse'],
    async ({ serviceId: id, ttl, safePoint }, call) => {
      await (id === GC_WORKER ? advanceTxnSafePoint(call, safePoint) : beliefs(call));
      const { now } = call.live;
      const { services } = call.housekeeping;
      const until = now + ttl * 1_000_000;
      if (id !== GC_WORKER) services.set({ id, safePoint: pointOf(call, safePoint), until }, now);
      const oldest = services.oldest(current(call, 'txnSafePoint'), now);
      const left = Math.ceil((oldest.until - now) / 1_000_000);
      return { serviceId: oldest.id, ttl: left, minSafePoint: onWire(call, oldest.safePoint) };
    },
  ),
  AdvanceTxnSafePoint: ofLeader(
    ['AdvanceTxnSafePointRequest', 'AdvanceTxnSafePointResponse'],
    async ({ keyspaceScope, target }, call) => {
      checkKeyspace(keyspaceScope);
      const oldTxnSafePoint = safePointOf(call, 'txnSafePoint');
      return { oldTxnSafePoint, newTxnSafePoint: await advanceTxnSafePoint(call, target) };
    },
  ),
  AdvanceGCSafePoint: ofLeader(
    ['AdvanceGCSafePointRequest', 'AdvanceGCSafePointResponse'],
    async ({ keyspaceScope, target }, call) => {
      checkKeyspace(keyspaceScope);
      await beliefs(call);
      if (target > safePointOf(call, 'txnSafePoint'))
        throw new HeaderRefusal(
          call,
          'ErrGCSafePointExceedsTxnSafePoint: the GC safe point must not pass the transaction safe point. Call AdvanceTxnSafePoint first.',
        );
      const oldGcSafePoint = safePointOf(call, 'gcSafePoint');
      return { oldGcSafePoint, newGcSafePoint: await advanceGcSafePoint(call, target) };
    },
  ),
};
