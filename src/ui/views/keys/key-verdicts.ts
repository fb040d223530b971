// Summarizes the key map, a scan over it, or a client's cached map in one sentence, from the same model as the picture.

import { rich } from '../../../language/translate.ts';
import { verdict, type FigureVerdict } from '../../../projections/pictures/figures/kit/figure.ts';
import type { MapRegion, OrderedMap } from '../../../projections/topics/pd/ordered-map.ts';
import { nodeNames, shown } from '../../../projections/state/format.ts';
import type { ClientMap } from './client-map-model.ts';
import type { IteratorWalk } from './map-model.ts';

/** Returns the Regions that a scan contacts, from its start to its last key, including any where it finds nothing. */
export function regionsScanned(
  { regions }: OrderedMap,
  { start, visited }: IteratorWalk,
): MapRegion[] {
  const indexOf = ({ id }: MapRegion) => regions.findIndex((each) => each.id === id);
  return regions.slice(indexOf(start.region), indexOf((visited.at(-1) ?? start).region) + 1);
}

export function mapVerdict(map: OrderedMap, walk: IteratorWalk | null): FigureVerdict {
  if (walk === null)
    return verdict(
      rich(
        '{keys, plural, =0 {The map is empty} one {The map holds # key} other {The map holds # keys}}{regions, plural, one {} other {, in # Regions}}.',
        { keys: map.keys, regions: map.regions.length },
      ),
    );
  if (walk.visited.length === 0)
    return verdict(rich('There is no key at or after {key}.', { key: shown(walk.start.key) }));
  const contacted = regionsScanned(map, walk);
  const leaders = [...new Set(contacted.flatMap(({ leader }) => leader ?? []))];
  if (contacted.some(({ leader }) => leader === null))
    return verdict(rich('A Region on this scan’s way <strong>has no leader</strong>.'), 'fault');
  return verdict(
    rich(
      'To read {keys, plural, one {# key} other {# keys}}, this scan asks {regions, plural, one {# Region} other {# Regions}} on <strong>{count, plural, one {# store} other {# stores}}</strong>: {stores}.',
      {
        keys: walk.visited.length,
        regions: contacted.length,
        count: leaders.length,
        stores: nodeNames(leaders),
      },
    ),
    'commit',
  );
}

export function clientMapVerdict({ client, isUp, cache, regions }: ClientMap): FigureVerdict {
  if (!isUp) return verdict(rich('{client} is down, and its map is gone.', { client }));
  const wrong = cache.filter(({ state }) => state !== 'same').length;
  if (wrong > 0)
    return verdict(
      rich(
        '{client}’s map is <strong>wrong about {wrong, plural, one {# Region} other {# Regions}}</strong>.',
        { client, wrong },
      ),
      'lock',
    );
  if (cache.length === 0) return verdict(rich('{client} knows no Region yet.', { client }));
  return verdict(
    rich(
      '{client} knows <strong>{all, plural, one {the only Region} other {{known} of # Regions}}</strong>, and its map is right.',
      { client, known: cache.length, all: regions.length },
    ),
    'commit',
  );
}
