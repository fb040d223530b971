// The gRPC services of a store and of PD, and how one call is answered or refused. gRPC itself refuses a method that is
// not listed here, as unimplemented and by its name.

import { parseNodeId } from '../../tikv/ids.ts';
import { method, type Call, type Method } from './call.ts';
import { ETCD_MEMBERS, ETCD_RANGE, PD_CALLS } from './pd-calls.ts';
import { REGION_CALLS } from './pd-regions.ts';
import { RAW_CALLS } from './raw-calls.ts';
import { SCATTER_CALLS, SPLIT_REGION } from './split-calls.ts';
import { keyErrorOnWire, RegionRefusal } from './store-errors.ts';
import { TXN_CALLS } from './txn-calls.ts';
import { KeyRefusal } from './txn-request.ts';
import { fieldsOf, lacks, Malformed, Refusal, type MessageName } from './wire/codec.ts';

/** Methods by their service's full name, and then by their own. */
export type ServiceTable = Readonly<Record<string, Readonly<Record<string, Method>>>>;

/** Clients retry a call that fails as a whole, so these are refused in their answer, where the words get through. */
const refused = (response: MessageName, batch?: number): Method => ({
  request: null,
  response,
  handle: (_, { rpc }) => Promise.reject(lacks(`the call ${rpc}`)),
  ...(batch !== undefined && { batch }),
});

const HEALTH = {
  Check: method(['HealthCheckRequest', 'HealthCheckResponse'], async (_, call) => {
    await call.live.reach(call.node, call.caller);
    return { status: 'Serving' } as const;
  }),
};

export const TIKV_CALLS: Readonly<Record<string, Method>> = {
  ...RAW_CALLS,
  ...TXN_CALLS,
  SplitRegion: SPLIT_REGION,
  // No timestamp is safe for a stale read, because Loom has none.
  GetStoreSafeTS: method(['StoreSafeTSRequest', 'StoreSafeTSResponse'], async (_, call) => {
    await call.live.reach(call.node, call.caller);
    return { safeTs: 0 };
  }),
  // Loom does not score its stores, so each reports the best score.
  GetHealthFeedback: method(
    ['GetHealthFeedbackRequest', 'GetHealthFeedbackResponse'],
    async (_, { live, node, caller }) => {
      await live.reach(node, caller);
      const storeId = parseNodeId(node)?.number ?? 0;
      return { healthFeedback: { storeId, feedbackSeqNo: live.now, slowScore: 1 } };
    },
    { batch: 39 },
  ),
  Coprocessor: refused('coprocessor.Response', 22),
  RawCoprocessor: refused('RawCoprocessorResponse', 34),
  KvFlashbackToVersion: refused('FlashbackToVersionResponse', 35),
  KvPrepareFlashbackToVersion: refused('PrepareFlashbackToVersionResponse', 36),
  KvFlush: refused('FlushResponse', 37),
  KvBufferBatchGet: refused('BufferBatchGetResponse', 38),
  RawGetKeyTTL: refused('RawGetKeyTTLResponse'),
  RawChecksum: refused('RawChecksumResponse'),
  UnsafeDestroyRange: refused('UnsafeDestroyRangeResponse'),
};

/** A command that exists only in batches, where clients use it as a probe. */
export const EMPTY = method(
  ['tikvpb.BatchCommandsEmptyRequest', 'tikvpb.BatchCommandsEmptyResponse'],
  async ({ testId }, call) => {
    await call.live.reach(call.node, call.caller);
    return { testId };
  },
  { batch: 255 },
);

export const STORE_SERVICES: ServiceTable = {
  'tikvpb.Tikv': TIKV_CALLS,
  'grpc.health.v1.Health': HEALTH,
};

export const PD_SERVICES: ServiceTable = {
  'pdpb.PD': { ...PD_CALLS, ...REGION_CALLS, ...SCATTER_CALLS },
  'etcdserverpb.KV': { Range: ETCD_RANGE },
  'etcdserverpb.Cluster': { MemberList: ETCD_MEMBERS },
  'grpc.health.v1.Health': HEALTH,
};

/** The answer that reports an error, in whichever field the response has for it. Null if it has none. */
export function failure(response: MessageName, error: unknown): object | null {
  const kindOf = (name: string) => fieldsOf(response).find((field) => field.name === name)?.kind;
  const hasRegionError = kindOf('regionError') !== undefined;
  if (error instanceof RegionRefusal) return hasRegionError ? error : null;
  const isWords = error instanceof Refusal || error instanceof Malformed;
  if (!isWords && !(error instanceof KeyRefusal)) return null;
  const { message } = error;
  if (kindOf('otherError') !== undefined) return { otherError: message };
  if (kindOf('error') === 'string') return { error: message };
  if (kindOf('error') === undefined && kindOf('errors') === undefined)
    return hasRegionError ? { regionError: { message } } : null;
  try {
    const errors =
      error instanceof KeyRefusal ? error.errors.map(keyErrorOnWire) : [{ abort: message }];
    // As in TiKV, a scan or a batch get repeats the error in a pair. Rust and Python would otherwise read no keys.
    return { errors, error: errors[0], pairs: [{ error: errors[0] }] };
  } catch (instead) {
    return failure(response, instead);
  }
}

/** Decodes a request and carries it out. */
export const handle = async (called: Method, bytes: Uint8Array, call: Call): Promise<object> =>
  called.handle((called.request && call.codec.decode(called.request, bytes)) as never, call);
