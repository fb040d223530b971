// Plans the one-click actions that split Regions: at a given key, or in the middle of a given Region or the fullest
// one. In the Traffic view, one action creates six Regions at once.

import type { Bytes } from '../../../base/bytes.ts';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import { paragraph, t } from '../../../language/translate.ts';
import type { Command } from '../../../sim/command.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { isAtRegionLimit } from '../../topics/cluster/region-limit.ts';
import { mapRegions, regionAt } from '../../topics/cluster/region-map.ts';
import { shown } from '../../state/format.ts';
import { operatorOn } from '../../state/pd.ts';
import type { World } from '../../state/world.ts';
import {
  freeNames,
  keysAfterConversion,
  type KnownKey,
  newKeyKind,
  takesSamples,
} from './key-kinds.ts';
import { pdObstacle, regionObstacle, withSetup } from './obstacles.ts';
import {
  simplePlan,
  unavailable,
  type ActionOffer,
  type ActionSetup,
  type TryRequest,
} from './offer.ts';
import { evenSplitKeys } from '../../../base/people.ts';
import { leaderOf } from '../../topics/cluster/selectors.ts';
import { canServe } from '../../topics/cluster/store-status.ts';
import { changedLoad } from '../../topics/traffic/changed-load.ts';
import { trafficLoad } from '../../topics/traffic/loads.ts';
import { advice } from '../../topics/wording/advice.ts';
import { regionLimitWords } from '../../topics/wording/region-limit-words.ts';

type KeyInSpace = Pick<KnownKey, 'space' | 'key'>;

/** Returns the median of the largest group of same-kind keys in one Region, or undefined if no group has two keys. */
function medianKey(
  world: World,
  keys: readonly KeyInSpace[],
  onlyRegion?: RegionId,
): KeyInSpace | undefined {
  const regions = mapRegions(world);
  const groups = new Map<string, KeyInSpace[]>();
  for (const each of keys) {
    const region = regionAt(regions, boundOf(each.space, each.key));
    if (onlyRegion !== undefined && region !== onlyRegion) continue;
    const name = `${region}/${each.space}`;
    if (!groups.has(name)) groups.set(name, []);
    groups.get(name)?.push(each);
  }
  const [largest = []] = [...groups.values()].toSorted((a, b) => b.length - a.length);
  if (largest.length < 2) return undefined;
  return largest.toSorted((a, b) => (a.key < b.key ? -1 : 1))[Math.floor(largest.length / 2)];
}

export function splitOffer(
  world: World,
  { key, region }: TryRequest & { type: 'split' },
): ActionOffer {
  if (mapRegions(world).length === 0) return unavailable(t('The cluster is starting.'));
  const keys: KeyInSpace[] = keysAfterConversion(world);
  const willConvert = keys.length === 0 ? takesSamples(world) : world.samples.raw.length > 0;
  const isRaw = !willConvert && newKeyKind(world) === 'raw';
  const space = isRaw ? 'raw' : 'txn';
  if (key !== undefined)
    return splitAt(world, keys.findLast((each) => each.key === key) ?? { space, key });
  const names = freeNames(world);
  const create: Bytes[] = [];
  for (;;) {
    const middle = medianKey(world, keys, region);
    if (middle !== undefined) return splitAt(world, middle, { create, space });
    if (region !== undefined)
      return unavailable(
        t('Region {region} has fewer than two keys. Write some first.', { region }),
      );
    const name = names.next().value;
    create.push(name);
    keys.push({ space, key: name });
  }
}

function splitAt(
  world: World,
  { space, key }: KeyInSpace,
  needs: Partial<ActionSetup> = {},
): ActionOffer {
  const bound = boundOf(space, key);
  const obstacle = pdObstacle(world) ?? regionObstacle(world, bound);
  if (obstacle !== null) return unavailable(obstacle);
  const region = regionAt(mapRegions(world), bound) ?? 0;
  if (isAtRegionLimit(world)) return unavailable(regionLimitWords(region));
  if (operatorOn(world.pd, region)?.plan.kinds.includes('split'))
    return unavailable(t('Region {region} is still splitting.', { region }));
  const versionAtPd = world.pd.regions[region]?.region.epoch.version;
  if (versionAtPd !== world.regions[region]?.region.epoch.version)
    return unavailable(
      t('PD has yet to hear from Region {region}. Let time run for a moment.', { region }),
      { isBrief: true },
    );
  const command: Command = {
    type: 'pd',
    request: { type: 'split-region', region: null, policy: 'usekey', keys: [key], space },
  };
  const hint = t('Splits Region {region} at {key}. No data moves.', { region, key: shown(key) });
  return withSetup(world, { hint, clients: [], commands: [command] }, needs);
}

/** The number of equal parts into which `try divide` splits the traffic's key range. */
export const SPLIT_PARTS = 6;
const BORDERS = evenSplitKeys(SPLIT_PARTS).map((name) => boundOf('raw', name));

/** Plans the six-way split. It asks the leaders directly, because PD accepts only one split per Region at a time. */
export function divideOffer(world: World): ActionOffer {
  const regions = mapRegions(world);
  if (regions.length === 0) return unavailable(t('The cluster is starting.'));
  const commands: Command[] = [];
  for (const { id, region } of regions) {
    const keys = BORDERS.filter((key) => regionAt(regions, key) === id && key !== region.startKey);
    if (keys.length === 0) continue;
    const obstacle = pdObstacle(world) ?? regionObstacle(world, region.startKey);
    if (obstacle !== null) return unavailable(obstacle);
    if (isAtRegionLimit(world)) return unavailable(regionLimitWords(id));
    const node = leaderOf(world, id)?.store;
    if (node === undefined || !canServe(world, node))
      return unavailable(t('Region {region} has no leader.', { region: id }), { isBrief: true });
    const request = { type: 'split', policy: 'usekey', keys } as const;
    commands.push({ type: 'admin', node, region: id, request });
  }
  if (commands.length === 0) return unavailable(t('The data is already split.'));
  return simplePlan(t('Split the data'), commands);
}

/** Plans spreading the traffic over all keys. It also splits the data if it can, so the load spans Regions. */
export function scatterOffer(world: World): ActionOffer {
  const traffic = trafficLoad(world);
  if (traffic === null)
    return unavailable(
      paragraph([t('No traffic is running.'), advice('load', t('Start it with: load traffic'))]),
    );
  const divided = divideOffer(world);
  const commands: Command[] = [
    ...(divided.ok ? divided.commands : []),
    { type: 'load', client: traffic.client, load: changedLoad(traffic.load, { keys: 'all' }) },
  ];
  return simplePlan(t('Scatter the keys'), commands);
}
