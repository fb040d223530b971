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
  /** The commands that the visitor asked for. */
  readonly own: readonly TimedCommand[];
  /** The time of the first command in `own`. */
  readonly at: Micros;
}

/** The opening, reloads, upgrades and the calls of outside programs belong to no action. */
export const actionsOf = (commands: readonly TimedCommand[]): RunAction[] =>
  partsOf(commands).filter(({ own }) => own.length > 0);

/** The actions, and between them the groups of commands that Loom gave by itself, whose `own` is empty. */
export function partsOf(commands: readonly TimedCommand[]): RunAction[] {
  return commands.flatMap((first, from) => {
    if (from > 0 && first.mark?.continues) return [];
    const { to } = actionAround(commands, from);
    const group = commands.slice(from, to);
    const own = group.filter((each) => !isUnseen(each) && isVisitorsCommand(each.command));
    return { from, to, setup: group.filter(isUnseen), own, at: (own[0] ?? first).at };
  });
}
