// Computes the Majority figure's data: a Region's stores, its majorities, and how many more failures it can tolerate.

import type { Bytes } from '../../../../base/bytes.ts';
import type { NodeId, RegionId } from '../../../../tikv/ids.ts';
import type { Bounds } from '../../../../tikv/raftstore/region.ts';
import { operationStatus } from '../../../topics/clients/operation-status.ts';
import { leadersOf, operation, storesOf } from '../../../topics/cluster/selectors.ts';
import { mapRegions, regionAt } from '../../../topics/cluster/region-map.ts';
import { movesOf, operatorOn } from '../../../state/pd.ts';
import type { World } from '../../../state/world.ts';
import type { FigureOptions } from '../kit/figure.ts';
import type { FigureRun } from '../kit/run.ts';
import { cardsOf, type StoreCard } from './majority-cards.ts';
import {
  voterCountOf,
  listsOf,
  regionsByRisk,
  type VoterCount,
  type MemberList,
} from './majority-count.ts';
import { exchangeOf, type StoreExchange } from './majority-exchange.ts';
import {
  electedOf,
  lastPut,
  savedOf,
  type ElectingGroup,
  type SavedGroup,
} from './majority-groups.ts';
import { boundOf } from '../../../../tikv/raftstore/key-space.ts';
import { spaceOfRequest } from '../../../../tikv/client/request.ts';
import { tunedBy } from '../../../topics/tune/tuning.ts';

export type MajorityPart =
  | 'values'
  | 'saved'
  | 'elected'
  | 'voters'
  | 'lists'
  | 'stacks'
  | 'client'
  | 'all-stores'
  | 'zones'
  | 'delays'
  | 'peers'
  | 'hashes'
  | 'tombstones'
  | 'pd'
  | 'region'
  | 'at-risk';

const USUAL_PARTS: readonly MajorityPart[] = ['values', 'saved', 'elected'];

/** The latest `put` or `get` issued to a client, if its key is in this Region. */
export interface LatestRequest {
  readonly client: NodeId;
  readonly type: 'put' | 'get';
  readonly key: Bytes;
  readonly value: Bytes | null;
  readonly status: 'ok' | 'open' | 'failed' | 'unknown';
  /** No command came after this request, so its result reflects the cluster's current state. */
  readonly isFresh: boolean;
}

export interface MajorityFacts {
  readonly parts: readonly string[];
  readonly region: RegionId;
  /** The Region's key range, or null if the Region does not exist. */
  readonly bounds: Bounds | null;
  /** The number of Regions in the cluster. */
  readonly regions: number;
  /** The number of stores in the cluster. */
  readonly stores: number;
  readonly key: Bytes | null;
  readonly cards: readonly StoreCard[];
  /** The Region's voter counts, or null if the Region does not exist. */
  readonly count: VoterCount | null;
  readonly leaders: readonly NodeId[];
  /** The last committed write, with the stores that had it on disk when it was committed. */
  readonly saved: SavedGroup | null;
  /** The stores that elected the leader. Null after a membership change, because that majority no longer applies. */
  readonly elected: ElectingGroup | null;
  /** The stores in both `saved` and `elected`. Null unless the write came first and the members are unchanged. */
  readonly both: readonly NodeId[] | null;
  readonly lists: readonly MemberList[];
  readonly request: LatestRequest | null;
  readonly exchange: StoreExchange | null;
  /** The last two replica counts that were requested. */
  readonly targets: readonly number[];
  /** The last cluster command requested a membership change, but there is no majority to commit it. */
  readonly isChangeBlocked: boolean;
  /** The replica that PD is moving. */
  readonly move: { readonly from: NodeId | null; readonly to: NodeId | null } | null;
}

export const shows = ({ parts }: Pick<MajorityFacts, 'parts'>, part: MajorityPart): boolean =>
  parts.includes(part);

function requestOf(
  world: World,
  region: RegionId,
  op: number | null,
  isFresh: boolean,
): LatestRequest | null {
  const found = op === null ? null : operation(world, op);
  if (found === null) return null;
  const { request, client, outcome } = found;
  if (request.type !== 'put' && request.type !== 'get') return null;
  const { kind } = operationStatus(found);
  const bound = boundOf(spaceOfRequest(request), request.key);
  if (kind === 'abandoned' || regionAt(mapRegions(world), bound) !== region) return null;
  const status = kind === 'ok' || kind === 'failed' || kind === 'unknown' ? kind : 'open';
  const read = outcome?.status === 'ok' && outcome.result.type === 'get' ? outcome.result : null;
  const value = request.type === 'put' ? request.value : (read?.value ?? null);
  return { client, type: request.type, key: request.key, value, status, isFresh };
}

function moveOf({ pd }: World, region: RegionId): MajorityFacts['move'] {
  const { added, removed } = movesOf({ steps: operatorOn(pd, region)?.plan.steps ?? [] });
  const [from = null] = removed;
  const [to = null] = added;
  return from === null && to === null ? null : { from, to };
}

function commandsIn({ world, records }: FigureRun, region: RegionId) {
  const issued = records.flatMap(({ event }) => (event.type === 'command/given' ? [event] : []));
  const targetIn = ({ command }: (typeof issued)[number]): number[] => {
    const tuning = tunedBy(command);
    return tuning?.control === 'replicas' ? [tuning.value] : [];
  };
  const lastRequest = issued.findLast(({ op }) => op !== null);
  const lastOther = issued.findLast(({ op }) => op === null);
  return {
    request: requestOf(world, region, lastRequest?.op ?? null, lastRequest === issued.at(-1)),
    targets: issued.flatMap(targetIn).slice(-2),
    isTargetLast: lastOther !== undefined && targetIn(lastOther).length > 0,
  };
}

function groupsIn(run: FigureRun, region: RegionId, saved: SavedGroup | null) {
  const changed = run.records.findLastIndex(
    ({ event }) => event.type === 'raftstore/region-changed' && event.region === region,
  );
  const latest = electedOf(run, region);
  const elected = latest !== null && latest.recordIndex > changed ? latest : null;
  const isInOrder =
    saved !== null &&
    elected !== null &&
    changed < saved.recordIndex &&
    saved.recordIndex < elected.recordIndex;
  const both = isInOrder ? saved.stores.filter((store) => elected.stores.includes(store)) : null;
  return { saved, elected, both };
}

export function majorityFacts(run: FigureRun, options: FigureOptions): MajorityFacts {
  const { world } = run;
  const parts = options.show.length === 0 ? USUAL_PARTS : options.show;
  const regions = mapRegions(world);
  const mapped = shows({ parts }, 'at-risk')
    ? regionsByRisk(world)[0]
    : (regions.find(({ id }) => id === options.region) ?? regions[0]);
  const region = mapped?.id ?? options.region;
  const committed = lastPut(world, region, true);
  const key = lastPut(world, region, false);
  const count = mapped === undefined ? null : voterCountOf(world, mapped);
  const { request, targets, isTargetLast } = commandsIn(run, region);
  const isUnmet = targets.some((target) => target !== count?.voters.length);
  return {
    parts,
    region,
    bounds: mapped ? { startKey: mapped.region.startKey, endKey: mapped.region.endKey } : null,
    regions: regions.length,
    stores: storesOf(world).length,
    key: key?.key ?? null,
    cards: cardsOf(run, { region, hasAll: shows({ parts }, 'all-stores'), key, committed }),
    count,
    leaders: leadersOf(world, region).map(({ store }) => store),
    ...groupsIn(run, region, committed && savedOf(run, region, committed)),
    lists: listsOf(world, region),
    request,
    exchange: exchangeOf(world, region),
    targets,
    isChangeBlocked: isTargetLast && isUnmet && count !== null && count.spare < 0,
    move: moveOf(world, region),
  };
}
