// The cluster that a list of commands leaves behind, for a new history that goes on from the disks.

import { nodeRank, parseNodeId } from '../tikv/ids.ts';
import type { ClusterConfig } from './cluster-config.ts';
import type { TimedCommand } from './recording.ts';

/** The same cluster with the nodes that joined and the settings that changed. */
export function clusterAfter(
  cluster: ClusterConfig,
  commands: readonly TimedCommand[],
): ClusterConfig {
  const joined = [...(cluster.joined ?? [])];
  const settings = { ...cluster.settings };
  let { clients } = cluster;
  for (const { command } of commands) {
    if (command.type === 'join' && parseNodeId(command.node)?.kind === 'client') clients += 1;
    else if (command.type === 'join') joined.push([command.node, command.labels]);
    if (command.type === 'config-set') Object.assign(settings, { [command.name]: command.value });
  }
  joined.sort(([a], [b]) => nodeRank(a) - nodeRank(b));
  return { ...cluster, clients, settings, ...(joined.length === 0 ? {} : { joined }) };
}
