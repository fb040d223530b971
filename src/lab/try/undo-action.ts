// Executes the `undo` command, which issues the commands that reverse the latest fault. It does not rewind time.

import { equalPlain } from '../../base/plain.ts';
import { t } from '../../language/translate.ts';
import { newestUndo } from '../../projections/fold/undo.ts';
import { series } from '../../projections/state/format.ts';
import type { UndoStep } from '../../projections/state/timeline.ts';
import { irreversibleWords } from '../../projections/topics/commands/irreversible.ts';
import { userCommandIndexes } from '../../sim/mark.ts';
import type { TimedCommand } from '../../sim/recording.ts';
import type { Allowance } from '../commands/allowance.ts';
import { printCommand } from '../commands/print-command.ts';
import type { LabCore } from '../core/lab-core.ts';
import { nothingToUndo } from '../histories/history.ts';
import type { RunAnswer } from '../verbs/answers.ts';
import { lineRefused } from '../verbs/refusals.ts';
import { refuseIfForbidden } from './run-try.ts';

/** The first edition in which `undo` reverses a whole action. Scripts for older ones must record exactly as before. */
const UNDOES_ACTIONS_FROM = 7;

export async function runUndo(lab: LabCore, allowance?: Allowance): Promise<RunAnswer> {
  const newest = newestUndo(lab.world);
  if (newest === null) return lineRefused(nothingToUndo(), lab.now());
  const steps = lab.edition < UNDOES_ACTIONS_FROM ? [newest] : stepsOfAction(lab, newest);
  const line = series(steps.map(({ command }) => printCommand(command)));
  if (newest.why !== null)
    return lab.refuse(
      'cannot-undo',
      irreversibleWords(newest.why, printCommand(newest.command), lab.world),
    );
  // The first `done` reverse commands of a step have already run.
  const remaining = steps.toReversed().flatMap(({ back, done }) => back.slice(done));
  const refused = refuseIfForbidden(lab, allowance ?? lab.allowance, remaining);
  if (refused !== null) return refused;
  for (const [i, command] of remaining.entries()) {
    const isJoined = i > 0 && steps.length > 1;
    const issued = await lab.give(command, isJoined ? { mark: { continues: true } } : {});
    if (!issued.ok) return issued;
  }
  const undone = t('Undone: {line}', { line });
  const text = `${undone}\n${remaining.map(printCommand).join('\n')}`;
  return { ok: true, kind: 'text', text, at: lab.now() };
}

/** Returns the steps in which one action did the same to several nodes, as `kill zone=west` does. The newest is last. */
function stepsOfAction({ world, conductor: { commands } }: LabCore, newest: UndoStep): UndoStep[] {
  const isOf = (step: UndoStep, timed?: TimedCommand): boolean =>
    timed?.at === step.at && equalPlain(timed.command, step.command);
  const index = commands.findLastIndex((timed) => isOf(newest, timed));
  const own = index < 0 ? [] : userCommandIndexes(commands, index).map((i) => commands[i]);
  const isInAction = (step: UndoStep): boolean =>
    step === newest ||
    (step.command.type === newest.command.type && own.some((timed) => isOf(step, timed)));
  return world.undo.slice(world.undo.findLastIndex((step) => !isInAction(step)) + 1);
}
