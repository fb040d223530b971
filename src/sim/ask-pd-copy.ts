// Finds out whether PD would refuse a request, by sending it to a copy of PD's leader. PD decides at once and alone, so
// this is much quicker than a dry run on a copy of a large cluster.

import type { PdCommand } from '../tikv/pd/command.ts';
import { commandKey, runOnNode } from './ask-node.ts';
import { HostDied } from './host.ts';
import { memoryHosts } from './memory-hosts.ts';
import type { Simulation } from './simulation.ts';

/** Returns PD's reason for refusing the request, or null if it would accept it or cannot be asked. Nothing changes. */
export async function pdRefusalOf(sim: Simulation, request: PdCommand): Promise<string | null> {
  const leader = sim.pdLeader();
  const node = leader === null ? null : sim.node(leader);
  if (node?.status !== 'up') return null;
  try {
    const { saved } = await runOnNode(node, { type: 'save' });
    const copy = await memoryHosts().start(sim.bootOf(node), saved);
    const { steps } = await copy.run({
      type: 'command',
      key: commandKey(sim, node),
      command: { type: 'pd', request },
      cause: sim.nextWorldRecord(),
    });
    const events = steps.flatMap((step) => step.events);
    return events.find((event) => event.type === 'pd/command-refused')?.reason ?? null;
  } catch (error) {
    // A dead host is handled as a crash when the node gets its next input.
    if (error instanceof HostDied) return null;
    throw error;
  }
}
