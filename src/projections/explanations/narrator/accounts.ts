// Builds the narrator's headline for money transfers between the keys that are shown as bank accounts.

import type { Bytes } from '../../../base/bytes.ts';
import { paragraph, t } from '../../../language/translate.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { transferInFocus } from '../../topics/bank/account-words.ts';
import { bankOf } from '../../topics/bank/bank.ts';
import { capital, counted } from '../../state/format.ts';
import type { World } from '../../state/world.ts';
import type { NarrationKind, Wording } from './narration.ts';
import { txnStory } from './transactions.ts';
import { narrateStopped } from './cluster-problems.ts';
import { isStaleRead } from '../../topics/transactions/staleness.ts';
import { advice } from '../../topics/wording/advice.ts';

/** Narrates the current transfer on these keys. In a challenge, the last command is often about something else. */
export function narrateKeys(world: World, at: Micros, keys: readonly Bytes[]): Wording | null {
  const bank = bankOf(world, at, keys);
  const focus = transferInFocus(bank);
  if (focus === null) return null;
  const waiter =
    focus.phase === 'abandoned' ? undefined : bank.transfers.find(({ waits }) => waits !== null);
  return narrateStopped(world) ?? txnStory(world, at, waiter ?? focus).narration;
}

/** Returns a prompt to move money, or null. Before the first transfer, it replaces an idle or setup-related headline. */
export function transferPrompt(
  world: World,
  at: Micros,
  keys: readonly Bytes[],
  kind: NarrationKind,
): string | null {
  const last = world.deeds.list.at(-1)?.command;
  const mayBeSetup =
    last?.type === 'request'
      ? last.request.type === 'read' && !isStaleRead(last.request)
      : last?.type === 'admin' || last?.type === 'pd';
  const isIdle =
    kind === 'calm' ||
    last === undefined ||
    (mayBeSetup && (kind === 'answered' || kind === 'news'));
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
