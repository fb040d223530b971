// Defines the one-click actions that work in any cluster. Each runs the console's `try` command.

import type { Session } from '../../../browser/protocol/session-types.ts';
import { printTry } from '../../../lab/commands/print-try-request.ts';
import { t } from '../../../language/translate.ts';
import { offerOf } from '../../../projections/explanations/actions/offers.ts';
import type { World } from '../../../projections/state/world.ts';
import {
  STAGED_ACTIONS,
  type TryRequest,
} from '../../../projections/explanations/actions/offer.ts';
import { STAGED_LABELS } from '../../../projections/explanations/actions/staged-offers.ts';
import {
  lastRequestsChoice,
  REQUESTS_CHOICES,
  REQUESTS_DEFAULT_RATE,
  requestsChoiceHint,
  requestsChoiceName,
  requestsOf,
  type RequestsChoice,
} from '../../../projections/topics/requests/requests.ts';
import { routeNow } from '../../navigation/navigate.ts';
import { isOnBench } from '../../navigation/route.ts';
import { openTransactions } from '../open-transactions.ts';
import { openAsSchedule } from '../open-schedule.ts';
import { runLine } from '../tools.ts';
import { TRY_ICONS } from '../try-icons.ts';
import type { Action } from './action.ts';

/** Returns what a control needs to run the `try` console command. */
export function tryEntry(
  world: World,
  request: TryRequest,
): Pick<Action, 'hint' | 'unavailable' | 'run'> & { readonly line: string } {
  const offer = offerOf(world, request);
  const client = offer.ok && request.type === 'move' ? offer.clients[0] : undefined;
  const line = printTry({ ...request, ...(client && { client }) });
  return {
    ...(offer.ok ? { hint: offer.hint } : { unavailable: offer.reason }),
    line,
    run: ({ session }) => void runLine(session, line),
  };
}

export const QUICK_ACTIONS = ['write', 'split', 'move', 'conflict', 'kill', 'store'] as const;
export type QuickAction = (typeof QUICK_ACTIONS)[number];

export const QUICK_ACTION_LABELS: Readonly<Record<QuickAction, () => string>> = {
  write: () => t('Write a key'),
  split: () => t('Split a Region'),
  move: () => t('Move money'),
  conflict: () => t('Two at once'),
  kill: () => t('Kill a leader'),
  store: () => t('Add a store'),
};

/** Runs a one-click action. “Two at once” also opens the Transactions tab, where concurrent transfers are easiest to follow. */
export async function runTry(session: Session, type: QuickAction): Promise<void> {
  const { answer } = await runLine(session, printTry({ type }));
  if (answer.ok && type === 'conflict' && routeNow().screen === 'bench') openTransactions();
}

/** `hint` and `unavailable` are getters, because they scan every key and this list is rebuilt many times a second. */
export const tryActions = (world: World): Action[] =>
  QUICK_ACTIONS.map((type) => {
    const line = printTry({ type });
    return {
      id: `try-${type}`,
      label: QUICK_ACTION_LABELS[type](),
      icon: TRY_ICONS[type],
      place: 'own',
      section: 'change',
      // A lesson hides these buttons, but some lessons ask for a new store, so this action is also in the menu.
      ...(type === 'store' && {
        id: 'add-store',
        place: 'cluster',
        heading: t('Change the cluster'),
      }),
      // Bind W to this action in a presentation, which has no space for the client form that W normally opens.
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

/** The palette's entries for the turning points, whose buttons appear only when the headline suggests them. */
export const stagedActions = (world: World): Action[] =>
  STAGED_ACTIONS.map((type) => {
    const line = printTry({ type });
    return {
      id: `try-${type}`,
      label: STAGED_LABELS[type](),
      get title() {
        return type === 'snapshot' ? tryEntry(world, { type }).hint : undefined;
      },
      icon: TRY_ICONS[type],
      place: 'own',
      section: 'change',
      line,
      get unavailable() {
        return tryEntry(world, { type }).unavailable;
      },
      run: ({ session }) => void runLine(session, line),
    };
  });

/** The palette's entries for the Requests control. A choice keeps the rate of Requests that are running. */
export function requestsActions(world: World): Action[] {
  const running = requestsOf(world);
  const action = (id: string, label: string, choice: RequestsChoice, rate: number): Action => {
    const request = { type: 'requests', choice, rate } as const;
    const line = printTry(request);
    return {
      id: `requests-${id}`,
      label,
      hint: rate > 0 ? requestsChoiceHint(choice) : undefined,
      icon: rate > 0 ? 'send' : 'pause',
      place: 'own',
      section: 'change',
      keywords: ['requests', 'load'],
      line,
      get unavailable() {
        return tryEntry(world, request).unavailable;
      },
      run: ({ session }) => void runLine(session, line),
    };
  };
  const rate = running?.rate ?? REQUESTS_DEFAULT_RATE;
  return [
    ...REQUESTS_CHOICES.map((choice) =>
      action(choice, t('Requests: {kind}', { kind: requestsChoiceName(choice) }), choice, rate),
    ),
    action('off', t('Requests off'), lastRequestsChoice(world), 0),
  ];
}

export const everyOrderAction = (): Action => ({
  id: 'every-order',
  label: t('Try every order'),
  title: t('Try every order of the newest transactions'),
  icon: 'lock',
  place: 'own',
  section: 'picture',
  keywords: [t('Interleavings')],
  run: (live) => void openAsSchedule(live),
});
