// The gRPC services of a store and of PD. A method that is not listed here is refused as unimplemented.

import { parseNodeId } from '../../tikv/ids.ts';
import { SLOW_SCORE } from '../../tikv/pd/slow-store.ts';
import { regionsOverlap } from '../../tikv/raftstore/region.ts';
import { lowestSafeTs } from '../../tikv/txn/stale-read.ts';
import { awaitReachable, batchable, method, type ServerCall, type RpcMethod } from './call.ts';
import { endInEngine, startInEngine } from './key-spaces.ts';
import { ETCD_MEMBERS, ETCD_RANGE, META_STORAGE_GET, PD_CALLS } from './pd-calls.ts';
import { REGION_CALLS } from './pd-regions.ts';
import { RAW_CALLS } from './raw-calls.ts';
import { SAFE_POINT_CALLS } from './safe-point-calls.ts';
import { PD_SPLIT_CALLS, SPLIT_REGION } from './split-calls.ts';
import { checkContext } from './store-request.ts';
import { TXN_CALLS } from './txn-calls.ts';
import { unsupported, type Decoded, type Encodable, type MessageName } from './wire/codec.ts';

/** Methods by their service's full name, and then by method name. */
export type ServiceTable = Readonly<Record<string, Readonly<Record<string, RpcMethod>>>>;

/** Declares an unsupported method. The error goes inside the response, because clients would just retry a gRPC failure. */
const refused = (response: MessageName, batch?: number): RpcMethod => ({
  request: null,
  response,
  handle: (_, { rpc }) => Promise.reject(unsupported(`the call ${rpc}`)),
  ...(batch !== undefined && { batch }),
});

const HEALTH = {
  Check: method('HealthCheck', async (_, call) => {
    await awaitReachable(call);
    return { status: 'Serving' } as const;
  }),
};

/** Reports the slow score from the store's last heartbeat. It is measured only while PD's slow-store detection is on. */
export function healthFeedbackOf({ live, node }: ServerCall): Encodable<'HealthFeedback'> {
  const storeId = parseNodeId(node)?.number ?? 0;
  const slowScore = live.lab.world.pd.stats[storeId]?.slowScore ?? SLOW_SCORE.well;
  return { storeId, feedbackSeqNo: live.now, slowScore };
}

/** Answers from the known cluster state. client-go polls this every two seconds, so simulating it would bloat the recording. */
async function storeSafeTs({ keyRange }: Decoded<'StoreSafeTSRequest'>, call: ServerCall) {
  const world = await awaitReachable(call);
  const startKey = startInEngine('txn', keyRange.startKey);
  const endKey = endInEngine('txn', keyRange.endKey);
  const replicas = Object.values(world.replicas[call.node] ?? {}).filter(
    ({ described }) => described !== null && regionsOverlap(described, { startKey, endKey }),
  );
  return { safeTs: lowestSafeTs(replicas.map(({ safeTs }) => safeTs)) };
}

export const TIKV_CALLS: Readonly<Record<string, RpcMethod>> = {
  ...RAW_CALLS,
  ...TXN_CALLS,
  SplitRegion: SPLIT_REGION,
  GetStoreSafeTS: method('StoreSafeTS', storeSafeTs),
  GetHealthFeedback: batchable('GetHealthFeedback', 39, async ({ context }, call) => {
    checkContext(call, context);
    await awaitReachable(call);
    return { healthFeedback: healthFeedbackOf(call) };
  }),
  KvImport: refused('ImportResponse', 5),
  Coprocessor: refused('coprocessor.Response', 22),
  RawCoprocessor: refused('RawCoprocessorResponse', 34),
  KvFlashbackToVersion: refused('FlashbackToVersionResponse', 35),
  KvPrepareFlashbackToVersion: refused('PrepareFlashbackToVersionResponse', 36),
  KvFlush: refused('FlushResponse', 37),
  KvBufferBatchGet: refused('BufferBatchGetResponse', 38),
  BroadcastTxnStatus: refused('BroadcastTxnStatusResponse', 40),
  RawGetKeyTTL: refused('RawGetKeyTTLResponse'),
};

/** A command that exists only in batches, where clients use it as a probe. */
export const EMPTY = batchable('tikvpb.BatchCommandsEmpty', 255, async ({ testId }, call) => {
  await awaitReachable(call);
  return { testId };
});

export const STORE_SERVICES: ServiceTable = {
  'tikvpb.Tikv': TIKV_CALLS,
  'grpc.health.v1.Health': HEALTH,
};

export const PD_SERVICES: ServiceTable = {
  'pdpb.PD': { ...PD_CALLS, ...REGION_CALLS, ...SAFE_POINT_CALLS, ...PD_SPLIT_CALLS },
  'meta_storagepb.MetaStorage': { Get: META_STORAGE_GET },
  'etcdserverpb.KV': { Range: ETCD_RANGE },
  'etcdserverpb.Cluster': { MemberList: ETCD_MEMBERS },
  'grpc.health.v1.Health': HEALTH,
};

/** Decodes a request and calls its handler. */
export const handle = async (
  called: RpcMethod,
  bytes: Uint8Array,
  call: ServerCall,
): Promise<object> =>
  called.handle((called.request && call.codec.decode(called.request, bytes)) as never, call);
