// The edits that the shrinker tries when simplifying a failing recording. Each returns candidate recordings to rerun.

import type { ClusterConfig } from '../../sim/cluster-config.ts';
import type { Command } from '../../sim/command.ts';
import { withoutKeptInputs } from '../../sim/rebase.ts';
import type { Recording, TimedCommand } from '../../sim/recording.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';

export const recordingEnd = ({ end }: Recording): Micros => end?.at ?? 0;

export const endingAt = (recording: Recording, at: Micros): Recording => ({
  ...recording,
  end: { at, after: null },
});

export const without = (
  recording: Recording,
  isGone: (timed: TimedCommand, index: number) => boolean,
): Recording => ({
  ...recording,
  commands: recording.commands.filter((timed, index) => !isGone(timed, index)),
});

/** Returns the time of the command at `index`, or the recording's start or end time if `index` is out of range. */
export const timeOf = (recording: Recording, index: number): Micros =>
  index < 0
    ? (recording.cluster.begins ?? 0)
    : (recording.commands[index]?.at ?? recordingEnd(recording));

/** Moves each command, and the end, to the time that `move` returns, preserving their order. */
export function retimed(
  recording: Recording,
  move: (at: Micros, index: number) => Micros,
): Recording {
  let last = timeOf(recording, -1);
  const commands = recording.commands.map((timed, index): TimedCommand => {
    last = Math.max(last, move(timed.at, index));
    return last === timed.at
      ? timed
      : { at: last, after: null, command: withoutKeptInputs(timed.command) };
  });
  const end = Math.max(last, move(recordingEnd(recording), commands.length));
  return endingAt({ ...recording, commands }, end);
}

/** Moves the command at `from`, and everything after it, earlier by `by`. */
export const shiftedEarlier = (recording: Recording, from: number, by: Micros): Recording =>
  retimed(recording, (at, index) => (index < from ? at : at - by));

export const replaced = (recording: Recording, index: number, command: Command): Recording => ({
  ...recording,
  commands: recording.commands.map((timed, at) => (at === index ? { ...timed, command } : timed)),
});

export const changesRule = ({ type }: Command): boolean =>
  type === 'mutate' || type === 'write-rule';

/** Returns the recording with no protocol rule disabled or replaced. */
export function withAllRules(recording: Recording): Recording {
  const { broken: _broken, ...cluster } = recording.cluster;
  return without({ ...recording, cluster }, ({ command }) => changesRule(command));
}

/** The groups that a command belongs to. Related commands, such as a fault and its repair, often must be removed together. */
export function groupsOf(command: Command): string[] {
  const groups: string[] = [command.type];
  if ('request' in command) groups.push(`${command.type} ${command.request.type}`);
  if ('client' in command) groups.push(command.client);
  if ('node' in command && command.node !== null) groups.push(command.node);
  if ('message' in command) groups.push('messages');
  if (command.type === 'request' && 'key' in command.request)
    groups.push(`key:${command.request.key}`);
  return groups;
}

/** Returns simpler commands that may have the same effect. None simplifies back to the original, so shrinking terminates. */
export function simplerCommands(command: Command): Command[] {
  if (command.type === 'link') {
    const shares = ['lossPerMillion', 'duplicatePerMillion', 'reorderPerMillion'] as const;
    const roundedLatency = Math.round(command.latency / 100_000) * 100_000;
    return [
      ...shares.filter((share) => command[share] > 0).map((share) => ({ ...command, [share]: 0 })),
      ...shares
        .filter((share) => command[share] % 1_000_000 > 0)
        .map((share) => ({ ...command, [share]: 1_000_000 })),
      ...(roundedLatency === command.latency ? [] : [{ ...command, latency: roundedLatency }]),
    ];
  }
  if (command.type === 'partition') {
    const { groups, oneWay } = command;
    const alone = groups.flatMap((group) => (group.length === 1 ? group : []));
    const fewer = groups.flatMap((group) => (group.length > 1 ? group : []));
    return [
      ...alone.map((node): Command => ({ type: 'isolate', node })),
      ...(oneWay ? [{ ...command, oneWay: false }] : []),
      ...fewer.map((node) => withoutNode(command, node)),
    ];
  }
  if (command.type === 'load')
    return [{ type: 'request', client: command.client, request: ONE_WRITE }];
  if (command.type !== 'request') return [];
  const { request } = command;
  const withRequest = (other: typeof request): Command[] => [{ ...command, request: other }];
  if (request.type === 'cas')
    return withRequest({ type: 'put', key: request.key, value: request.value });
  if (request.type === 'get' && request.read) return withRequest({ type: 'get', key: request.key });
  if (request.type !== 'begin' && request.type !== 'move') return [];
  return (['pessimistic', 'asyncCommit', 'onePc'] as const).flatMap((mode) => {
    const { [mode]: isOn, ...rest } = request;
    return isOn ? withRequest(rest) : [];
  });
}

const ONE_WRITE = { type: 'put', key: 'a', value: '1' } as const;

/** Removes a node from a partition command. Other commands need no change, since the cluster rejects unknown nodes. */
function withoutNode(command: Command, node: NodeId): Command {
  if (command.type !== 'partition') return command;
  return { ...command, groups: command.groups.map((group) => group.filter((id) => id !== node)) };
}

function reassignedToClient(command: Command, from: NodeId, to: NodeId): Command {
  if ('client' in command && command.client === from) return { ...command, client: to };
  if ('node' in command && command.node === from) return { ...command, node: to };
  return withoutNode(command, from);
}

/** Returns variants of the recording with fewer stores, clients, settings or disabled rules. */
export function smallerClusters(recording: Recording): Recording[] {
  const { cluster, base } = recording;
  const { stores, clients, settings, broken = [] } = cluster;
  const variant = (changed: ClusterConfig, change = (command: Command) => command): Recording => ({
    ...recording,
    cluster: changed,
    commands: recording.commands.map((timed) => ({ ...timed, command: change(timed.command) })),
  });
  const found: Recording[] = [];
  // Keep all nodes if the recording starts from saved disks, because each disk belongs to one of them.
  if (base === undefined) {
    // Keep at least three stores. Fewer cannot tolerate any fault, so the run would fail for a different reason.
    for (let count = 3; count < stores; count++) {
      const gone = Array.from({ length: stores - count }, (_, i) => `s${count + i + 1}`);
      found.push(
        variant({ ...cluster, stores: count }, (command) => gone.reduce(withoutNode, command)),
      );
    }
    for (let successor = 1; successor < clients; successor++)
      found.push(
        variant({ ...cluster, clients: clients - 1 }, (command) =>
          reassignedToClient(command, `c${clients}`, `c${successor}`),
        ),
      );
  }
  const entries = Object.entries(settings);
  if (entries.length > 1) found.push(variant({ ...cluster, settings: {} }));
  for (const entry of entries) {
    const others = entries.filter((other) => other !== entry);
    found.push(variant({ ...cluster, settings: Object.fromEntries(others) }));
  }
  const { broken: _broken, ...withoutBroken } = cluster;
  for (const rule of broken) {
    const others = broken.filter((other) => other !== rule);
    found.push(variant(others.length === 0 ? withoutBroken : { ...withoutBroken, broken: others }));
  }
  const { accounts, ...withoutAccounts } = cluster;
  return accounts === undefined ? found : [...found, variant(withoutAccounts)];
}
