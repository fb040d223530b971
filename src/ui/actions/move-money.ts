// Starts a client's money transfer in the bank demo. Every button and key for a transfer goes through here.

import type { Bytes } from '../../base/bytes.ts';
import { t } from '../../language/translate.ts';
import { clientPrefix } from '../../lab/commands/clients.ts';
import { AMOUNT } from '../../projections/explanations/actions/money-offers.ts';
import { bankOf, type Bank } from '../../projections/topics/bank/bank.ts';
import type { World } from '../../projections/state/world.ts';
import { wordOf } from '../../projections/topics/wording/console-word.ts';
import type { NodeId } from '../../tikv/ids.ts';
import type { Live } from '../state/cluster/live.ts';
import { runLine } from './tools.ts';
import { pinsNow } from '../state/view/use-view.ts';

interface Direction {
  readonly from: Bytes;
  readonly to: Bytes;
  /** Whether the money goes from the second account back to the first. */
  readonly back: boolean;
}

/** Returns the direction of the next transfer, or null if there are fewer than two accounts. */
function directionOf({ accounts, isMoney }: Bank): Direction | null {
  const [first, second] = accounts;
  if (first === undefined || second === undefined || !isMoney) return null;
  const back = Number(first.stored ?? 0) < AMOUNT && Number(second.stored ?? 0) >= AMOUNT;
  return { from: (back ? second : first).key, to: (back ? first : second).key, back };
}

interface TellerButton {
  readonly client: NodeId;
  readonly move: Direction | null;
  readonly dead: boolean;
  readonly busy: boolean;
}

/** Returns the tellers: the clients that get a transfer button. */
export function tellersOf(world: World, keys: readonly Bytes[]): TellerButton[] {
  const bank = bankOf(world, world.at, keys);
  return bank.tellers.map(({ client, deadSince, op }) => ({
    client,
    move: directionOf(bank),
    dead: deadSince !== null,
    busy: op !== null,
  }));
}

/** The label of the button that starts a transfer. */
export const moveWords = ({ back }: Direction): string =>
  back ? t('Move {amount} back', { amount: AMOUNT }) : t('Move {amount}', { amount: AMOUNT });

/** Moves money from the first account to the second, or back once the first is empty. The speed is unchanged. */
export async function startTransfer(live: Live, client: NodeId, keys = pinsNow()): Promise<void> {
  const { source } = live;
  const direction = directionOf(bankOf(source.world, source.shownAt(), keys));
  if (direction !== null) await sendTransfer(live, client, { ...direction, amount: AMOUNT });
}

export async function sendTransfer(
  { session }: Live,
  client: NodeId,
  { amount, from, to }: { readonly amount: number; readonly from: Bytes; readonly to: Bytes },
): Promise<void> {
  // Untranslated: it is a console line.
  await runLine(session, `${clientPrefix(client)}move ${amount} ${wordOf(from)} ${wordOf(to)}`);
}

/** Reads all accounts at a single timestamp. */
export async function readAccounts(
  { session }: Live,
  client: NodeId,
  keys = pinsNow(),
): Promise<void> {
  // Untranslated: it is a console line.
  await runLine(session, `${clientPrefix(client)}read ${keys.map(wordOf).join(' ')}`);
}

/** The bank's clients that could begin a transfer now. */
function readyTellers({ source }: Live): NodeId[] {
  return tellersOf(source.world, pinsNow()).flatMap(({ client, move, dead, busy }) =>
    move === null || dead || busy ? [] : [client],
  );
}

/** Handles the M key: starts a transfer on the focused client, or else on the first one that is ready. */
export function moveMoney(live: Live): void {
  const focused = document.activeElement?.closest('[data-node]')?.getAttribute('data-node');
  const ready = readyTellers(live);
  const teller = ready.find((client) => client === focused) ?? ready[0];
  if (teller !== undefined) void startTransfer(live, teller);
}

/** Starts a transfer on all ready clients at the same instant. */
export async function moveTogether(live: Live): Promise<void> {
  const { session } = live;
  const ready = readyTellers(live);
  const { playing } = session.state();
  session.stop();
  await Promise.all(ready.map((client) => startTransfer(live, client)));
  if (playing) session.play();
}
