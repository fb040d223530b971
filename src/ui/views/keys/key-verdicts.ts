// The verdicts of the pictures of keys: one sentence each, from the same model that the picture draws.

import { rich, t } from '../../../language/translate.ts';
import { verdict, type Verdict } from '../../../projections/pictures/figures/kit/figure.ts';
import type { MapRegion, OrderedMap } from '../../../projections/topics/pd/ordered-map.ts';
import { nodeNames, shown } from '../../../projections/state/format.ts';
import type { ClientMap } from './client-map-model.ts';
import type { Walk } from './map-model.ts';
import { hasBar, type RowsOnDiskModel } from './rows-on-disk-model.ts';

/** A scan asks every Region from that of its Seek to that of its last key, even one that has no key for it. */
export function regionsAsked({ regions }: OrderedMap, { start, visited }: Walk): MapRegion[] {
  const placeOf = ({ id }: MapRegion) => regions.findIndex((each) => each.id === id);
  return regions.slice(placeOf(start.region), placeOf((visited.at(-1) ?? start).region) + 1);
}

export function mapVerdict(map: OrderedMap, walk: Walk | null): Verdict {
  if (walk === null)
    return verdict(
      rich(
        '{keys, plural, =0 {The map is empty} one {The map holds # key} other {The map holds # keys}}{regions, plural, one {} other {, in # Regions}}.',
        { keys: map.keys, regions: map.regions.length },
      ),
    );
  if (walk.visited.length === 0)
    return verdict(rich('There is no key at or after {key}.', { key: shown(walk.start.key) }));
  const asked = regionsAsked(map, walk);
  const leaders = [...new Set(asked.flatMap(({ leader }) => leader ?? []))];
  if (asked.some(({ leader }) => leader === null))
    return verdict(rich('A Region on this scan’s way <strong>has no leader</strong>.'), 'fault');
  return verdict(
    rich(
      'To read {keys, plural, one {# key} other {# keys}}, this scan asks {regions, plural, one {# Region} other {# Regions}} on <strong>{count, plural, one {# store} other {# stores}}</strong>: {stores}.',
      {
        keys: walk.visited.length,
        regions: asked.length,
        count: leaders.length,
        stores: nodeNames(leaders),
      },
    ),
    'commit',
  );
}

export function versionsVerdict({ rows }: RowsOnDiskModel): string {
  const kept = rows.filter((row) => hasBar(row) && !row.removed);
  const keys = new Set(kept.map(({ key }) => key)).size;
  if (keys > 0 && keys === rows.length) return t('Each key has one row.');
  return t(
    'The map holds {versions, plural, one {# version} other {# versions}} of {keys, plural, one {# key} other {# keys}}.',
    { keys, versions: kept.length },
  );
}

export function clientMapVerdict({ client, isUp, cache, regions }: ClientMap): Verdict {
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
