// Chooses the timestamp for a bounded-staleness read, by querying replicas for their safe-ts in the order that the read
// will try them. (client-go: tikv/kv.go updateSafeTS, GetMinSafeTS)

import type { Bytes } from '../../base/bytes.ts';
import { storeNode } from '../ids.ts';
import { encodeKey } from '../mvcc/key.ts';
import { tsOf, type Ts } from '../mvcc/timestamp.ts';
import type { Peer } from '../raftstore/region.ts';
import { isOn } from '../rules/decide.ts';
import type { StoreSafeTsRequest } from '../txn/request.ts';
import { batchesOf } from './batches.ts';
import type { CallError } from './failure.ts';
import type { Calls, Located } from './region-request.ts';
import { endPass, loadLabels, noteSilence, rankReplicas } from './replica-selector.ts';
import type { StalePath } from './request.ts';
import { tryEveryReplica } from './rules.ts';
import { unanswered } from './selector.ts';
import { singleChoice } from './single-choice-selector.ts';
import { recall, together, type Part } from './wait.ts';

/** Returns the newest timestamp at which the nearest replicas can serve all the keys, or 0 if that is unknown. */
export function* nearbySafeTs(calls: Calls, keys: readonly Bytes[], path: StalePath): Part<Ts> {
  const timestamps: Ts[] = [];
  const find = isOn(tryEveryReplica, calls.broken) ? askInTurn : askOnce;
  function* ask(startKey: Bytes, last: Bytes): Part<void> {
    const request = { type: 'get-store-safe-ts', startKey, endKey: `${last}\0` } as const;
    timestamps.push(yield* find(calls, request, path));
  }
  const sorted = keys.toSorted().map((key) => ({ key }));
  const batches = yield* batchesOf(calls, sorted, { primary: null });
  yield* together(batches.map(({ items }) => ask(items[0]!.key, items.at(-1)!.key)));
  return timestamps.length === 0 ? 0 : Math.min(...timestamps);
}

function* askInTurn(parent: Calls, request: StoreSafeTsRequest, path: StalePath): Part<Ts> {
  const calls = parent.fork();
  const read = calls.replicaRead(path);
  const key = encodeKey(request.startKey);
  let located = yield* calls.locate(key);
  yield* loadLabels(path);
  for (let attempt = 1; ;) {
    const answered: number[] = [];
    let failure: CallError | null = null;
    for (const peer of yield* rankReplicas(read, located)) {
      const answer = yield* askReplica(located, peer, request, attempt++);
      if (typeof answer !== 'number') {
        failure = answer;
        yield { type: 'avoid-store', store: peer.storeId };
        yield* noteSilence(read, peer, failure);
      } else if (answer > 0) return answer;
      else answered.push(peer.id);
    }
    // None of the replicas that answered has a safe-ts yet, which happens after a split. If the leader is among them, it
    // can serve an ordinary read instead, so the client uses its latest timestamp from PD. Otherwise it reads at the
    // oldest timestamp that the request allows.
    if (answered.some((id) => id === located.leader?.id)) return (yield* recall()).heard.timestamp;
    if (answered.length > 0) return 0;
    if (yield* endPass(read, located.region, failure)) located = yield* calls.locate(key);
  }
}

/** Asks a single replica, and gives up if it does not answer. Used only while `client/try-every-replica` is off. */
function* askOnce(calls: Calls, request: StoreSafeTsRequest, path: StalePath): Part<Ts> {
  const located = yield* calls.locate(encodeKey(request.startKey));
  const peer = (yield* singleChoice(path, located)) ?? located.leader;
  const answer = peer && (yield* askReplica(located, peer, request, 1));
  return typeof answer === 'number' ? answer : 0;
}

function* askReplica(
  { region, cached }: Located,
  peer: Peer,
  request: StoreSafeTsRequest,
  attempt: number,
): Part<Ts | CallError> {
  const answer = yield { type: 'call', region, peer, request, attempt, cached };
  return answer.type === 'response' && answer.response.type === request.type
    ? tsOf(answer.response.safeTs)
    : unanswered(answer, storeNode(peer.storeId));
}
