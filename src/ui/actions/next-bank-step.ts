// The one thing to try next in the bank: a transfer, two at once, or the cleanup after a client that died.

import type { Bytes } from '../../base/bytes.ts';
import { t } from '../../language/translate.ts';
import { bankOf } from '../../projections/topics/bank/bank.ts';
import { shown } from '../../projections/state/format.ts';
import type { World } from '../../projections/state/world.ts';
import type { Micros } from '../../tikv/ids.ts';
import type { Live } from '../state/cluster/live.ts';
import { moveTogether, readAccounts, startTransfer, tellersOf } from './move-money.ts';
import { openBank } from './open-bank.ts';
import { runLine } from './tools.ts';

interface BankStep {
  readonly label: string;
  readonly run: (live: Live) => Promise<void>;
}

export function nextBankStep(world: World, now: Micros, keys: readonly Bytes[]): BankStep | null {
  const { accounts, transfers } = bankOf(world, now, keys);
  const tellers = tellersOf(world, keys);
  const alive = tellers.find(({ dead }) => !dead);
  if (alive === undefined || tellers.some(({ busy }) => busy)) return null;
  if (accounts.some(({ stored }) => stored === null))
    return { label: t('Open ann and bob with 100 each'), run: openBank };
  const { client, move } = alive;
  if (tellers.some(({ dead }) => dead)) {
    const expiries = accounts.flatMap(({ expiresAt }) => expiresAt ?? []);
    if (expiries.length === 0) return null;
    // A reader has passed the locks while they were valid, so another read would change nothing.
    const wasPassed = accounts.some(
      ({ state, txn }) => state === 'locked' && txn?.committedAt === null && txn.met.length > 0,
    );
    if (wasPassed)
      return {
        label: t('Wait until the locks expire'),
        run: (live) => letExpire(live, Math.max(...expiries)),
      };
    return {
      label: t('Let {client} read both accounts', { client }),
      run: (live) => readAccounts(live, client),
    };
  }
  if (move === null) return null;
  if (tellers.length > 1 && transfers.some(({ committedAt }) => committedAt !== null))
    return { label: t('Both clients at once'), run: moveTogether };
  return {
    label: t('Move 30 from {from} to {to}', { from: shown(move.from), to: shown(move.to) }),
    run: (live) => startTransfer(live, client),
  };
}

/** The wait is this much longer than the lock's life, because clocks differ. */
const AFTER_MS = 100;

async function letExpire({ session }: Live, at: Micros): Promise<void> {
  const { playing } = session.state();
  const ms = Math.ceil((at - session.shownAt()) / 1000) + AFTER_MS;
  // Untranslated: this is a console line.
  await runLine(session, `wait ${ms}ms`);
  if (playing) session.play();
}
