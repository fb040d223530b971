// Delivers commands to nodes between two windows (batches of simulated time). A command is journaled only after each
// node's host has processed it or died.

import { assert } from '../base/assert.ts';
import type { NodeId } from '../tikv/ids.ts';
import type { NodeCommand } from '../tikv/node/command.ts';
import { HostDied, type Reseed, type RunRequest, type RunResult } from './host.ts';
import { KIND, inputKeyOf, type InputKey } from './input-key.ts';
import { mergeResult } from './record-step.ts';
import { crashNode, type MissableCommand } from './node-lifecycle.ts';
import type { Simulation, WorldNode, AnyCommand } from './simulation.ts';

export async function runOnNode(node: WorldNode, request: RunRequest): Promise<RunResult> {
  assert(node.host !== null, `${node.id} runs`);
  return node.host.run(request);
}

export const commandKey = (sim: Simulation, node: WorldNode): InputKey =>
  inputKeyOf(sim.now, KIND.command, node.id, node.commands);

/** Delivers a command as an input to one node. Returns `op`, the number of the operation that it starts, or null. */
export async function commandNode(
  sim: Simulation,
  command: AnyCommand,
  to: { readonly node: NodeId; readonly op?: number; readonly input: NodeCommand },
): Promise<number | null> {
  const node = sim.node(to.node);
  const op = to.op ?? null;
  const key = commandKey(sim, node);
  const cause = sim.nextWorldRecord();
  const result = await runOnNode(node, { type: 'command', key, command: to.input, cause });
  node.commands += 1;
  sim.emit({ type: 'command/given', command, op }, null);
  mergeResult(sim, node, result);
  return op;
}

/** Delivers one command to several nodes. It starts no operation, and is journaled once all have processed it or died. */
export async function commandNodes(
  sim: Simulation,
  command: MissableCommand,
  inputs: readonly (readonly [NodeId, NodeCommand | Reseed])[],
): Promise<null> {
  const cause = sim.nextWorldRecord();
  const index = sim.commands.length - 1;
  const results: [WorldNode, RunResult][] = [];
  const deaths: HostDied[] = [];
  for (const [id, input] of inputs) {
    const node = sim.node(id);
    if (node.host === null || command.missed?.includes(id) === true) continue;
    const key = commandKey(sim, node);
    const request: RunRequest =
      input.type === 'reseed' ? input : { type: 'command', key, command: input, cause };
    try {
      results.push([node, await runOnNode(node, request)]);
      node.commands += 1;
    } catch (error) {
      if (!(error instanceof HostDied)) throw error;
      deaths.push(error);
    }
  }
  const recorded =
    deaths.length === 0 ? command : await recordMissed(sim, command, { index, deaths });
  sim.emit({ type: 'command/given', command: recorded, op: null }, null);
  for (const [node, result] of results) mergeResult(sim, node, result);
  for (const { node, kept } of deaths) await crashNode(sim, { type: 'crash', node, kept });
  return null;
}

/** Updates the recorded command to list the nodes that missed it because their hosts died. */
async function recordMissed(
  sim: Simulation,
  command: MissableCommand,
  { index, deaths }: { index: number; deaths: readonly HostDied[] },
): Promise<MissableCommand> {
  const missed = [...(command.missed ?? []), ...deaths.map(({ node }) => node)];
  const recorded = { ...command, missed };
  const timed = sim.commands[index];
  assert(timed !== undefined, 'the command is recorded');
  sim.commands[index] = { ...timed, command: recorded };
  await sim.options.beforeCommand?.(sim.commands[index], index);
  return recorded;
}
