// Produces the label that pictures put on a client with cut links.

import { t } from '../../../language/translate.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { storesOf } from './selectors.ts';
import { cutFrom } from './reach.ts';
import { nameIn } from '../../state/format.ts';
import type { World } from '../../state/world.ts';

/** Returns a label such as `cut off`, `no link to S2` or `sees 3 stores`, or null if none of the client's links is cut. */
export function cutWords(world: World, client: NodeId): string | null {
  const lost = cutFrom(world, client);
  const [first] = lost;
  if (first === undefined) return null;
  if (storesOf(world).every((store) => lost.includes(store))) return t('cut off');
  if (lost.length > 1 && lost.every((node) => storesOf(world).includes(node)))
    return t('sees {count, plural, one {# store} other {# stores}}', {
      count: storesOf(world).length - lost.length,
    });
  return t('{count, plural, =1 {no link to {node}} other {no link to # nodes}}', {
    count: lost.length,
    node: nameIn(world, first),
  });
}
