// Defines the one-click actions that work in any cluster. Each runs the console's `try` command.

import type { Session } from '../../../browser/protocol/session-types.ts';
import { printWish } from '../../../lab/commands/print-wish.ts';
import { t } from '../../../language/translate.ts';
import { offerOf } from '../../../projections/explanations/actions/offers.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Wish } from '../../../projections/explanations/actions/offer.ts';
import { routeNow } from '../../navigation/navigate.ts';
import { isOnBench } from '../../navigation/route.ts';
import { openTransactions } from '../open-transactions.ts';
import { takeOverTable } from '../schedule-ways.ts';
import { runLine } from '../tools.ts';
import { WISH_ICONS } from '../wish-icons.ts';
import type { Action } from './action.ts';

/** Returns what a control needs to run a `try` request. */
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

export const TRIES = ['write', 'split', 'move', 'conflict', 'kill', 'store'] as const;
export type Try = (typeof TRIES)[number];

export const TRY_LABELS: Readonly<Record<Try, () => string>> = {
  write: () => t('Write a key'),
  split: () => t('Split a Region'),
  move: () => t('Move money'),
  conflict: () => t('Two at once'),
  kill: () => t('Kill a leader'),
  store: () => t('Add a store'),
};

/** Two transfers at once are easiest to follow in the table of steps. */
export async function runTry(session: Session, type: Try): Promise<void> {
  const { answer } = await runLine(session, printWish({ type }));
  if (answer.ok && type === 'conflict' && routeNow().screen === 'bench') openTransactions();
}

/** Computing an offer scans every key, and actions are listed many times a second, so it is computed only when shown. */
export const tryActions = (world: World): Action[] =>
  TRIES.map((type) => {
    const line = printWish({ type });
    return {
      id: `try-${type}`,
      label: TRY_LABELS[type](),
      icon: WISH_ICONS[type],
      place: 'own',
      section: 'change',
      // A lesson hides these buttons, but some lessons ask for a new store, so this action is also in the menu.
      ...(type === 'store' && {
        id: 'add-store',
        place: 'cluster',
        heading: t('Change the cluster'),
      }),
      // A presentation has no space for the client's form, which W opens elsewhere.
      ...(type === 'write' && routeNow().present && isOnBench(routeNow()) && { shortcut: 'W' }),
      keywords: [type],
      line,
      get hint() {
        return tryEntry(world, { type }).hint;
      },
      get unavailable() {
        return tryEntry(world, { type }).unavailable;
      },
      run: ({ session }) => void runTry(session, type),
    };
  });

export const everyOrderAction = (): Action => ({
  id: 'every-order',
  label: t('Try every order'),
  title: t('Try every order of the newest transactions'),
  icon: 'lock',
  place: 'own',
  section: 'picture',
  keywords: [t('Interleavings')],
  run: (live) => void takeOverTable(live),
});
