// The cluster's resolved timestamp: no transaction can still commit at or before it. TiKV tracks it all the time, but
// Loom's stores do not, so the playground scans their locks when a program asks. (TiKV: components/resolved_ts)

import { setTimeout as sleep } from 'node:timers/promises';
import type { PdState } from '../../projections/state/pd.ts';
import { storeNode, type Micros, type RegionId } from '../../tikv/ids.ts';
import { tsOf, type PlainTs } from '../../tikv/mvcc/timestamp.ts';
import { boundOf, upperBoundOf } from '../../tikv/raftstore/key-space.ts';
import type { TxnAnswer } from '../../tikv/txn/message.ts';
import { send, type Call } from './call.ts';
import { reachesInto } from './key-spaces.ts';
import { Unavailable } from './live-cluster.ts';
import { askPd } from './pd-request.ts';

type LedRegion = PdState['regions'][RegionId];

/** However often programs ask, the stores are scanned only once in this time. */
export const RESOLVE_EVERY: Micros = 1_000_000;
/** A program waits this long for a scan, and then gets the previous value. */
const PATIENCE_MS = 500;
const LOCKS_PER_SCAN = 64;

export class ResolvedTs {
  #value = 0;
  #nextRound: Micros = 0;
  #round: Promise<void> | null = null;

  /** `call` goes to PD's leader. The value is 0 until every Region has answered once, and it never goes back. */
  async read(call: Call): Promise<number> {
    if (call.live.now >= this.#nextRound) this.#round ??= this.#advance(call);
    await Promise.race([this.#round, sleep(PATIENCE_MS, null, { ref: false })]);
    return this.#value;
  }

  async #advance(call: Call): Promise<void> {
    this.#nextRound = call.live.now + RESOLVE_EVERY;
    try {
      // The round goes on after its program has been answered, so that a slow cluster advances too.
      const resolved = await resolveCluster({ ...call, caller: { cancelled: false } });
      this.#value = Math.max(this.#value, resolved);
    } catch (error) {
      if (!(error instanceof Unavailable)) throw error;
    } finally {
      this.#round = null;
    }
  }
}

/** Returns 0 if some keys could not be scanned. */
async function resolveCluster(call: Call): Promise<number> {
  const { timestamp } = await askPd({ ...call, rpc: 'Tso' }, { type: 'tso', count: 1 });
  const { pd, nodes } = call.live.lab.world;
  const regions = Object.values(pd.regions).filter(({ region }) => reachesInto('txn', region));
  const areLed = regions.every(({ leader }) => nodes[storeNode(leader.storeId)]?.status === 'up');
  if (!areLed || !coverAllKeys(regions)) return 0;
  const each = await Promise.all(regions.map((region) => resolveRegion(call, region, timestamp)));
  return Math.min(...each);
}

/** Just after a split, PD may know only one of the halves. */
function coverAllKeys(regions: readonly LedRegion[]): boolean {
  const starts = new Set(regions.map(({ region }) => region.startKey));
  const isContinued = ({ region: { endKey } }: LedRegion): boolean =>
    endKey === '' || endKey >= upperBoundOf('txn', '') || starts.has(endKey);
  return [...starts].some((start) => start <= boundOf('txn', '')) && regions.every(isContinued);
}

/**
 * The newest timestamp up to `maxTs` that is older than all of the Region's locks, or 0 if its leader has changed. The
 * scan also raises the store's `max_ts`, so a later async or one-phase commit lands above it.
 */
async function resolveRegion(call: Call, known: LedRegion, maxTs: number): Promise<number> {
  const { region, leader } = known;
  const toLeader = { ...call, rpc: 'KvScanLock', node: storeNode(leader.storeId) };
  const answer = await send(toLeader, {
    type: 'txn-request',
    context: {
      regionId: region.id,
      regionEpoch: region.epoch,
      peer: leader,
      term: 0,
      read: 'read-index',
    },
    request: { type: 'scan-lock', maxTs, startKey: '', endKey: null, limit: LOCKS_PER_SCAN },
  });
  if (answer.type !== 'txn-response' || !answer.result.ok) return 0;
  const locks = locksIn(answer.result.response);
  if (locks === null) return 0;
  if (locks.length === 0) return maxTs;
  const oldest = Math.min(...locks.map(({ lockVersion }) => tsOf(lockVersion)));
  return resolveRegion(call, known, oldest - 1);
}

/** A lock that is still in memory comes as an error. Null if the scan failed for another reason. */
function locksIn(answer: TxnAnswer): readonly { readonly lockVersion: PlainTs }[] | null {
  if (answer.type === 'scan-lock') return answer.locks;
  const error = answer.type === 'refused' ? answer.errors[0] : undefined;
  return error?.kind === 'KeyIsLocked' ? [error] : null;
}
