// Distinguishes the log entries that only set up the cluster from those that the user requested.

import type { RegionId } from '../../../tikv/ids.ts';
import type { LogEntry } from '../../state/raft.ts';
import { SETUP_TXN } from '../../state/samples.ts';
import type { World } from '../../state/world.ts';
import { txnOf } from '../transactions/transaction.ts';

export function isSetupEntry(
  world: World,
  region: RegionId,
  { index, term, content }: Omit<LogEntry, 'digest'>,
): boolean {
  // Match transactions by name, because their secondary keys are committed after the client operation has ended.
  if (content.type === 'txn' && content.plain === undefined)
    return txnOf(world, content.startTs)?.name === SETUP_TXN;
  return world.samples.setupEntries.some(
    (entry) => entry.index === index && entry.term === term && entry.region === region,
  );
}
