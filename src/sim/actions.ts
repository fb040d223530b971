// Lists what a visitor did in a run. A lesson, a demo and a replay are all made from this list, and the workbench's story
// groups commands by the same marks.

import type { Micros } from '../tikv/ids.ts';
import { isVisitorsCommand } from './command.ts';
import { actionAround, isUnseen } from './mark.ts';
import type { TimedCommand } from './recording.ts';

/** One click or console line, however many commands it took. */
export interface RunAction {
  /** The action's commands run from this index of the recording to just before `to`. */
  readonly from: number;
  readonly to: number;
  /** The commands with which Loom prepared the action. They may take time, and so begin before `at`. */
  readonly setup: readonly TimedCommand[];
  /** The commands that the visitor asked for. There is at least one. */
  readonly own: readonly TimedCommand[];
  /** The time of the first command in `own`. */
  readonly at: Micros;
}

/** The opening, reloads, upgrades and the calls of outside programs belong to no action. */
export function actionsOf(commands: readonly TimedCommand[]): RunAction[] {
  const actions: RunAction[] = [];
  for (let from = 0; from < commands.length;) {
    const { to } = actionAround(commands, from);
    const group = commands.slice(from, to);
    const own = group.filter((each) => !isUnseen(each) && isVisitorsCommand(each.command));
    if (own[0] !== undefined)
      actions.push({ from, to, setup: group.filter(isUnseen), own, at: own[0].at });
    from = to;
  }
  return actions;
}
