// The narrator while keys are pinned as accounts.

import type { Bytes } from '../../../base/bytes.ts';
import { paragraph, t } from '../../../language/translate.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { transferInFocus } from '../../topics/bank/account-words.ts';
import { bankOf } from '../../topics/bank/bank.ts';
import { capital, counted } from '../../state/format.ts';
import type { World } from '../../state/world.ts';
import type { Kind, Words } from './told.ts';
import { txnStory } from './transactions.ts';
import { stopped } from './troubles.ts';
import { isStaleRead } from '../../topics/transactions/staleness.ts';
import { advice } from '../../topics/wording/advice.ts';

/** A challenge gives many commands on the side, so its subject is the transaction on these keys and not the last command. */
export function narrateKeys(world: World, at: Micros, keys: readonly Bytes[]): Words | null {
  const bank = bankOf(world, at, keys);
  const focus = transferInFocus(bank);
  if (focus === null) return null;
  const waiter =
    focus.phase === 'abandoned' ? undefined : bank.transfers.find(({ waits }) => waits !== null);
  return stopped(world) ?? txnStory(world, at, waiter ?? focus).told;
}

/** Until money has moved, it takes the place of a headline of this kind, if that only tells how the accounts were opened. */
export function invitation(
  world: World,
  at: Micros,
  keys: readonly Bytes[],
  kind: Kind,
): string | null {
  const last = world.deeds.list.at(-1)?.command;
  const isOpened =
    last?.type === 'request'
      ? last.request.type === 'read' && !isStaleRead(last.request)
      : last?.type === 'admin' || last?.type === 'pd';
  const isIdle =
    kind === 'calm' || last === undefined || (isOpened && (kind === 'answered' || kind === 'news'));
  if (keys.length === 0 || !isIdle) return null;
  const { accounts, transfers, stored } = bankOf(world, at, keys);
  if (transfers.length > 0 || stored === null) return null;
  if (accounts.length < 2) return t('One account. Pin another key to move money between them.');
  return capital(
    paragraph([
      t('{count} accounts, {total} in all.', { count: counted(accounts.length), total: stored }),
      advice('move', t('Move some money.')),
    ]),
  );
}
