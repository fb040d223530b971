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
  return setupOpOf(world, region, { index, term }) !== undefined;
}

/** Whether the entry comes from work that an author hid, so that a picture must not say what it writes. */
export function isHiddenEntry(
  world: World,
  region: RegionId,
  { index, term, content }: Omit<LogEntry, 'digest'>,
): boolean {
  const { hiddenOps } = world.samples;
  if (hiddenOps.length === 0) return false;
  const op =
    content.type === 'txn' && content.plain === undefined
      ? txnOf(world, content.startTs)?.lastOp
      : setupOpOf(world, region, { index, term });
  return op !== undefined && hiddenOps.includes(op);
}

const setupOpOf = (
  { samples }: World,
  region: RegionId,
  { index, term }: Pick<LogEntry, 'index' | 'term'>,
): number | undefined =>
  samples.setupEntries.find(
    (entry) => entry.index === index && entry.term === term && entry.region === region,
  )?.op;
