// The six actions that are always there.

import { printWish } from '../../../lab/commands/print-wish.ts';
import { t } from '../../../language/translate.ts';
import { offerOf } from '../../../projections/actions/offers.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Wish } from '../../../projections/actions/offer.ts';
import { runLine } from '../tools.ts';
import { WISH_ICONS } from '../wish-icons.ts';
import type { Action } from './action.ts';

/** What any control needs in order to carry out a wish. */
export function tryEntry(
  world: World,
  wish: Wish,
): Pick<Action, 'hint' | 'unavailable' | 'run'> & { readonly line: string } {
  const offer = offerOf(world, wish);
  const client = offer.ok && wish.type === 'move' ? offer.clients[0] : undefined;
  const line = printWish({ ...wish, ...(client && { client }) });
  return {
    ...(offer.ok ? { hint: offer.hint } : { unavailable: offer.reason }),
    line,
    run: ({ session }) => void runLine(session, line),
  };
}

export function tryActions(world: World): Action[] {
  const action = (type: Exclude<Wish['type'], 'request'>, label: string): Action => ({
    id: `try-${type}`,
    label,
    icon: WISH_ICONS[type],
    place: 'own',
    section: 'try',
    keywords: [type],
    ...tryEntry(world, { type }),
  });
  return [
    action('write', t('Write a key')),
    action('split', t('Split a Region')),
    action('move', t('Move money')),
    action('conflict', t('Two at once')),
    action('kill', t('Kill a leader')),
    // A lesson takes the place of these buttons, and some lessons ask for a new store.
    {
      ...action('store', t('Add a store')),
      id: 'add-store',
      place: 'cluster',
      section: 'change',
      heading: t('Change the cluster'),
    },
  ];
}
