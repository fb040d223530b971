// Handles a click on a commit step at which a client can be killed. It cleans up after any earlier kill, then runs a
// transfer and kills the client at that step.

import type { Bytes } from '../../base/bytes.ts';
import { paragraph, t } from '../../language/translate.ts';
import { isInTransaction } from '../../projections/explanations/actions/obstacles.ts';
import type { CommitStep } from '../../tikv/client/commit-step.ts';
import type { NodeId } from '../../tikv/ids.ts';
import { bankOf } from '../../projections/topics/bank/bank.ts';
import type { World } from '../../projections/state/world.ts';
import { isAlive } from '../../projections/topics/cluster/selectors.ts';
import { wordOf } from '../../projections/topics/wording/console-word.ts';
import type { Live } from '../state/cluster/live.ts';
import { runLine } from './tools.ts';
import { pinsNow } from '../state/view/use-view.ts';
import { DESELECTED, setViewer, showStatus } from '../state/selection/viewer-store.ts';
import { isChallengeOpen, useScene } from '../state/lesson/scene-store.ts';
import { startTransfer } from './move-money.ts';
import { runSetup } from './run-setup.ts';
import { advice } from '../../projections/topics/wording/advice.ts';

/** Returns the accounts for the transfer that will be interrupted. If empty, the client is killed in its next commit. */
export function accountsFor(
  world: World,
  client: NodeId,
  pinned: readonly Bytes[],
): readonly Bytes[] {
  const last = world.transactions.list.findLast((txn) => txn.client === client);
  if (isInTransaction(world, client) && last?.buffer.length) return [];
  if (pinned.length > 1) return pinned;
  const move = last?.move;
  return move ? [move.from, move.to] : [];
}

export async function killAt(live: Live, client: NodeId, step: CommitStep): Promise<void> {
  const { session, source } = live;
  const { world } = source;
  // Untranslated: this is a console line.
  if (world.clients[client]?.trap === step) return void runLine(session, `disarm ${client}`);
  // Untranslated: this is a console line.
  const line = `kill ${client} at ${step}`;
  const keys = accountsFor(world, client, pinsNow());
  const { transfers } = bankOf(world, source.shownAt(), keys);
  // Close the panel, because the headline above the cluster reports the result.
  setViewer(DESELECTED);
  if (isChallengeOpen(useScene.getState())) {
    // Do not clean up automatically in a challenge, where every command counts against the student's budget.
    if (!isAlive(world, client)) {
      const dead = t('{client} is dead.', { client });
      return showStatus(line, paragraph([dead, advice('restart', t('Restart it first.'))]), true);
    }
  } else if (transfers.some((txn) => txn.client === client)) {
    const problem = await cleanUp(live, client, keys);
    if (problem !== null) return showStatus(line, problem, true);
  }
  const { answer } = await runLine(session, line);
  if (!answer.ok) return undefined;
  // Start a transfer only if none is in progress, because a running one may still reach the step.
  if (source.live.clients[client]?.open.length === 0) await startTransfer(live, client, keys);
  return session.play();
}

/** Restarts the client, waits for its locks to expire, and clears them by having another client read the accounts. */
async function cleanUp(
  live: Live,
  client: NodeId,
  accounts: readonly Bytes[],
): Promise<string | null> {
  const { source } = live;
  const run = (line: string): Promise<string | null> => runSetup(live, [line]);
  // Untranslated: this is a console line.
  const quiet = 'wait until {quiet()}';
  if (!isAlive(source.world, client)) {
    // Untranslated: this is a console line.
    const problem = await run(`restart ${client}`);
    if (problem !== null) return problem;
  }
  const waitProblem = await run(quiet);
  const isLocked = () =>
    bankOf(source.live, source.liveAt(), accounts).accounts.some(
      ({ state }) => state === 'locked' || state === 'expired',
    );
  if (waitProblem !== null || !isLocked()) return waitProblem;
  const keys = accounts.map(wordOf).join(' ');
  // Untranslated: this is a console line.
  return (await run('wait 4s')) ?? (await run(`read ${keys}`)) ?? run(quiet);
}
