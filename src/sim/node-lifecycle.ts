// Starts and stops nodes. A kill is a power loss, which destroys memory and unsynced writes. A crashed host and a
// closed tab have the same effect; they differ only in how Loom learns what reached the disk.
// (determinism.md#power-loss, #power-cuts, #crashed-workers)

import { must } from '../base/assert.ts';
import type { NodeId } from '../tikv/ids.ts';
import type { SimEvent } from './event.ts';
import { HostDied, type Hosts } from './host.ts';
import { isBefore, type InputKey } from './input-key.ts';
import { isFor, mergeResult, takeDown } from './record-step.ts';
import type { RecordId } from './record-id.ts';
import { newWorldNode, type Simulation, type WorldNode, type AnyCommand } from './simulation.ts';
import { withLabels } from './geography.ts';
import type { InFlightMessage } from './network.ts';

/**
 * The nodes whose hosts died before processing a command. This appears only in recordings. If the command went to several
 * nodes, each death follows as a separate command. A node whose host died while booting counts as never started.
 */
export type MissedNodes = readonly NodeId[];

/** A command that goes to several nodes, or that starts nodes. */
export interface MissableCommand extends AnyCommand {
  readonly missed?: MissedNodes;
}

/** A command that the simulation records by itself when a node's worker dies unexpectedly or cannot write to its disk. */
export interface NodeCrash {
  readonly type: 'crash';
  readonly node: NodeId;
  readonly kept: InputKey | null;
}

type KillReason = Extract<SimEvent, { type: 'node/killed' }>['why'];

/** Starts a new incarnation of the node from its disk. */
export async function bootNode(sim: Simulation, node: WorldNode, cause: RecordId): Promise<void> {
  const { labels, distances } = sim.network.geography;
  // Refresh the labels first. A store reports them to PD at boot, so stale ones would move it back to its old zone.
  if (distances.length > 0) node.labels = labels[node.id] ?? [];
  node.incarnation += 1;
  node.host = await sim.hosts.start(sim.bootOf(node));
  node.status = 'up';
  const booted = sim.nextWorldRecord();
  const result = await node.host.run({ type: 'boot', cause: booted });
  const { incarnation } = node;
  sim.emit({ type: 'node/booted', node: node.id, incarnation, digest: result.digest ?? '' }, cause);
  mergeResult(sim, node, result);
}

/**
 * Boots a node for the latest command. If its host dies before the first step, the node counts as never started, and the
 * recording lists it as `missed` so that a replay does not start it either. Returns the `HostDied` error, or null.
 */
async function bootUnlessMissed(
  sim: Simulation,
  node: WorldNode,
  cause: RecordId,
): Promise<HostDied | null> {
  const index = sim.commands.length - 1;
  const timed = must(sim.commands[index], 'a command that is carried out is recorded');
  const command: MissableCommand = timed.command;
  const missed = command.missed ?? [];
  let death: HostDied | null = null;
  if (missed.includes(node.id)) node.incarnation += 1;
  else
    try {
      await bootNode(sim, node, cause);
      return null;
    } catch (error) {
      if (!(error instanceof HostDied)) throw error;
      death = error;
      await node.host?.stop();
      const updated = { ...timed, command: { ...command, missed: [...missed, node.id] } };
      sim.commands[index] = updated;
      await sim.options.beforeCommand?.(updated, index);
    }
  takeDown(node, 'down');
  sim.emit({ type: 'node/killed', node: node.id, why: 'crash' }, cause);
  return death;
}

/** Restarts a node that was down. Throws `HostDied`, after journaling and recording it, if the host dies immediately. */
export async function restartNode(
  sim: Simulation,
  node: WorldNode,
  cause: RecordId,
): Promise<void> {
  const death = await bootUnlessMissed(sim, node, cause);
  if (death !== null) throw death;
}

/** Adds a new node to the cluster and boots it. From then on it is treated like the original nodes. */
export async function joinNode(
  sim: Simulation,
  { node: id, labels }: { readonly node: NodeId; readonly labels: WorldNode['labels'] },
  cause: RecordId,
): Promise<void> {
  const node = newWorldNode(id, labels);
  sim.addNode(node);
  sim.network.geography = withLabels(sim.network.geography, id, labels);
  sim.emit({ type: 'node/joined', node: id, labels }, cause);
  await restartNode(sim, node, cause);
}

/** Powers the node off and wipes its disk. */
export async function destroyNode(
  sim: Simulation,
  node: WorldNode,
  cause: RecordId,
): Promise<void> {
  await node.host?.stop();
  await sim.hosts.wipe(node.id, node.generation);
  node.generation += 1;
  takeDown(node, 'destroyed');
  sim.emit({ type: 'node/destroyed', node: node.id }, cause);
}

export async function killNode(
  sim: Simulation,
  node: WorldNode,
  death: { why: KillReason; cause: RecordId },
): Promise<void> {
  await node.host?.stop();
  takeDown(node, 'down');
  sim.emit({ type: 'node/killed', node: node.id, why: death.why }, death.cause);
}

/** Handles a host that died during a window by recording a power loss just before `from`, the window's first input. */
export async function crash(sim: Simulation, from: InputKey, death: HostDied): Promise<void> {
  sim.now = Math.max(sim.now, from[0]);
  await crashNode(sim, { type: 'crash', node: death.node, kept: death.kept });
}

/** Records the crash and carries it out. With `index`, it replaces a command that the dead host never received. */
export async function crashNode(
  sim: Simulation,
  command: NodeCrash,
  index = sim.commands.length,
): Promise<void> {
  const timed = { at: sim.now, after: sim.lastKey, command };
  sim.commands[index] = timed;
  await sim.options.beforeCommand?.(timed, index);
  const cause = sim.emit({ type: 'command/given', command, op: null }, null);
  await killNode(sim, sim.node(command.node), { why: 'crash', cause });
}

/**
 * Replays a node's inputs up to `until`, to reproduce the disk writes that survived its crash. Its messages and records
 * are discarded. (determinism.md#power-cuts)
 */
export async function runKept(sim: Simulation, node: WorldNode, until: InputKey): Promise<void> {
  if (node.host === null) return;
  const isDue = (flight: InFlightMessage): boolean =>
    flight.reason === null && isFor(node, flight) && isBefore(flight.key, until);
  const arrivals = node.status === 'up' ? sim.network.inFlight().filter(isDue) : [];
  const from = sim.nextKey() ?? until;
  await node.host.run({ type: 'window', from, until, arrivals });
}

/**
 * Cuts the power to all nodes and links at once, then restarts the nodes that were running. `swap` provides the new
 * hosts, and is called once the old disks have their final contents.
 */
export async function cutPower(
  sim: Simulation,
  kept: readonly (readonly [NodeId, InputKey])[],
  options: { cause: RecordId; swap?: (() => Promise<Hosts>) | undefined },
): Promise<void> {
  const { cause, swap } = options;
  for (const [id, until] of kept) await runKept(sim, sim.node(id), until);
  const running = [...sim.nodes.values()].filter((node) => node.host !== null);
  const held = sim.network.held.map((each) => each.flight);
  sim.network.held = [];
  sim.network.holds = [];
  for (const { word, sent, to } of [...sim.network.take(() => true), ...held])
    if (!word) sim.emit({ type: 'network/lost', sent, to, reason: 'power-cut' }, sent);
  for (const node of running) await killNode(sim, node, { why: 'power-cut', cause });
  if (swap !== undefined) sim.hosts = await swap();
  for (const node of running) await bootUnlessMissed(sim, node, cause);
}
