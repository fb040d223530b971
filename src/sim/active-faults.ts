// Computes the faults that are still active after a list of commands. They are reapplied when a cluster restarts from its
// disks with a fresh history, so that dead stores stay dead and cut links stay cut. A tuned delay or timeout is
// reapplied with them.

import type { NodeId } from '../tikv/ids.ts';
import { isTiming, TUNE_CONTROLS, tunedValue } from '../tikv/tuning.ts';
import { issueCommand } from './carry-out-command.ts';
import type { Command } from './command.ts';
import { memoryHosts } from './memory-hosts.ts';
import type { NetworkLink } from './network.ts';
import { bootNode } from './node-lifecycle.ts';
import type { Recording } from './recording.ts';
import { Simulation, type WorldNode } from './simulation.ts';
import { geographyAfter } from './cluster-after.ts';
import { handlerOf } from './commands/all.ts';
import { qualityOf } from './commands/network.ts';

/**
 * Returns the commands that reproduce the recording's active faults on a healthy cluster. To find them, it runs the
 * recording's commands on an empty cluster without advancing time, which is fast even for a long history.
 */
export async function activeFaultCommands({
  seed,
  cluster,
  commands,
}: Pick<Recording, 'seed' | 'cluster' | 'commands'>): Promise<Command[]> {
  const start = { seed, cluster: { ...cluster, begins: 0 }, hosts: memoryHosts() };
  const sim = new Simulation<Command>(start);
  const healthy = new Simulation<Command>(start);
  for (const node of sim.nodes.values()) await bootNode(sim, node, sim.nextWorldRecord());
  for (const { command } of commands) {
    sim.network.geography = geographyAfter(sim.network.geography, command);
    if (!handlerOf(command).lasts) continue;
    await issueCommand(sim, command.type === 'crash' ? { ...command, kept: null } : command);
    sim.journal.take();
  }
  // Copy the zone latencies so that they are not seen as faults. The new cluster gets them from its configuration.
  healthy.network.geography = sim.network.geography;
  // The same goes for a tuned delay, which is not a fault of each link.
  healthy.settings = sim.settings;
  const tunings = TUNE_CONTROLS.filter(isTiming)
    .map(
      (control) => ({ type: 'tune', control, value: tunedValue(sim.settings, control) }) as const,
    )
    .filter(({ control, value }) => value !== tunedValue(sim.firstSettings, control));
  const nodes = [...sim.nodes.values()];
  const pairs = nodes.flatMap(({ id: from }) => nodes.map(({ id: to }) => ({ from, to })));
  const rules = new Set([...healthy.broken, ...sim.broken]);
  return [
    ...tunings,
    ...[...rules]
      .filter((rule) => sim.broken.includes(rule) !== healthy.broken.includes(rule))
      .map((rule): Command => ({ type: 'mutate', rule, on: sim.broken.includes(rule) })),
    ...Object.entries(sim.written).map(([rule, text]): Command => ({
      type: 'write-rule',
      rule,
      text,
    })),
    ...pairs.flatMap((direction) =>
      linkFaults(
        direction,
        sim.network.link(direction.from, direction.to),
        healthy.network.link(direction.from, direction.to),
      ),
    ),
    ...nodes.flatMap(nodeFaults),
  ];
}

function linkFaults(
  direction: { from: NodeId; to: NodeId },
  link: NetworkLink,
  healthy: NetworkLink,
): Command[] {
  const faults: Command[] = [];
  if (JSON.stringify(qualityOf(link)) !== JSON.stringify(qualityOf(healthy)))
    faults.push({ type: 'link', ...direction, ...qualityOf(link) });
  if (link.cut) faults.push({ type: 'cut', ...direction });
  return faults;
}

function nodeFaults({ id: node, status, diskFault: fault, clock }: WorldNode): Command[] {
  // A destroyed node has no disk or clock left, so it has no other faults.
  if (status === 'destroyed') return [];
  const faults: Command[] = [];
  // No time has passed, so the clock's base is its offset.
  const { base: offset, ppm } = clock;
  if (fault.type !== 'none') faults.push({ type: 'disk', node, fault });
  if (offset !== 0 || ppm !== 0) faults.push({ type: 'skew', node, offset, ppm });
  if (status === 'down') faults.push({ type: 'kill', node });
  return faults;
}
