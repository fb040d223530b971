// Executes a simulation command. It is validated, recorded and, if the host requires, persisted before it takes effect.

import type { Command } from './command.ts';
import { handlerOf } from './commands/all.ts';
import type { CommandRefusal } from './commands/refusal.ts';
import type { ValidationContext } from './commands/validation.ts';
import type { IssueOptions } from './commands/table.ts';
import { HostDied } from './host.ts';
import { crashNode } from './node-lifecycle.ts';
import type { Simulation } from './simulation.ts';

export type SimCommandResult =
  | { readonly ok: true; readonly op: number | null }
  | { readonly ok: false; readonly refusal: CommandRefusal };

/** Returns why a command cannot run now, or null if it can. A refused command is not recorded. */
export function commandRefusal(command: Command, world: ValidationContext): CommandRefusal | null {
  const handler = handlerOf(command);
  const { statuses } = world;
  const unknown = handler.nodes(command).find((node) => !statuses.has(node));
  if (unknown !== undefined)
    return { kind: 'no-such-node', node: unknown, nodes: [...statuses.keys()] };
  return handler.refusal(command, world);
}

export async function issueCommand(
  sim: Simulation<Command>,
  command: Command,
  options: IssueOptions = {},
): Promise<SimCommandResult> {
  const refused = commandRefusal(command, sim.validationContext());
  if (refused !== null) return { ok: false, refusal: refused };
  const index = sim.commands.length;
  const { mark } = options;
  const timed = { at: sim.now, after: sim.lastKey, command, ...(mark && { mark }) };
  sim.commands.push(timed);
  await sim.options.beforeCommand?.(timed, index);
  try {
    return { ok: true, op: await handlerOf(command).carryOut(sim, command, options) };
  } catch (error) {
    if (!(error instanceof HostDied)) throw error;
    const recorded = sim.commands[index]?.command;
    const isRecorded = recorded !== undefined && 'missed' in recorded;
    // The host died before the command reached it, so replace the command in the recording with a crash.
    if (!isRecorded)
      await crashNode(sim, { type: 'crash', node: error.node, kept: error.kept }, index);
    return { ok: false, refusal: { kind: 'host-died', node: error.node, error: error.message } };
  }
}
