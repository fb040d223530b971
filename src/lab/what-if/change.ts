// One change to one command of a recording: which changes are possible, and how each is described.

import { must } from '../../base/assert.ts';
import {
  capital,
  clock,
  counted,
  duration,
  nodeName,
  plural,
} from '../../projections/state/format.ts';
import { brokenName } from '../../projections/words/mutation-words.ts';
import { requestWords } from '../../projections/words/request-words.ts';
import type { Command } from '../../sim/command.ts';
import type { Edit } from '../../sim/rebase.ts';
import type { Recording, TimedCommand } from '../../sim/recording.ts';
import { COMMIT_STEPS, type CommitStep } from '../../tikv/client/commit-step.ts';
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
      ? `There is no command ${number}, because this run has no commands.`
      : `There is no command ${number}. This run has ${plural(commands.length, 'command')}, counted from 1.`;
  if (change.type === 'step' && stepOf(timed.command) === null)
    return `Command ${number} (${printCommand(timed.command)}) does not kill a client at a step of its commit. Give a time, such as 5s.`;
  if (change.type === 'move' && change.at > (end?.at ?? 0))
    return `This run ends at ${clock(end?.at ?? 0)} s, so a command cannot move to ${clock(change.at)} s. Let more time pass first.`;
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

/** What you did, after `you` and after `you had`, and as a noun. */
interface Deed {
  readonly does: string;
  readonly done: string;
  readonly noun: string;
}

const PARTICIPLES = {
  kill: 'killed',
  restart: 'restarted',
  pause: 'paused',
  resume: 'resumed',
  destroy: 'destroyed',
} as const;

function deedOf(command: Command): Deed {
  const on = (verb: string, done: string, what: string, noun = verb): Deed => ({
    does: `${verb} ${what}`,
    done: `${done} ${what}`,
    noun: `the ${noun}`,
  });
  switch (command.type) {
    case 'kill':
    case 'restart':
    case 'pause':
    case 'resume':
      return on(command.type, PARTICIPLES[command.type], nodeName(command.node));
    case 'destroy':
      return on('destroy', PARTICIPLES.destroy, nodeName(command.node), 'loss');
    case 'isolate':
      return on('cut off', 'cut off', nodeName(command.node), 'cut');
    case 'request':
      return on('ask', 'asked', `${command.client} to ${requestWords(command.request)}`, 'request');
    case 'mutate':
      return command.on
        ? on('break', 'broken', `the rule ${brokenName(command.rule)}`, 'broken rule')
        : on('restore', 'restored', `the rule ${brokenName(command.rule)}`, 'restored rule');
    case 'power-cut':
      return on('reload', 'reloaded', 'the page');
    default:
      return command.type === 'kill-at' && command.step !== null
        ? on('plan to kill', 'killed', nodeName(command.node), 'kill')
        : on('run', 'run', `“${printCommand(command)}”`, 'command');
  }
}

export interface ChangeWords {
  /** `What if you had not killed S1?` */
  readonly question: string;
  /** The other history's name: `Without the kill`. */
  readonly name: string;
  /** `you kill S1` */
  readonly firstDifference: string;
  /** `the kill` */
  readonly noun: string;
}

export function changeWords(recording: Recording, change: Change): ChangeWords {
  const { at, command } = changedCommand(recording, change);
  const { does, done, noun } = deedOf(command);
  const common = { noun, firstDifference: `you ${does}` };
  if (change.type === 'remove') {
    const name = command.type === 'mutate' && command.on ? 'With the rule' : `Without ${noun}`;
    return { ...common, question: `What if you had not ${done}?`, name };
  }
  if (change.type === 'step') {
    const by =
      COMMIT_STEPS.indexOf(change.step) - COMMIT_STEPS.indexOf(stepOf(command) ?? change.step);
    const steps = `${counted(Math.abs(by))} ${Math.abs(by) === 1 ? 'step' : 'steps'} ${by < 0 ? 'earlier' : 'later'}`;
    const question = `What if you had ${done} ${by === 0 ? 'at the same step' : steps}?`;
    return { ...common, question, name: capital(`${noun} ${by === 0 ? 'as it was' : steps}`) };
  }
  const by = `${duration(Math.abs(change.at - at))} ${change.at < at ? 'earlier' : 'later'}`;
  const when = change.at === at ? 'at the same time' : by;
  return {
    ...common,
    question: `What if you had ${done} ${when}?`,
    name: capital(`${noun} ${when}`),
  };
}
