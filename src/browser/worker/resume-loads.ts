// Starts Requests and Traffic again after a reload, which the simulation treats as a power cut that ends every load.

import type { World } from '../../projections/state/world.ts';
import { startCommand } from '../../projections/topics/requests/requests.ts';
import { trafficLoad } from '../../projections/topics/traffic/loads.ts';
import { FIRST_TRAFFIC } from '../../projections/topics/traffic/traffic-cluster.ts';
import type { Command } from '../../sim/command.ts';
import { isRequestsLoad, type RequestsLoad } from '../../tikv/client/load.ts';
import type { ClusterEntry } from '../storage/cluster-list.ts';
import type { RunningCluster } from './running-cluster.ts';

/** Returns the Requests that are running after this command, given those that ran before it. */
function requestsAfter(load: RequestsLoad | null, command: Command): RequestsLoad | null {
  if (command.type === 'load' && isRequestsLoad(command.load))
    return command.load.duration === null ? command.load : null;
  if (load === null || command.type === 'power-cut') return null;
  if (command.type === 'load-stop' && command.isShared) return null;
  const hasLeft = (client: string): boolean =>
    command.type === 'load' || command.type === 'load-stop'
      ? command.client === client
      : command.type === 'kill' && command.node === client;
  return { ...load, clients: load.clients.filter((client) => !hasLeft(client)) };
}

function requestsToResume(world: World, commands: readonly Command[]): Command[] {
  const cut = commands.findLastIndex(({ type }) => type !== 'upgrade');
  if (commands[cut]?.type !== 'power-cut') return [];
  const load = commands.slice(0, cut).reduce(requestsAfter, null);
  const clients = load?.clients.filter((client) => world.nodes[client]?.status === 'up') ?? [];
  return load === null || clients.length === 0 ? [] : [startCommand({ ...load, clients })];
}

function trafficToResume(entry: ClusterEntry, commands: readonly Command[]): Command[] {
  const loads = commands.filter((each) => each.type === 'load' || each.type === 'load-stop');
  // A history that started from stored disks has no load command to repeat, so use the default traffic.
  if (entry.isTraffic && loads.length === 0)
    return [{ type: 'load', client: 'c1', load: FIRST_TRAFFIC }];
  return [...new Map(loads.map((command) => [command.client, command])).values()].filter(
    (each) => each.type === 'load' && each.load.kind === 'traffic' && each.load.duration === null,
  );
}

/** Does not restart a load that the user had stopped, or one with a duration. */
export async function resumeLoads(
  { running, outbox, left }: RunningCluster,
  entry: ClusterEntry,
): Promise<void> {
  if (running === null) return;
  const { lab } = running;
  const commands = lab.conductor.commands.map(({ command }) => command);
  const lacksTraffic =
    (entry.isTraffic || entry.resumesTraffic) &&
    trafficLoad(lab.world) === null &&
    lab.hash() !== left.get(entry.id)?.hash;
  const loads = [
    ...requestsToResume(lab.world, commands),
    ...(lacksTraffic ? trafficToResume(entry, commands) : []),
  ];
  for (const load of loads) await lab.give(load, { mark: { role: 'setup', isOpening: true } });
  if (loads.length > 0) outbox.flush(lab.conductor.now);
}
