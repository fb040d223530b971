// Runs the transaction steps that the user picks in the step table. Time stops first, and then advances only until the
// clients have settled.
// Untranslated file: it writes only console lines.

import type { Bytes } from '../../base/bytes.ts';
import { printWish } from '../../lab/commands/print-wish.ts';
import type { HandStep } from '../../projections/explanations/actions/offer.ts';
import { columnOf, type Help } from '../../projections/explanations/actions/step-column.ts';
import type { Command } from '../../sim/command.ts';
import type { NodeId } from '../../tikv/ids.ts';
import type { Live } from '../state/cluster/live.ts';
import { setDraft, useSteps, type Draft } from '../state/selection/steps-store.ts';
import { printCommand } from '../../lab/commands/print-command.ts';
import { isFollowing } from './playground.ts';
import { runLine } from './tools.ts';

async function run({ session }: Live, line: string): Promise<boolean> {
  // A playground keeps running regardless, and a paused tab would miss the response.
  if (!isFollowing(session.state())) session.stop();
  return (await runLine(session, line, { keepsSelection: true })).answer.ok;
}

/** Each column shows what its client is still waiting for, so hitting the time limit needs no notice. */
const settle = ({ session }: Live): Promise<unknown> => session.run('settle within 8s');

export async function takeStep(live: Live, client: NodeId, step: HandStep): Promise<void> {
  const { mode, isOpen } = columnOf(live.source.world, client);
  const way = isOpen && mode !== 'none' ? {} : { mode, ...useSteps.getState().ways[client] };
  useSteps.setState({ draft: null, sending: client });
  await run(live, printWish({ type: 'step', client, step, way })).finally(() =>
    useSteps.setState({ sending: null }),
  );
}

export function chooseKey(live: Live, { client, does }: Draft, key: Bytes): void {
  if (does === 'write' || does === 'insert') setDraft({ client, does, key });
  else if (does !== 'scan') void takeStep(live, client, { does, key });
}

export async function giveAndSettle(live: Live, command: Command): Promise<void> {
  if (await run(live, printCommand(command))) await settle(live);
}

export async function takeHelp(live: Live, help: Help): Promise<void> {
  if ('command' in help) return giveAndSettle(live, help.command);
  if ('wish' in help) return takeStep(live, help.wish.client, help.wish.step);
  const ms = Math.max(1, Math.ceil((help.until - live.source.shownAt()) / 1000));
  if (await run(live, `wait ${ms}ms`)) await settle(live);
  return undefined;
}
