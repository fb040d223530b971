// Groups a run's commands into user actions (one per click or console line). Lessons, demos and replays are generated
// from these groups, and the activity history in the UI groups commands the same way.

import type { Micros } from '../tikv/ids.ts';
import { isUserIssuable } from './command.ts';
import { actionAround, isUnseen } from './mark.ts';
import type { TimedCommand } from './recording.ts';

/** One click or console line, regardless of how many commands it issued. */
export interface RunAction {
  /** The action's range of command indexes in the recording. `to` is exclusive. */
  readonly from: number;
  readonly to: number;
  /** The setup commands that Loom ran automatically before the action. They may take time, and so start before `at`. */
  readonly setup: readonly TimedCommand[];
  /** The commands that the user requested. */
  readonly own: readonly TimedCommand[];
  /** The time of the first command in `own`. */
  readonly at: Micros;
}

/** Returns the user's actions, leaving out the initial setup, page reloads, upgrades and calls from external programs. */
export const actionsOf = (commands: readonly TimedCommand[]): RunAction[] =>
  commandGroupsOf(commands).filter(({ own }) => own.length > 0);

/** Returns the user's actions, interleaved with the groups of commands that Loom issued itself (where `own` is empty). */
export function commandGroupsOf(commands: readonly TimedCommand[]): RunAction[] {
  return commands.flatMap((first, from) => {
    if (from > 0 && first.mark?.continues) return [];
    const { to } = actionAround(commands, from);
    const group = commands.slice(from, to);
    const own = group.filter((each) => !isUnseen(each) && isUserIssuable(each.command));
    return { from, to, setup: group.filter(isUnseen), own, at: (own[0] ?? first).at };
  });
}
