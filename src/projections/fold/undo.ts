// Maintains the undo stack. For each command that changed the cluster, it stores the ordinary commands that reverse it
// (commands/inverse.ts), or the reason why there are none. Time is not undone: a restarted store has its disk but not its
// memory. Issuing the inverse by hand also undoes the command.

import { equalPlain } from '../../base/plain.ts';
import type { Command } from '../../sim/command.ts';
import type { NodeId } from '../../tikv/ids.ts';
import type { PdCommand } from '../../tikv/pd/command.ts';
import { inverseOf } from '../topics/commands/inverse.ts';
import { own } from '../state/copy-on-write.ts';
import type { UndoStep } from '../state/timeline.ts';
import type { World } from '../state/world.ts';

/** The maximum number of undo steps. */
const STEPS_KEPT = 50;

/** Folds an issued command. `world` is the state before the command. */
export function foldUndo(world: World, command: Command): void {
  const n = world.records - 1;
  // Each change of a load replaces the one before, so only the newest can be undone.
  const first =
    'client' in command
      ? world.undo.findLastIndex(
          (each) => 'client' in each.command && each.command.client === command.client,
        )
      : 0;
  const answered = world.undo.findIndex(
    ({ back, done }, place) => place >= first && equalPlain(back[done], command),
  );
  const step = world.undo[answered];
  if (step !== undefined) {
    const done = step.done + 1;
    const steps = own(world, world, 'undo');
    if (done === step.back.length) steps.splice(answered, 1);
    else steps[answered] = { ...step, done };
    return;
  }
  const inverse = inverseOf(command, world);
  if (inverse === null) return;
  const why = 'type' in inverse ? inverse : null;
  const back = 'type' in inverse ? [] : inverse;
  if (why === null && back.length === 0) return;
  const steps = own(world, world, 'undo');
  steps.push({ n, at: world.at, command, back, done: 0, why });
  if (steps.length > STEPS_KEPT) steps.shift();
}

/** Once a client dies at its `kill-at` step, only a restart can undo that command. */
export function foldTrapMet(world: World, node: NodeId): void {
  const place = world.undo.findLastIndex(
    ({ command }) => command.type === 'kill-at' && command.node === node,
  );
  const step = world.undo[place];
  if (step === undefined) return;
  own(world, world, 'undo')[place] = { ...step, back: [{ type: 'restart', node }], done: 0 };
}

/** A command that PD refused changed nothing, so it must not block undoing the previous step. */
export function foldPdRefusal(world: World, refused: PdCommand): void {
  const place = world.undo.findLastIndex(
    ({ command }) => command.type === 'pd' && equalPlain(command.request, refused),
  );
  if (place >= 0) own(world, world, 'undo').splice(place, 1);
}

/** The step that Undo would reverse now, or null if there is none. */
export const newestUndo = (world: World): UndoStep | null => world.undo.at(-1) ?? null;
