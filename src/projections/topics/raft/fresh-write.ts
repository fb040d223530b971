// The log entry that the newest command wrote. The page points it out until the next command.

import type { Bytes } from '../../../base/bytes.ts';
import type { ClientRequest } from '../../../tikv/client/request.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { leaderOf } from '../cluster/questions.ts';
import type { Operation } from '../../state/clients.ts';
import { versionsOn } from '../../state/mvcc.ts';
import type { LogEntry } from '../../state/raft.ts';
import { writesIn } from '../../state/recovery.ts';
import { isSetupOp } from '../../state/samples.ts';
import type { World } from '../../state/world.ts';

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

/** The last entry with data in the leader's log, if the newest command gave a key its value by it. */
export function freshEntry(world: World, region: RegionId): LogEntry | null {
  const write = newestWrite(world);
  const leader = leaderOf(world, region);
  if (write === undefined || leader === null || isSetupOp(world, write.op)) return null;
  const entry = leader.log.entries.findLast(
    ({ content: { type } }) => type !== 'empty' && type !== 'admin',
  );
  if (entry === undefined) return null;
  const pairs = pairsOf(write.request);
  const isCommitted = (key: Bytes): boolean => {
    const row = versionsOn(world.transactions, leader.store, key);
    return (
      row?.lock === null && row.writes[0]?.writeType === 'Put' && row.changedAt >= write.startedAt
    );
  };
  const isFresh =
    entry.content.type === 'txn'
      ? pairs.length === 0 && entry.content.keys.some(isCommitted)
      : writesIn(entry.content).some(([key, value]) =>
          pairs.some((pair) => pair[0] === key && pair[1] === value),
        );
  return isFresh ? entry : null;
}
