// Converts an action that the user took in a recorded run back into console lines, for generating a demo or a lesson.

import type { Bytes } from '../../base/bytes.ts';
import { equalPlain } from '../../base/plain.ts';
import { readLine } from '../../lab/console/console.ts';
import type { ClusterLab } from '../../lab/lab.ts';
import { STAGED_ACTIONS, type TryRequest } from '../../projections/explanations/actions/offer.ts';
import { offerOf } from '../../projections/explanations/actions/offers.ts';
import { toRawRequest } from '../../projections/explanations/actions/request-offer.ts';
import type { World } from '../../projections/state/world.ts';
import type { Command } from '../../sim/command.ts';
import { isSetup } from '../../sim/mark.ts';
import { mainCommandsOf, type TimedCommand } from '../../sim/recording.ts';
import { storeNode, type NodeId } from '../../tikv/ids.ts';
import type { StoreLabel } from '../../tikv/pd/message.ts';
import { printCommandIn } from '../../lab/commands/print-command.ts';
import { stepRequestOf } from './step-request.ts';

/** Returns the console line that issues exactly this command, or null if there is none. */
export function typedLine(command: Command, lab: ClusterLab): string | null {
  const line = printCommandIn(lab.world, command);
  const read = readLine(line, lab.names());
  if (!read.ok || read.action.type !== 'command') return null;
  return equalPlain(read.action.command, command) ? line : null;
}

/** Returns the one-click actions (`try` console commands) that would issue these commands and their hidden setup. */
export function tryRequestsBehind(world: World, action: readonly TimedCommand[]): TryRequest[] {
  const step = stepRequestOf(world, action);
  if (step !== null) return [step];
  const fits = (tryRequest: TryRequest): boolean => {
    const offer = offerOf(world, tryRequest);
    if (!offer.ok) return false;
    const from = Math.max(0, action.length - offer.commands.length);
    const issued = action.slice(from).map(({ command }) => command);
    const setup = action.slice(0, from);
    // The setup must match too: `try split` may create keys before splitting at bob, but `try split bob` creates none.
    const prepared = [...(offer.setup?.convert ?? []), ...(offer.setup?.create ?? [])];
    return (
      setup.every(isSetup) &&
      setup.flatMap(keysPutBy).every((key) => prepared.includes(key)) &&
      equalPlain(issued, offer.commands)
    );
  };
  const explicit = mainCommandsOf(action).flatMap(({ command }) => tryRequestsFor(command));
  return [...explicit, ...BUTTONS].filter(fits);
}

function keysPutBy({ command }: TimedCommand): Bytes[] {
  if (command.type !== 'request') return [];
  const { request } = command;
  return request.type === 'put' || request.type === 'txn-put' ? [request.key] : [];
}

const BUTTONS: readonly TryRequest[] = [
  ...STAGED_ACTIONS.map((type) => ({ type })),
  { type: 'write' },
  { type: 'write', restartsStores: true },
  { type: 'split' },
  { type: 'move' },
  { type: 'conflict' },
  { type: 'load' },
  { type: 'prepare' },
];

/** Returns the `try` console commands that take this command's arguments explicitly. */
function tryRequestsFor(command: Command): TryRequest[] {
  if (command.type === 'pd' && command.request.type === 'split-region')
    return command.request.keys.map((key) => ({ type: 'split', key }));
  const moved = (node: NodeId, [first]: readonly StoreLabel[]): TryRequest[] =>
    first === undefined ? [] : [{ type: 'zone', node, zone: first.value }];
  if (command.type === 'tune') return [command];
  if (command.type === 'label') return moved(command.node, command.labels);
  if (command.type === 'pd' && command.request.type === 'label-store')
    return moved(storeNode(command.request.store), command.request.labels);
  if (command.type !== 'request') return [];
  const { client, request } = command;
  if (request.type === 'move') return [{ type: 'move', client, payment: request }];
  return [{ type: 'request', client, request: toRawRequest(request) }];
}
