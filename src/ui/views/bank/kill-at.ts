// A click on a place where a client can die. Loom runs a transfer and kills the client there.
// What an earlier death has left is cleaned up first.

import type { RunAnswer } from '../../../lab/verbs/answers.ts';
import type { CommitStep } from '../../../tikv/client/commit-step.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { bankOf } from '../../../projections/facts/bank.ts';
import { isAlive } from '../../../projections/facts/questions.ts';
import type { Live } from '../../session/live.ts';
import { runLine } from '../../session/tools.ts';
import { pinsNow } from '../../session/use-view.ts';
import { showStatus } from '../../session/viewer-store.ts';
import { bankModel } from '../../session/bank-model.ts';
import { moveLine } from './move-money.ts';

export async function killAt(live: Live, client: NodeId, step: CommitStep): Promise<void> {
  const { session, source } = live;
  const pinned = pinsNow();
  const { world } = source;
  const now = source.shownAt();
  if (world.clients[client]?.trap === step) return void runLine(session, `disarm ${client}`);
  const { transfers } = bankOf(world, now, pinned);
  const ran = transfers.some((txn) => txn.client === client);
  if (ran) {
    const problem = await cleanUp(live, client);
    if (problem !== null) return showStatus(`kill ${client} at ${step}`, problem, true);
  }
  await runLine(session, `kill ${client} at ${step}`);
  const { tellers } = bankModel(source.live, source.liveAt(), pinned, true);
  const move = tellers.find((teller) => teller.client === client)?.move ?? null;
  if (move !== null) await runLine(session, moveLine(client, move));
  session.play();
}

/** The client lives again, and no lock of it is left: another client reads the accounts once the locks have expired. */
async function cleanUp({ session, source }: Live, client: NodeId): Promise<string | null> {
  const pinned = pinsNow();
  const run = async (line: string): Promise<string | null> => {
    const answer = (await session.run(line)) as RunAnswer;
    return answer.ok ? null : answer.reason;
  };
  const quiet = 'wait until {quiet()}';
  if (!isAlive(source.live, client)) {
    const problem = await run(`restart ${client}`);
    if (problem !== null) return problem;
  }
  const first = await run(quiet);
  const isHeld = () =>
    bankOf(source.live, source.liveAt(), pinned).accounts.some(
      ({ state }) => state === 'locked' || state === 'expired',
    );
  if (first !== null || !isHeld()) return first;
  const keys = pinned.join(' ');
  return (await run('wait 4s')) ?? (await run(`read ${keys}`)) ?? run(quiet);
}
