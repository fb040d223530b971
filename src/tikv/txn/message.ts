// Defines the messages between a client and a store's transaction layer. (kvproto: tikvpb.proto, kvrpcpb.proto)

import type { RegionId } from '../ids.ts';
import type { RegionError, RequestContext } from '../raftstore/message.ts';
import type { MvccEvent, RangeEvent } from '../mvcc/event.ts';
import type { plainOf } from './error.ts';
import type { TxnEvent } from './event.ts';
import type { TxnRequest } from './request.ts';
import type { TxnResponse, WaitResponse } from './response.ts';

/** A response with `TS_MAX` written as "max". Key errors (`refused`) are ordinary responses, and mean that nothing changed. */
export type TxnAnswer = ReturnType<typeof plainOf<Exclude<TxnResponse, WaitResponse>>>;

/** A call from a client to a store. The client chooses `id`, and the response repeats it. */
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

/** An MVCC or transaction event with its Region. The journal record's node identifies the replica. */
export type RegionTxnEvent = (MvccEvent | RangeEvent | TxnEvent) & { readonly region: RegionId };
