// Says in one sentence whether a client's cached map is correct. It uses the same model as the picture.

import { rich } from '../../../language/translate.ts';
import { verdict, type FigureVerdict } from '../../../projections/pictures/figures/kit/figure.ts';
import type { ClientMap } from './client-map-model.ts';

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
