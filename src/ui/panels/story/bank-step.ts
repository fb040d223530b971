// Suggests the user's next action in the bank example: making one transfer, making two at once, or waiting for a dead
// client's locks to expire. The suggestion appears below the narrator's headline.

import { useEffect } from 'react';
import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import { bankOf } from '../../../projections/topics/bank/bank.ts';
import { totalsOf } from '../../../projections/topics/bank/totals.ts';
import { hasLoad, openOperations } from '../../../projections/topics/cluster/selectors.ts';
import { firstRepair } from '../../../projections/explanations/actions/repair.ts';
import { shown } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { type Live, useLive, useSessionState, useStageModel } from '../../state/cluster/live.ts';
import { usePinned } from '../../state/view/use-view.ts';
import { moveTogether, startTransfer, tellersOf } from '../../actions/move-money.ts';
import { openBank, useOpening } from '../../actions/open-bank.ts';
import { runLine } from '../../actions/tools.ts';
import { mayAdvise } from '../../../projections/topics/wording/advice.ts';

interface BankStep {
  readonly label: string;
  readonly run: (live: Live) => unknown;
}

/** Returns the next action to suggest for the bank accounts, or null to fall back to the general suggestions. */
export function useBankStep(): BankStep | null {
  const live = useLive();
  const { session, source } = live;
  const keys = usePinned();
  const { playing } = useSessionState();
  const isOpening = useOpening((state) => state.isOpening);
  const isMidCommit = useStageModel(
    (world, now) => keys.length > 0 && isHalfway(world, now, keys),
    [keys],
  );
  const label = useStageModel((world, now) => stepAt(world, now, keys)?.label, [keys]);
  // Halfway through a commit, the sum of the stored balances briefly differs from the sum that a read would return. Pause
  // the first time this happens, so that the user can compare the two.
  useEffect(() => {
    if (!isMidCommit || hasPausedOnce || !session.state().playing) return;
    hasPausedOnce = true;
    pauseUntilRequest(live);
  }, [isMidCommit, live, session]);
  if (isMidCommit && !playing)
    return { label: t('Paused so you can look. Go on'), run: () => session.play() };
  if (isOpening || label === undefined) return null;
  return { label, run: () => stepAt(source.world, source.shownAt(), keys)?.run(live) };
}

/** Whether a client has learned that its transfer committed while one of the keys is still locked. */
function isHalfway(world: World, now: Micros, keys: readonly Bytes[]): boolean {
  const bank = bankOf(world, now, keys);
  return (
    totalsOf(bank)?.verdict === 'differ' &&
    bank.tellers.every(({ op, deadSince }) => op === null && deadSince === null)
  );
}

let hasPausedOnce = false;

/** Pauses time until a client starts a request. Users did not ask for the pause, so they should not have to end it. */
function pauseUntilRequest({ session, source }: Live): void {
  session.stop();
  const check = (): void => {
    const { playing } = session.state();
    if (!playing && openOperations(source.live).length === 0) return;
    for (const stop of stops) stop();
    if (!playing) session.play();
  };
  const stops = [source.subscribe(check), session.subscribe(check)];
}

function stepAt(world: World, now: Micros, keys: readonly Bytes[]): BankStep | null {
  if (keys.length === 0 || hasLoad(world)) return null;
  const { accounts, transfers } = bankOf(world, now, keys);
  const tellers = tellersOf(world, keys);
  const alive = tellers.find(({ dead }) => !dead);
  if (alive === undefined || tellers.some(({ busy }) => busy)) return null;
  const expiries = accounts.flatMap(({ expiresAt }) => expiresAt ?? []);
  // Once a read has skipped a dead client's unexpired locks, another would too, so suggest waiting for them to expire.
  const wasSkipped = accounts.some(
    ({ state, txn }) =>
      state === 'locked' &&
      txn?.phase === 'abandoned' &&
      txn.committedAt === null &&
      txn.met.length > 0,
  );
  if (wasSkipped)
    return {
      label: t('Wait until the locks expire'),
      run: (live) => letExpire(live, Math.max(...expiries)),
    };
  if (expiries.length > 0 || firstRepair(world) !== null) return null;
  if (accounts.some(({ stored }) => stored === null))
    return mayAdvise('begin')
      ? { label: t('Open ann and bob with 100 each'), run: openBank }
      : null;
  const { client, move } = alive;
  if (move === null || !mayAdvise('move')) return null;
  if (tellers.length > 1 && transfers.some(({ committedAt }) => committedAt !== null))
    return { label: t('Both clients at once'), run: moveTogether };
  return {
    label: t('Move 30 from {from} to {to}', { from: shown(move.from), to: shown(move.to) }),
    run: (live) => startTransfer(live, client),
  };
}

/** How long to keep waiting after the locks expire, to allow for differences between clocks. */
const CLOCK_SKEW_MS = 100;

async function letExpire({ session }: Live, at: Micros): Promise<void> {
  const { playing } = session.state();
  const ms = Math.ceil((at - session.shownAt()) / 1000) + CLOCK_SKEW_MS;
  // Untranslated: this is a console line.
  await runLine(session, `wait ${ms}ms`);
  if (playing) session.play();
}
