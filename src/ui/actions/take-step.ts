// Runs the transaction steps that the user picks in the step table. Time stops first, and then advances only until the
// clients have settled.
// Untranslated file: it writes only console lines.

import type { Bytes } from '../../base/bytes.ts';
import { printTry } from '../../lab/commands/print-try-request.ts';
import type { ManualStep } from '../../projections/explanations/actions/offer.ts';
import {
  columnOf,
  type UnblockAction,
} from '../../projections/explanations/actions/step-column.ts';
import type { Command } from '../../sim/command.ts';
import type { NodeId } from '../../tikv/ids.ts';
import type { Live } from '../state/cluster/live.ts';
import { setDraft, useSteps, type StepDraft } from '../state/selection/steps-store.ts';
import { printCommand } from '../../lab/commands/print-command.ts';
import { isFollowing } from './playground.ts';
import { runLine } from './tools.ts';

async function run({ session }: Live, line: string): Promise<boolean> {
  // Do not pause when following a playground, which keeps running anyway, or this tab would miss the response.
  if (!isFollowing(session.state())) session.stop();
  return (await runLine(session, line, { keepsSelection: true })).answer.ok;
}

/** Runs until the clients settle. A timeout needs no notice, because the table shows what each client is waiting for. */
const settle = ({ session }: Live): Promise<unknown> => session.run('settle within 8s');

export async function takeStep(live: Live, client: NodeId, step: ManualStep): Promise<void> {
  const { mode, isOpen } = columnOf(live.source.world, client);
  const options =
    isOpen && mode !== 'none' ? {} : { mode, ...useSteps.getState().txnOptions[client] };
  useSteps.setState({ draft: null, sending: client });
  await run(live, printTry({ type: 'step', client, step, way: options })).finally(() =>
    useSteps.setState({ sending: null }),
  );
}

export function chooseKey(live: Live, { client, does }: StepDraft, key: Bytes): void {
  if (does === 'write' || does === 'insert') setDraft({ client, does, key });
  else if (does !== 'scan') void takeStep(live, client, { does, key });
}

export async function issueAndSettle(live: Live, command: Command): Promise<void> {
  if (await run(live, printCommand(command))) await settle(live);
}

export async function runUnblockAction(live: Live, action: UnblockAction): Promise<void> {
  if ('command' in action) return issueAndSettle(live, action.command);
  if ('request' in action) return takeStep(live, action.request.client, action.request.step);
  const ms = Math.max(1, Math.ceil((action.until - live.source.shownAt()) / 1000));
  if (await run(live, `wait ${ms}ms`)) await settle(live);
  return undefined;
}
