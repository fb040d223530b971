// The six actions that are always there.

import { printWish } from '../../../lab/commands/print-wish.ts';
import { t } from '../../../language/translate.ts';
import { offerOf } from '../../../projections/actions/offers.ts';
import type { World } from '../../../projections/state/world.ts';
import type { IconName } from '../../components/icon.tsx';
import type { Wish } from '../../../projections/actions/offer.ts';
import { runLine } from '../tools.ts';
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
  const action = (
    id: string,
    type: Exclude<Wish['type'], 'request'>,
    label: string,
    icon: IconName,
  ): Action => ({
    id,
    label,
    icon,
    place: 'own',
    section: 'try',
    ...tryEntry(world, { type }),
  });
  return [
    action('try-write', 'write', t('Write a key'), 'send'),
    action('try-split', 'split', t('Split a Region'), 'cut'),
    action('try-move', 'move', t('Move money'), 'twin'),
    { ...action('try-conflict', 'conflict', t('Two at once'), 'twin'), keywords: ['conflict'] },
    action('try-kill', 'kill', t('Kill a leader'), 'kill'),
    action('try-store', 'store', t('Add a store'), 'add'),
  ];
}
