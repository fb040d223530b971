// Defines the actions that are specific to clients, and the actions on their transactions.

import { t } from '../../../language/translate.ts';
import { AMOUNT } from '../../../projections/explanations/actions/money-offers.ts';
import { isAlive, nextTransaction } from '../../../projections/topics/cluster/selectors.ts';
import { shown } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { txnOf } from '../../../projections/topics/transactions/transaction.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { showRead } from '../show-read.ts';
import { openPalette } from '../../state/selection/palette-store.ts';
import { select } from '../../state/selection/viewer-store.ts';
import { tellersOf } from '../move-money.ts';
import { pinsNow } from '../../state/view/use-view.ts';
import { inMore, type Action, type ActionDefs } from './action.ts';
import { openTrace } from '../open-trace.ts';
import { byTool, ON_BAR, section, whyActions } from './entity-action.ts';

export function clientEntries(world: World, client: NodeId): ActionDefs {
  const pinned = pinsNow();
  const tellers = pinned.length < 2 ? [] : tellersOf(world, pinned);
  const teller = tellers.find((each) => each.client === client);
  const killAt = {
    label: t('Kill it during its next commit…'),
    title: t('Kill {client} during its next commit…', { client }),
    icon: 'kill',
  } as const;
  if (teller === undefined || teller.move === null) {
    // Untranslated: it is a console line.
    const line = `kill ${client} at`;
    return { 'kill-at': { ...killAt, line, run: () => openPalette(`${line} `) } };
  }
  const { from, to } = teller.move;
  const request = { type: 'move', amount: AMOUNT, from, to, name: nextTransaction(world) } as const;
  const ifBusy = teller.busy ? t('{client} is busy.', { client }) : undefined;
  return {
    move: {
      label: t('Move {amount} from {from} to {to}', {
        amount: AMOUNT,
        from: shown(from),
        to: shown(to),
      }),
      title: t('Move {amount} from {from} to {to} with {client}', {
        amount: AMOUNT,
        from: shown(from),
        to: shown(to),
        client,
      }),
      icon: 'twin',
      shortcut: 'M',
      commands: [{ type: 'request', client, request }],
      unavailable: teller.dead ? t('{name} is down.', { name: client }) : ifBusy,
    },
    'kill-at': { ...killAt, verbs: ['kill'], run: () => select({ type: 'dying', client }) },
  };
}

export function transactionActions(world: World, startTs: number): Action[] {
  const txn = txnOf(world, startTs);
  if (txn === null) return [];
  const entity = { type: 'transaction', startTs } as const;
  const { name, client, phase, endedAt } = txn;
  const ifCommitting =
    phase === 'open'
      ? undefined
      : t('The commit of {name} is under way, and only its client can stop it.', { name });
  return [
    ...section(entity, ON_BAR, {
      kill: byTool(world, 'kill', entity, {
        label: t('Kill {name}', { name: client }),
        title: t('Kill {client}, the client of {name}', { client, name }),
        unavailable: isAlive(world, client) ? undefined : t('{name} is down.', { name: client }),
      }),
      rollback: {
        label: t('Roll back'),
        title: t('Roll back {name}', { name }),
        icon: 'undo',
        commands: [{ type: 'request', client, request: { type: 'rollback', name } }],
        unavailable: endedAt === null ? ifCommitting : t('{name} is over.', { name }),
      },
    }),
    ...whyActions(entity, t('transaction {name}', { name })),
    ...section(entity, inMore(t('Show')), {
      trace: {
        label: t('Open the trace'),
        title: t('Open the trace of {name}', { name }),
        icon: 'trace',
        run: () => openTrace({ type: 'transaction', name, startTs }),
      },
      versions: {
        label: t('Show its snapshot'),
        title: t('Show the snapshot of {name} in Rows on disk', { name }),
        icon: 'versions',
        run: () => showRead({ key: txn.reads[0]?.key, timestamp: startTs }),
      },
    }),
  ];
}
