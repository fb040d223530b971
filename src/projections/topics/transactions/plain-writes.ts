// Recognizes a put or delete on a transactional key. It runs as a transaction of its own, but is told as a plain write.

import { isAutocommit, type ClientRequest } from '../../../tikv/client/request.ts';
import type { PlainTs } from '../../../tikv/mvcc/timestamp.ts';
import type { Operation } from '../../state/clients.ts';
import type { PlainWrite } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';

export const isPlainTxnWrite = (request: ClientRequest): boolean =>
  isAutocommit(request) && (request.type === 'put' || request.type === 'delete');

/** Returns the plain write that has this start timestamp, or null if it is a transaction's or too old. */
export const plainWriteOf = ({ transactions }: World, startTs: PlainTs): PlainWrite | null =>
  transactions.plainWrites.findLast((each) => each.startTs === startTs) ?? null;

/** Whether a plain write still needs its timestamp from PD, as it does at first and again after a conflict. */
export const lacksTimestamp = ({ request, writeTs }: Operation): boolean =>
  writeTs === undefined && isPlainTxnWrite(request);
