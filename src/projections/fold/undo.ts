// Maintains the undo stack. For each command that changed the cluster, it stores the commands that reverse it
// (commands/inverse.ts), or the reason that it cannot be reversed. Undo does not rewind time, so undoing a kill just
// restarts the store from its disk. Issuing the inverse command manually also counts as an undo.

import { equalPlain } from '../../base/plain.ts';
import type { Command } from '../../sim/command.ts';
import type { NodeId } from '../../tikv/ids.ts';
import type { PdCommand } from '../../tikv/pd/command.ts';
import { inverseOf } from '../topics/commands/inverse.ts';
import { tunedBy } from '../topics/tune/tuning.ts';
import { own } from '../state/copy-on-write.ts';
import type { UndoStep } from '../state/timeline.ts';
import type { World } from '../state/world.ts';

const MAX_UNDO_STEPS = 50;

/** Updates the undo stack for a new command. `world` is the state before the command. */
export function foldUndo(world: World, command: Command): void {
  const n = world.records - 1;
  const first = world.undo.findLastIndex((each) => replaces(command, each.command));
  const undoneIndex = world.undo.findIndex(
    ({ back, done }, index) => index >= first && equalPlain(back[done], command),
  );
  const step = world.undo[undoneIndex];
  if (step !== undefined) {
    const done = step.done + 1;
    const steps = own(world, world, 'undo');
    if (done === step.back.length) steps.splice(undoneIndex, 1);
    else steps[undoneIndex] = { ...step, done };
    return;
  }
  const inverse = inverseOf(command, world);
  if (inverse === null) return;
  const why = 'type' in inverse ? inverse : null;
  const back = 'type' in inverse ? [] : inverse;
  if (why === null && back.length === 0) return;
  const steps = own(world, world, 'undo');
  steps.push({ n, at: world.at, command, back, done: 0, why });
  if (steps.length > MAX_UNDO_STEPS) steps.shift();
}

/** Whether a command replaces an earlier one, as a client's workload or a tuned value does. It can undo only the newest. */
function replaces(command: Command, earlier: Command): boolean {
  if ('client' in command) return 'client' in earlier && earlier.client === command.client;
  const control = tunedBy(command)?.control;
  return control !== undefined && tunedBy(earlier)?.control === control;
}

/** Changes the inverse of a `kill-at` command to a restart, once the command has actually killed the client. */
export function foldTrapMet(world: World, node: NodeId): void {
  const index = world.undo.findLastIndex(
    ({ command }) => command.type === 'kill-at' && command.node === node,
  );
  const step = world.undo[index];
  if (step === undefined) return;
  own(world, world, 'undo')[index] = { ...step, back: [{ type: 'restart', node }], done: 0 };
}

/** Removes a command that PD rejected from the undo stack, so that it does not block undoing the previous step. */
export function foldPdRefusal(world: World, refused: PdCommand): void {
  const index = world.undo.findLastIndex(
    ({ command }) => command.type === 'pd' && equalPlain(command.request, refused),
  );
  if (index >= 0) own(world, world, 'undo').splice(index, 1);
}

/** The step that Undo would reverse now, or null if there is none. */
export const newestUndo = (world: World): UndoStep | null => world.undo.at(-1) ?? null;
