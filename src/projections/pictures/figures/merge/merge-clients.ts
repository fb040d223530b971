// Collects the client operations that the Merge figure shows, and the stores' responses to each attempt.

import type { Bytes } from '../../../../base/bytes.ts';
import type { ClientOutcome, ClientRequest } from '../../../../tikv/client/request.ts';
import type { Micros, NodeId, RegionId } from '../../../../tikv/ids.ts';
import type { RegionError } from '../../../../tikv/raftstore/message.ts';
import type { Operation } from '../../../state/clients.ts';
import type { World } from '../../../state/world.ts';
import type { FigureRun } from '../kit/run.ts';

export interface RequestAttempt {
  readonly at: Micros;
  readonly store: NodeId;
  readonly region: RegionId;
  readonly answer: 'accepted' | RegionError['type'];
}

export interface MergeOp {
  readonly op: number;
  readonly client: NodeId;
  readonly request: ClientRequest;
  readonly isRead: boolean;
  readonly from: Micros;
  readonly to: Micros | null;
  readonly outcome: ClientOutcome | null;
  /** The times at which a transaction began locking its keys and began committing. */
  readonly stages: readonly { readonly stage: 'locking' | 'committing'; readonly at: Micros }[];
  readonly attempts: readonly RequestAttempt[];
}

const MAX_CLIENTS = 2;
const MAX_OPERATIONS = 4;

const READS: ReadonlySet<ClientRequest['type']> = new Set([
  'get',
  'batch-get',
  'scan',
  'txn-get',
  'txn-scan',
  'read',
]);

/** Returns the operations in progress during this interval that have reached a store or may yet reach one. */
export const operationsIn = (world: World, from: Micros, until: Micros): Operation[] =>
  Object.values(world.clients)
    .flatMap(({ open, ended }) => [...ended, ...open])
    .filter(
      ({ startedAt, endedAt, region }) =>
        startedAt <= until && (endedAt === null || (endedAt > from && region !== null)),
    )
    .toSorted((a, b) => a.op - b.op);

export function requestedKeys(request: ClientRequest): Bytes[] {
  if (request.type === 'move') return [request.from, request.to];
  return 'key' in request ? [request.key] : [];
}

/** Selects the operations to draw. A client's lane fits one at a time, so overlapping ones are left out. */
function fitIntoLanes(operations: readonly Operation[]): Operation[] {
  const lanes = new Map<NodeId, Operation[]>();
  for (const operation of operations) {
    const lane = lanes.get(operation.client) ?? [];
    const isFree = lane.every(({ endedAt }) => (endedAt ?? Infinity) <= operation.startedAt);
    const hasLane = lane.length > 0 || lanes.size < MAX_CLIENTS;
    if (isFree && hasLane && lane.length < MAX_OPERATIONS)
      lanes.set(operation.client, [...lane, operation]);
  }
  return operations.filter((operation) => lanes.get(operation.client)?.includes(operation));
}

export function mergeOperationsOf(
  { records }: FigureRun,
  operations: readonly Operation[],
  regions: ReadonlySet<RegionId>,
): MergeOp[] {
  const near = operations.filter(
    ({ region, tries = [] }) =>
      region === null || regions.has(region) || tries.some((each) => regions.has(each.region)),
  );
  return fitIntoLanes(near).map(({ op, client, request, startedAt, endedAt, outcome, calls }) => {
    const isRead = READS.has(request.type);
    const others = new Set(
      operations.flatMap((each) => (each.op !== op && each.client === client ? each.calls : [])),
    );
    const stages: MergeOp['stages'][number][] = [];
    const attempts: RequestAttempt[] = [];
    for (const { at, id, event } of records) {
      if (at < startedAt) continue;
      if (at > (endedAt ?? at)) break;
      if (event.type === 'client/txn-prewriting' && event.op === op)
        stages.push({ stage: 'locking', at });
      else if (event.type === 'client/txn-committing' && event.op === op)
        stages.push({ stage: 'committing', at });
      else if (
        event.type === 'raftstore/request-refused' ||
        event.type === (isRead ? 'raftstore/read-served' : 'raftstore/proposed')
      ) {
        // An operation lists only its latest calls, so assume that a call is its own unless another operation lists it.
        const isPartOfOperation = calls.includes(event.request) || !others.has(event.request);
        const answer = 'error' in event ? event.error.type : 'accepted';
        if (event.client === client && isPartOfOperation)
          attempts.push({ at, store: id.node, region: event.region, answer });
      }
    }
    return { op, client, request, isRead, from: startedAt, to: endedAt, outcome, stages, attempts };
  });
}
