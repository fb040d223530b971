// Which keys the newest command wrote. A picture marks them until the next command.

import type { Bytes } from '../../base/bytes.ts';
import type { ClientRequest } from '../../tikv/client/request.ts';
import type { NodeId } from '../../tikv/ids.ts';
import type { KeySpace } from '../../tikv/raftstore/key-space.ts';
import type { Operation } from '../state/clients.ts';
import type { World } from '../state/world.ts';

interface StoredKey {
  readonly space: KeySpace;
  readonly key: Bytes;
  readonly value: Bytes | null;
  readonly store: NodeId;
}

/** The operation that the newest command began, if that command was a write. */
function newestWrite({ clients, timeline }: World): Operation | undefined {
  const write = timeline.writes.at(-1);
  if (write === undefined || (timeline.faults.at(-1)?.at ?? 0) > write.startedAt) return undefined;
  const newest = Object.values(clients)
    .flatMap(({ open, ended }) => [...open, ...ended])
    .reduce<Operation | undefined>((a, b) => (a !== undefined && a.op > b.op ? a : b), undefined);
  return newest?.op === write.op ? newest : undefined;
}

function pairsOf(request: ClientRequest): readonly (readonly [Bytes, Bytes])[] {
  if (request.type === 'put' || request.type === 'cas') return [[request.key, request.value]];
  return request.type === 'batch-put' ? request.pairs : [];
}

/** Returns the test for whether the newest command gave a key its value on a store. */
export function freshWrite(world: World): (stored: StoredKey) => boolean {
  const write = newestWrite(world);
  if (write === undefined) return () => false;
  const pairs = pairsOf(write.request);
  return ({ space, key, value, store }) => {
    if (space === 'raw') return pairs.some((pair) => pair[0] === key && pair[1] === value);
    const row = world.transactions.versions[store]?.find((each) => each.key === key);
    const isCommit = row?.lock === null && row.writes[0]?.writeType === 'Put';
    return pairs.length === 0 && isCommit && row.changedAt >= write.startedAt;
  };
}
