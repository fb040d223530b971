// What a client asks of a store's transaction layer, and what comes back. (kvproto: tikvpb.proto, kvrpcpb.proto)

import type { RegionId } from '../ids.ts';
import type { RegionError, RequestContext } from '../raftstore/message.ts';
import type { MvccEvent, RangeEvent } from '../mvcc/event.ts';
import type { plainOf } from './error.ts';
import type { TxnEvent } from './event.ts';
import type { TxnRequest } from './request.ts';
import type { TxnResponse, WaitResponse } from './response.ts';

/** Timestamps of 2^64 − 1 are written "max". Refusals of keys (`refused`) are answers: they change nothing. */
export type TxnAnswer = ReturnType<typeof plainOf<Exclude<TxnResponse, WaitResponse>>>;

/** A call from a client to a store. `id` is the client's, and comes back with the answer. */
export interface TxnKvRequest {
  readonly type: 'txn-request';
  readonly id: number;
  readonly context: RequestContext;
  readonly request: TxnRequest;
}

export interface TxnKvResponse {
  readonly type: 'txn-response';
  readonly id: number;
  readonly regionId: RegionId;
  readonly result:
    | { readonly ok: true; readonly response: TxnAnswer }
    | { readonly ok: false; readonly error: RegionError };
}

/** Events of versions and transactions with their Region; whose replica it is says the record's node. */
export type RegionTxnEvent = (MvccEvent | RangeEvent | TxnEvent) & { readonly region: RegionId };
