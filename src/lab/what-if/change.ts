// One change to one command of a recording: which changes are possible, and what each does to the recording.

import { must } from '../../base/assert.ts';
import { t } from '../../language/translate.ts';
import { clock } from '../../projections/state/format.ts';
import type { Command } from '../../sim/command.ts';
import type { Edit } from '../../sim/rebase.ts';
import type { Recording, TimedCommand } from '../../sim/recording.ts';
import type { CommitStep } from '../../tikv/client/commit-step.ts';
import type { Micros } from '../../tikv/ids.ts';
import { printCommand } from '../commands/print-command.ts';
import type { Change } from '../verbs/verb.ts';

export const changedCommand = ({ commands }: Recording, { index }: Change): TimedCommand =>
  must(commands[index], `command ${index + 1}`);

/** The step at which a command kills a client; null for any other command. */
export const stepOf = (command: Command): CommitStep | null =>
  command.type === 'kill-at' ? command.step : null;

/** Why the change cannot be made; null if it can. */
export function changeProblem({ commands, end }: Recording, change: Change): string | null {
  const number = change.index + 1;
  const timed = commands[change.index];
  if (timed === undefined)
    return commands.length === 0
      ? t('There is no command {number}, because this run has no commands.', { number })
      : t(
          'There is no command {number}. This run has {count, plural, one {# command} other {# commands}}, counted from 1.',
          { number, count: commands.length },
        );
  if (change.type === 'step' && stepOf(timed.command) === null)
    return t(
      'Command {number} ({line}) does not kill a client at a step of its commit. Give a time, such as 5s.',
      { number, line: printCommand(timed.command) },
    );
  if (change.type === 'move' && change.at > (end?.at ?? 0))
    return t(
      'This run ends at {end} s, so a command cannot move to {time} s. Let more time pass first.',
      { end: clock(end?.at ?? 0), time: clock(change.at) },
    );
  return null;
}

/** The arguments for `rebase` that make the change. */
export function edited(recording: Recording, change: Change): [Recording, Edit | null] {
  if (change.type !== 'step') return [recording, change];
  const commands = recording.commands.map((timed, index) =>
    index === change.index && timed.command.type === 'kill-at'
      ? { ...timed, command: { ...timed.command, step: change.step } }
      : timed,
  );
  return [{ ...recording, commands }, null];
}

/** The instant before which both histories are the same. */
export function forkOf(recording: Recording, change: Change): Micros {
  const { at } = changedCommand(recording, change);
  return change.type === 'move' ? Math.min(at, change.at) : at;
}

/** One line for each command, with the number that `what-if` and `--without` take. */
export const numberedCommands = ({ commands }: Recording): string[] =>
  commands.map(
    ({ at, command }, index) =>
      `${String(index + 1).padStart(4)}  ${clock(at).padStart(9)}  ${printCommand(command)}`,
  );
