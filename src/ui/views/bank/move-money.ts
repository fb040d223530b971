// What a click of a client does: a transfer between the two accounts.

import type { Bytes } from '../../../base/bytes.ts';
import { by } from '../../../lab/commands/clients.ts';
import { wordOf } from '../../../projections/words/line-word.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import type { Live } from '../../session/live.ts';
import { runLine } from '../../session/tools.ts';
import { pinsNow } from '../../session/use-view.ts';
import { AMOUNT, bankModel } from '../../session/bank-model.ts';

export interface Way {
  readonly from: Bytes;
  readonly to: Bytes;
}

export const moveLine = (client: NodeId, { from, to }: Way): string =>
  `${by(client)}move ${AMOUNT} ${wordOf(from)} ${wordOf(to)}`;

/** The clients in front of the accounts that could begin a transfer now. */
export function readyTellers({ source }: Live): { readonly client: NodeId; readonly move: Way }[] {
  const pinned = pinsNow();
  if (pinned.length < 2) return [];
  const { tellers } = bankModel(source.world, source.shownAt(), pinned, true);
  return tellers.flatMap(({ client, move, dead, busy }) =>
    move === null || dead || busy ? [] : [{ client, move }],
  );
}

/** Key M: the focused client, else the first that is ready. */
export function moveMoney(live: Live): void {
  const focused = document.activeElement?.closest('[data-teller]')?.getAttribute('data-teller');
  const ready = readyTellers(live);
  const teller = ready.find(({ client }) => client === focused) ?? ready[0];
  if (teller !== undefined) void runLine(live.session, moveLine(teller.client, teller.move));
}

/** All clients at the same instant. */
export async function moveTogether(live: Live): Promise<void> {
  const { session } = live;
  const ready = readyTellers(live);
  const { playing } = session.state();
  session.stop();
  for (const { client, move } of ready) await runLine(session, moveLine(client, move));
  if (playing) session.play();
}
