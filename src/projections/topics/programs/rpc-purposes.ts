// Explains the purpose of each gRPC method that an external program can call.

import { t } from '../../../language/translate.ts';
import type { ProgramRpc } from '../../state/program.ts';

const PURPOSES: Readonly<Partial<Record<string, (rpc: string) => string>>> = {
  tso: (rpc) =>
    t('{rpc} asks PD for a timestamp, which orders this transaction among all others.', { rpc }),
  'get-region': (rpc) =>
    t('{rpc} asks PD which Region holds a key, and which store leads it.', { rpc }),
  'get-region-by-id': (rpc) =>
    t('{rpc} asks PD for a Region’s current bounds and leader.', { rpc }),
  'check-leftover': (rpc) =>
    t('{rpc} asks PD whether newer Regions hold the keys of a replica that has no leader.', {
      rpc,
    }),
  'scan-regions': (rpc) => t('{rpc} asks PD for all Regions of a range.', { rpc }),
  'advance-txn-safe-point': (rpc) =>
    t('{rpc} tells PD that nobody will read below a timestamp.', { rpc }),
  'advance-gc-safe-point': (rpc) =>
    t('{rpc} tells PD which old versions may be collected.', { rpc }),
  get: (rpc) => t('{rpc} reads a key as it was at the transaction’s start timestamp.', { rpc }),
  'batch-get': (rpc) =>
    t('{rpc} reads several keys of one Region at the transaction’s start timestamp.', { rpc }),
  scan: (rpc) =>
    t('{rpc} reads a range of one Region at the transaction’s start timestamp.', { rpc }),
  prewrite: (rpc) =>
    t('{rpc} locks the keys and stores their new values, which nobody can see yet.', { rpc }),
  commit: (rpc) =>
    t('{rpc} replaces the locks with commit records, which makes the new values visible.', { rpc }),
  rollback: (rpc) =>
    t('{rpc} removes the transaction’s locks, so that it can never commit.', { rpc }),
  cleanup: (rpc) => t('{rpc} rolls back a lock whose owner has given up.', { rpc }),
  'acquire-pessimistic-lock': (rpc) =>
    t('{rpc} locks keys before the commit, so that other writers wait.', { rpc }),
  'pessimistic-rollback': (rpc) =>
    t('{rpc} releases locks that were taken before the commit.', { rpc }),
  'check-txn-status': (rpc) =>
    t('{rpc} asks at a lock’s primary key what became of its transaction.', { rpc }),
  'check-secondary-locks': (rpc) =>
    t('{rpc} asks whether all keys of an async commit were locked.', { rpc }),
  'resolve-lock': (rpc) =>
    t('{rpc} commits or rolls back the locks that another transaction left behind.', { rpc }),
  'resolve-lock-lite': (rpc) =>
    t('{rpc} commits or rolls back a lock that another transaction left behind.', { rpc }),
  'txn-heart-beat': (rpc) => t('{rpc} extends the life of the primary lock.', { rpc }),
  'scan-lock': (rpc) =>
    t('{rpc} lists old locks, which must be resolved before garbage collection.', { rpc }),
  gc: (rpc) => t('{rpc} removes versions that nobody can read any more.', { rpc }),
  'unsafe-destroy-range': (rpc) =>
    t('{rpc} deletes a range from one store’s disk, without Raft.', { rpc }),
  'raw-checksum': (rpc) =>
    t('{rpc} computes a checksum of a range of one Region on its leader.', { rpc }),
  'raw-get': (rpc) => t('{rpc} reads a key’s newest value from the Region’s leader.', { rpc }),
  'raw-batch-get': (rpc) => t('{rpc} reads several keys of one Region from its leader.', { rpc }),
  'raw-scan': (rpc) => t('{rpc} reads a range of one Region from its leader.', { rpc }),
  'raw-put': (rpc) => t('{rpc} writes a key through the Region’s Raft log.', { rpc }),
  'raw-batch-put': (rpc) => t('{rpc} writes several keys of one Region as one log entry.', { rpc }),
  'raw-delete': (rpc) => t('{rpc} deletes a key through the Region’s Raft log.', { rpc }),
  'raw-batch-delete': (rpc) =>
    t('{rpc} deletes several keys of one Region as one log entry.', { rpc }),
  'raw-delete-range': (rpc) => t('{rpc} deletes a range of one Region as one log entry.', { rpc }),
  'raw-cas': (rpc) => t('{rpc} writes a key only if it still has the expected value.', { rpc }),
};

/** Returns a sentence such as `KvGet reads a key as it was…` */
export function purposeOf({ rpc, message }: ProgramRpc): string {
  if (message.type === 'txn-request' && message.context.read === 'stale')
    return t('{rpc} is a stale read, which any replica can answer alone up to its safe-ts.', {
      rpc,
    });
  const { type } = message.type === 'pd-request' ? message.call : message.request;
  return PURPOSES[type]?.(rpc) ?? t('{rpc} looks at a store’s records.', { rpc });
}
