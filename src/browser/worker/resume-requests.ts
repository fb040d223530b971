// Turns Requests on again after a reload, which the simulation treats as a power cut that ends every load.

import { requestsOf, startCommand } from '../../projections/topics/requests/requests.ts';
import type { Command } from '../../sim/command.ts';
import { isRequestsLoad, type RequestsLoad } from '../../tikv/client/load.ts';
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

export async function resumeRequests({ running, outbox }: RunningCluster): Promise<void> {
  if (running === null || requestsOf(running.lab.world) !== null) return;
  const { lab } = running;
  const commands = lab.conductor.commands.map(({ command }) => command);
  const cut = commands.findLastIndex(({ type }) => type !== 'upgrade');
  if (commands[cut]?.type !== 'power-cut') return;
  const load = commands.slice(0, cut).reduce(requestsAfter, null);
  const clients = load?.clients.filter((client) => lab.world.nodes[client]?.status === 'up') ?? [];
  if (load === null || clients.length === 0) return;
  await lab.give(startCommand({ ...load, clients }), { mark: { role: 'setup', isOpening: true } });
  outbox.flush(lab.conductor.now);
}
