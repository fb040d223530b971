// Computes the cluster configuration after a list of commands, for restarting from the same disks with a fresh journal.

import { covering } from '../base/bytes.ts';
import { nodeRank, parseNodeId } from '../tikv/ids.ts';
import type { ClusterConfig } from './cluster-config.ts';
import type { TimedCommand } from './recording.ts';
import { withDistance, withLabels, withStore, type Geography } from './geography.ts';
import type { Command } from './command.ts';
import { equalPlain } from '../base/plain.ts';
import { firstGeography } from './simulation.ts';
import { settingsFrom, type SettingChanges } from '../tikv/config.ts';
import { isTiming, LEASE_SETTINGS, tunedSettings, tunedValue } from '../tikv/tuning.ts';

/** Applies a command's effect on zones and latencies. PD's responses are unknown, so label changes count as successful. */
export function geographyAfter(geography: Geography, command: Command): Geography {
  if (command.type === 'distance') return withDistance(geography, command);
  if (command.type === 'join' || command.type === 'label')
    return withLabels(geography, command.node, command.labels);
  if (command.type !== 'pd' || command.request.type !== 'label-store') return geography;
  return withStore(geography, { id: command.request.store, labels: command.request.labels });
}

/**
 * Leaves out a tuned delay or timeout, and any lease that was set for that timeout, because a cluster may be unable to
 * begin with them. `activeFaultCommands` tunes them again.
 */
function settingsAfter(given: SettingChanges, commands: readonly TimedCommand[]): SettingChanges {
  const first = settingsFrom(given);
  const settings = { ...given };
  let hasFirstTimeout = true;
  for (const { command } of commands) {
    if (command.type === 'config-set') {
      const isLease = LEASE_SETTINGS.some((name) => name === command.name);
      if (hasFirstTimeout || !isLease) Object.assign(settings, { [command.name]: command.value });
    }
    if (command.type !== 'tune') continue;
    if (command.control === 'timeout')
      hasFirstTimeout = command.value === tunedValue(first, 'timeout');
    if (!isTiming(command.control) || (command.control === 'timeout' && hasFirstTimeout))
      Object.assign(settings, tunedSettings({ first, current: settingsFrom(settings) }, command));
  }
  return settings;
}

/** Returns the configuration updated with joined nodes, their zones, changed settings and destroyed key ranges. */
export function clusterAfter(
  cluster: ClusterConfig,
  commands: readonly TimedCommand[],
): ClusterConfig {
  const joined = [...(cluster.joined ?? [])];
  let { clients, destroyedKeys } = cluster;
  let geography = firstGeography(cluster);
  for (const { command } of commands) {
    geography = geographyAfter(geography, command);
    if (command.type === 'join' && parseNodeId(command.node)?.kind === 'client') clients += 1;
    else if (command.type === 'join') joined.push([command.node, command.labels]);
    if (command.type !== 'outside' || command.message.type !== 'txn-request') continue;
    const { request } = command.message;
    if (request.type === 'unsafe-destroy-range')
      destroyedKeys = covering({ from: request.startKey, to: request.endKey }, destroyedKeys);
  }
  joined.sort(([a], [b]) => nodeRank(a) - nodeRank(b));
  const next = {
    ...cluster,
    clients,
    settings: settingsAfter(cluster.settings, commands),
    ...(joined.length === 0 ? {} : { joined }),
    ...(destroyedKeys && { destroyedKeys }),
  };
  return equalPlain(geography, firstGeography(next)) ? next : { ...next, geography };
}
