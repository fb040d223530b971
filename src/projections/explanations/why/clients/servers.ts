// Explains which stores served an operation's read, why each was allowed to, and why a nearer store was skipped.

import { t } from '../../../../language/translate.ts';
import { clock, nodeName } from '../../../state/format.ts';
import { operation } from '../../../topics/cluster/selectors.ts';
import { during, having, last, type Query, type RecordOf } from '../../../topics/journal/search.ts';
import { stateAtRecord, regionAt } from '../../../topics/raft/past-state.ts';
import { readMethodOf, type ReadMethod } from '../../../topics/cluster/replica-state.ts';
import {
  answer,
  cause,
  withClaims,
  verdictAnswer,
  type Cause,
  type AnswerRoot,
} from '../answer/cause.ts';
import type { WhyClaim } from '../answer/claims.ts';
import { handlingRecords } from '../causes/requests.ts';
import type { TracedOp } from '../waits/delays.ts';
import { zoneOf } from '../../../topics/cluster/zone.ts';
import { withZonesAt } from '../causes/past-zones.ts';
import { whySilent } from '../causes/obstacles.ts';
import { storeNode, type Micros } from '../../../../tikv/ids.ts';
import { decisionOf, impliedDecision } from '../../../topics/rules/decisions.ts';

export interface ServedRead {
  readonly read: RecordOf<'raftstore/read-served'>;
  readonly way: ReadMethod;
  readonly claim: WhyClaim;
}

/**
 * Describes how each store whose response the client used served the read, oldest first. If the `World` does not say
 * which responses were used, assumes the response to the last call.
 */
export function servingsOf(query: Query, { op, client, calls, trace }: TracedOp): ServedRead[] {
  const usedCallIds = operation(query.world, op)?.used?.map(({ call }) => call);
  const lastCall = calls.filter(({ kind }) => kind !== 'lookup').slice(-1);
  const reads =
    usedCallIds === undefined
      ? handlingRecords(query, lastCall, 'raftstore/read-served')
      : during(query, 'raftstore/read-served', trace, having({ client })).filter(({ event }) =>
          usedCallIds.includes(event.request),
        );
  return [...new Map(reads.map((read) => [read.id.node, read])).values()].map((read) => {
    const way = readMethodOf(read.event.path, stateAtRecord(query, read).state);
    return { read, way, claim: { type: 'served', op, store: read.id.node, way } };
  });
}

export function howRead(
  query: Query,
  { read, way, claim }: ServedRead,
  isPart: boolean,
): AnswerRoot {
  const { readIndex: index, region } = read.event;
  const store = nodeName(read.id.node);
  const time = clock(read.at);
  const statement = t(
    '{store} answered {isPart, select, true {for Region {region}} other {it}} at {time} with everything up to entry {index}, {way, select, stale {as a stale read, without asking any other node} local {from its lease, which ends before its followers’ election timeouts do} follower {as a follower, after its leader had told it how far to apply} learner {as a learner, after its leader had told it how far to apply} other {after checking that it was still the leader}}',
    { store, isPart, region, time, index, way },
  );
  const confirmed =
    way === 'confirmed'
      ? last(query, 'raft/read-index-confirmed', read, having({ region, index }, read.id.node))
      : null;
  const decision = confirmed
    ? decisionOf(query, confirmed, confirmed.event.verdict)
    : impliedDecision(query, read);
  // If the read rule was switched off or replaced, the store may have answered without a lease and without confirming
  // its leadership. Use a sentence that mentions neither.
  if (decision?.override && way !== 'stale') {
    const sentence = t('{store} answered at {time} with everything up to entry {index}.', {
      store,
      time,
      index,
    });
    return withClaims({ ...answer(read, sentence), decision }, claim);
  }
  const root = verdictAnswer(query, read, statement, confirmed?.event.verdict ?? null);
  return withClaims({ ...root, decision }, claim);
}

/** Explains why a replica read skipped a replica: the replica was not ready, or the client was avoiding its store. */
export function detourOf(query: Query, traced: TracedOp): Cause | null {
  const { client, started, calls, causes } = traced;
  const { request } = started.event;
  if (!('read' in request) || !request.read || !('store' in request.read)) return null;
  // `facts.was` is the store's state when it rejected a call, and `facts.hidden` a reason that the client cannot see.
  const early = calls.find(({ facts }) => facts.hidden || facts.was?.state === 'empty')?.facts.was;
  if (early !== undefined) return causes.find(({ record }) => record.n === early.n) ?? null;
  const call = calls.find(({ facts }) => facts.region !== undefined);
  if (call?.facts.region === undefined || request.read.store !== null) return null;
  const world = withZonesAt(query, call.from);
  const isNear = (node: string): boolean => zoneOf(world, node) === zoneOf(world, client);
  const [, chosenStore = ''] = call.nodes;
  if (zoneOf(world, client) === null || isNear(chosenStore)) return null;
  const booted = last(query, 'node/booted', started, having({ node: client }));
  const region = regionAt(query, { store: chosenStore, region: call.facts.region }, call.from);
  const avoided = (region?.peers ?? [])
    .filter(({ storeId }) => isNear(storeNode(storeId)))
    .map(({ storeId }) =>
      last(query, 'client/store-avoided', call.from, having({ store: storeId }, client)),
    )
    .find((each) => each?.event.isAvoided && each.n > (booted?.n ?? -1));
  return avoided ? avoidance(query, avoided, call.from) : null;
}

/** Explains why a client was still avoiding an unresponsive store at the time `at`. */
export function avoidance(
  query: Query,
  avoided: RecordOf<'client/store-avoided'>,
  at: Micros,
): Cause {
  const client = avoided.id.node;
  const store = storeNode(avoided.event.store);
  const effect = t('{client} was avoiding {store}, which had stopped answering it', {
    client: nodeName(client),
    store: nodeName(store),
  });
  const sentence = t('{client} began to avoid {store}, which had stopped answering it.', {
    client: nodeName(client),
    store: nodeName(store),
  });
  const because = (): Cause[] => whySilent(query, client, store, { from: avoided.at, to: at });
  return {
    ...cause('fact', avoided, sentence, because),
    effect,
    claims: [{ type: 'avoided', client, store, at }],
  };
}
