// Finds the clients' newest writes for the Logs figure, each with its log entry and the result that the client got.

import type { NodeId, RegionId } from '../../../../tikv/ids.ts';
import { operationOfCall } from '../../../topics/cluster/selectors.ts';
import type { Operation } from '../../../state/clients.ts';
import type { FigureRun } from '../kit/run.ts';
import type { FigureEntry } from './replica-logs.ts';
import { isSetupOp } from '../../../state/samples.ts';
import { spaceOfRequest } from '../../../../tikv/client/request.ts';

export interface ClientWrite {
  readonly client: NodeId;
  readonly entry: FigureEntry;
  /** The result as the client knows it. */
  readonly heard: 'waiting' | 'confirmed' | 'failed' | 'unknown';
}

/** The maximum number of writes to look up, which is one for each column of the figure. */
const MAX_WRITES = 5;

const RESULTS = { ok: 'confirmed', failed: 'failed', undetermined: 'unknown' } as const;

function resultOf({ outcome, abandoned }: Operation): ClientWrite['heard'] {
  if (outcome !== null) return RESULTS[outcome.status];
  return abandoned ? 'unknown' : 'waiting';
}

/** Returns the clients' recent writes, newest first. A write that was retried is listed with its last log entry. */
export function clientWritesOf({ world, records }: FigureRun, region: RegionId): ClientWrite[] {
  const writes = new Map<number, ClientWrite>();
  for (let i = records.length - 1, seen = 0; i >= 0 && seen < MAX_WRITES; i--) {
    const event = records[i]?.event;
    if (event?.type !== 'raftstore/proposed' || event.region !== region) continue;
    seen += 1;
    const { client, index, term } = event;
    const operation = operationOfCall(world, client, event.request);
    if (operation?.request.type !== 'put' || writes.has(operation.op)) continue;
    if (isSetupOp(world, operation.op)) continue;
    const { key, value } = operation.request;
    const space = spaceOfRequest(operation.request);
    const entry: FigureEntry = { index, term, content: { type: 'put', key, value }, space };
    writes.set(operation.op, { client, entry, heard: resultOf(operation) });
  }
  return [...writes.values()];
}
