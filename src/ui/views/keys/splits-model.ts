// How full each Region is, where it will be cut, and which borders each store and client knows of.

import { t } from '../../../language/translate.ts';
import { orderedMap, rangeWords } from '../../../projections/pd/ordered-map.ts';
import { isAlive, storesOf } from '../../../projections/cluster/questions.ts';
import { keyText } from '../../../projections/cluster/region-map.ts';
import { nodeName, shown } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import { regionsOverlap, type Region } from '../../../tikv/raftstore/region.ts';

export interface SizedRegion {
  readonly id: RegionId;
  readonly range: string;
  readonly count: number;
  /** Its first keys, in parts: one, unless its leader has chosen where to cut it. */
  readonly parts: readonly { readonly cutAt: string | null; readonly keys: readonly string[] }[];
}

export interface Holder {
  readonly node: NodeId;
  readonly name: string;
  readonly isStore: boolean;
  readonly spans: readonly {
    readonly id: RegionId;
    /** The first and the last Region of the picture that it covers. */
    readonly from: number;
    readonly to: number;
    readonly state: 'leader' | 'follower' | 'down' | 'cached' | 'out of date';
  }[];
}

export interface Splits {
  readonly regions: readonly SizedRegion[];
  /** Regions that are left out. */
  readonly more: number;
  /** A Region with this many keys is split. */
  readonly limit: number;
  readonly holders: readonly Holder[];
}

const SPLITS_REGIONS_MAX = 4;
const SPLITS_KEYS_MAX = 60;

export function splitsOf(world: World): Splits {
  const all = orderedMap(world).regions;
  const drawn = all.slice(-SPLITS_REGIONS_MAX);
  const described = drawn.flatMap(({ id }) => world.regions[id]?.region ?? []);
  const spanOf = (region: Region, state: Holder['spans'][0]['state']) => {
    const overlaps = (each: Region) => regionsOverlap(each, region);
    const from = described.findIndex(overlaps);
    const to = described.findLastIndex(overlaps);
    return from < 0 ? [] : [{ id: region.id, from, to, state }];
  };
  const stores = storesOf(world).map((node) => ({
    node,
    name: nodeName(node),
    isStore: true,
    spans: Object.values(world.replicas[node] ?? {}).flatMap(({ described: region, role }) =>
      region === null
        ? []
        : spanOf(region, !isAlive(world, node) ? 'down' : role === 'leader' ? role : 'follower'),
    ),
  }));
  const clients = Object.values(world.clients).map(({ node, cache }) => ({
    node,
    name: t('{node}’s map', { node }),
    isStore: false,
    // Untranslated: the only words here are states, which are worded where they are shown.
    spans: Object.values(cache).flatMap(({ region }) =>
      spanOf(
        region,
        world.regions[region.id]?.region.epoch.version === region.epoch.version
          ? 'cached'
          : 'out of date',
      ),
    ),
  }));
  const regions = drawn.map(({ entries, ...region }): SizedRegion => {
    const state = world.regions[region.id];
    const asked = state?.splitAsked;
    const starts = [
      '',
      ...(asked?.version === state?.region.epoch.version ? (asked?.keys ?? []) : []),
    ];
    const keys = entries.slice(0, SPLITS_KEYS_MAX).map(({ space, key }) => ({
      text: shown(key),
      part: starts.findLastIndex((start) => start <= boundOf(space, key)),
    }));
    const parts = starts.map((start, i) => ({
      cutAt: i === 0 ? null : keyText(start),
      keys: keys.filter(({ part }) => part === i).map(({ text }) => text),
    }));
    return { id: region.id, range: rangeWords(region), count: entries.length, parts };
  });
  const limit = world.settings['coprocessor.region-max-keys'];
  return { regions, more: all.length - drawn.length, limit, holders: [...stores, ...clients] };
}
