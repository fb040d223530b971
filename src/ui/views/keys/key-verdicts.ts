// The verdicts of the pictures of keys: one sentence each, from the same model that the picture draws.

import { rich, t, type Part } from '../../../language/translate.ts';
import type { Hue, Verdict } from '../../../projections/figures/kit/figure.ts';
import type { MapRegion, OrderedMap } from '../../../projections/pd/ordered-map.ts';
import { listed, nodeNames, series, shown } from '../../../projections/state/format.ts';
import type { ClientMap } from './client-map-model.ts';
import type { Locks } from './locks-model.ts';
import type { Walk } from './map-model.ts';
import type { Reads } from './reads-model.ts';
import type { Splits } from './splits-model.ts';
import { hasBar, type RowsOnDiskModel } from './rows-on-disk-model.ts';

const verdict = (parts: Part[], ...hues: Hue[]): Verdict => ({ parts, hues });

/** A scan asks every Region from that of its Seek to that of its last key, even one that has no key for it. */
export function regionsAsked({ regions }: OrderedMap, { start, visited }: Walk): MapRegion[] {
  const placeOf = ({ id }: MapRegion) => regions.findIndex((each) => each.id === id);
  return regions.slice(placeOf(start.region), placeOf((visited.at(-1) ?? start).region) + 1);
}

export function mapVerdict(map: OrderedMap, walk: Walk | null): Verdict {
  const keys = map.regions.reduce((sum, { entries }) => sum + entries.length, 0);
  if (walk === null)
    return verdict(
      rich(
        '{keys, plural, =0 {The map is empty} one {The map holds # key} other {The map holds # keys}}{regions, plural, one {} other {, in # Regions}}.',
        { keys, regions: map.regions.length },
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
  return t(
    'The map holds {versions, plural, one {# version} other {# versions}} of {keys, plural, one {# key} other {# keys}}.',
    { keys: new Set(kept.map(({ key }) => key)).size, versions: kept.length },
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

export function splitsVerdict({ regions, more, limit, holders }: Splits): Verdict {
  const stores = holders.filter(({ isStore, spans }) => isStore && spans.length > 0);
  const done = stores.filter(({ spans }) => spans.every(({ from, to }) => from === to)).length;
  if (done < stores.length)
    return verdict(
      rich(
        '<strong>{done} of {all} stores</strong> {done, plural, one {has} other {have}} applied the split.',
        { done, all: stores.length },
      ),
      'replication',
    );
  const [largest] = regions.toSorted((a, b) => b.count - a.count);
  if (largest === undefined) return verdict(rich('There is no Region yet.'));
  const { id, count } = largest;
  if (count >= limit)
    return verdict(
      rich('Region {id} holds <strong>{count} keys</strong>, and its limit is {limit}.', {
        id,
        count,
        limit,
      }),
      'lock',
    );
  const spans = holders.flatMap((holder) => holder.spans);
  const unled = regions.find(
    (region) => !spans.some((span) => span.id === region.id && span.state === 'leader'),
  );
  if (unled !== undefined)
    return verdict(
      rich('Every store knows Region {id}, but it has <strong>no leader</strong>.', {
        id: unled.id,
      }),
      'election',
    );
  // Untranslated: this is a state.
  const stale = holders.find((each) => each.spans.some(({ state }) => state === 'out of date'));
  if (stale !== undefined)
    return verdict(
      rich('Every Region has a leader, but {client}’s map is <strong>out of date</strong>.', {
        client: stale.node,
      }),
      'lock',
    );
  return verdict(
    regions.length > 1 && more === 0
      ? rich(
          'Each of the {count} Regions has a leader, and is <strong>below the limit</strong> of {limit} keys.',
          {
            count: regions.length,
            limit,
          },
        )
      : rich(
          'Region {id} holds {count, plural, one {# key} other {# keys}}, <strong>below its limit</strong> of {limit}.',
          { id, count, limit },
        ),
    'commit',
  );
}

export function readsVerdict({ rows, head }: Reads): Verdict {
  if (head === null) return verdict(rich('No key has been read or written yet.'));
  const kinds = [...new Set(rows.map(({ data }) => data))];
  const [only = ''] = kinds;
  if (kinds.length <= 1)
    return verdict(
      rich('The stores’ data <strong>agrees</strong>: {data}.', { data: only }),
      'commit',
    );
  const groups = kinds.map((data) => {
    const stores = rows.filter((row) => row.data === data).map(({ store }) => store);
    return t('{data} on {stores}', { data, stores: nodeNames(stores) });
  });
  return verdict(
    rich('The stores’ data <strong>differs</strong>: {groups}.', { groups: series(groups) }),
    'lock',
  );
}

export function locksVerdict({ cards }: Locks): Verdict {
  if (cards.length === 0) return verdict(rich('No key is locked.'));
  const values = listed(cards.map(({ key, value }) => `${shown(key)} = ${value}`));
  const count = cards.filter(({ state }) => state === 'locked').length;
  const has = (wanted: string) => cards.some(({ state }) => state === wanted);
  if (count > 0)
    return verdict(
      rich(
        'With <strong>{count, plural, one {# lock} other {# locks}}</strong> in place, the stores hold {values}.',
        { count, values },
      ),
      'lock',
    );
  // Untranslated: this is a state.
  if (has('rolled back'))
    return verdict(
      rich('After the <strong>rollback</strong>, the stores hold {values}.', { values }),
      'fault',
    );
  return has('committed')
    ? verdict(
        rich('After the <strong>commit</strong>, the stores hold {values}.', { values }),
        'commit',
      )
    : verdict(rich('No key is locked yet, and the stores hold {values}.', { values }));
}
