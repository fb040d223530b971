// The cluster that a list of commands leaves behind, for a new history that goes on from the disks.

import { covering } from '../base/bytes.ts';
import { nodeRank, parseNodeId } from '../tikv/ids.ts';
import type { ClusterConfig } from './cluster-config.ts';
import type { TimedCommand } from './recording.ts';

/** The same cluster with the nodes that joined, the settings that changed and the keys that were destroyed. */
export function clusterAfter(
  cluster: ClusterConfig,
  commands: readonly TimedCommand[],
): ClusterConfig {
  const joined = [...(cluster.joined ?? [])];
  const settings = { ...cluster.settings };
  let { clients, destroyedKeys } = cluster;
  for (const { command } of commands) {
    if (command.type === 'join' && parseNodeId(command.node)?.kind === 'client') clients += 1;
    else if (command.type === 'join') joined.push([command.node, command.labels]);
    if (command.type === 'config-set') Object.assign(settings, { [command.name]: command.value });
    if (command.type !== 'outside' || command.message.type !== 'txn-request') continue;
    const { request } = command.message;
    if (request.type === 'unsafe-destroy-range')
      destroyedKeys = covering({ from: request.startKey, to: request.endKey }, destroyedKeys);
  }
  joined.sort(([a], [b]) => nodeRank(a) - nodeRank(b));
  return {
    ...cluster,
    clients,
    settings,
    ...(joined.length === 0 ? {} : { joined }),
    ...(destroyedKeys && { destroyedKeys }),
  };
}
