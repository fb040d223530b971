// Validates and applies a “What if” change to a recording, such as removing or moving an action (one user operation,
// which may span several recorded commands).

import { must } from '../../base/assert.ts';
import { t } from '../../language/translate.ts';
import { clock } from '../../projections/state/format.ts';
import type { Command } from '../../sim/command.ts';
import {
  rebase,
  type RecordingEdit,
  type RebaseResult,
  type RebaseOptions,
} from '../../sim/rebase.ts';
import { mainCommandsOf, type Recording, type TimedCommand } from '../../sim/recording.ts';
import type { CommitStep } from '../../tikv/client/commit-step.ts';
import type { Micros } from '../../tikv/ids.ts';
import type { WhatIfChange, CommandChange, RuleChange } from '../verbs/verb.ts';
import { actionAround, isSetup, userCommandIndexes } from '../../sim/mark.ts';
import { brokenName } from '../../projections/topics/rules/mutation-words.ts';
import { ruleIdOf } from '../../sim/broken-rules.ts';
import { linePrinterOf, type LinePrinter } from './recorded-lines.ts';

export interface RecordedAction extends TimedCommand {
  /** The recording index of the action's first command, not counting its setup or an enclosing `begin`. */
  readonly index: number;
  /** The action's main commands, without its setup or an enclosing `begin` and `commit`. */
  readonly mainCommands: readonly Command[];
}

export function actionAt({ commands }: Recording, index: number): RecordedAction | null {
  const actionCommands = userCommandIndexes(commands, index).map((i) => ({
    ...must(commands[i], 'a command'),
    index: i,
  }));
  const main = mainCommandsOf(actionCommands);
  return main[0] ? { ...main[0], mainCommands: main.map(({ command }) => command) } : null;
}

export const actionsIn = (recording: Recording): RecordedAction[] =>
  recording.commands.flatMap(({ mark }, i) =>
    i > 0 && mark?.continues ? [] : (actionAt(recording, i) ?? []),
  );

export const actionLine = ({ mainCommands }: RecordedAction, print: LinePrinter): string =>
  mainCommands.map(print).join('; ');

export const changedCommand = (
  recording: Recording,
  { index }: Pick<CommandChange, 'index'>,
): RecordedAction => must(actionAt(recording, index), `command ${index + 1}`);

/** Returns the indexes of the recorded commands that the change removes, moves or modifies. */
export const changedPart = ({ commands }: Recording, change: WhatIfChange): number[] =>
  change.type === 'rule-off' ? [] : userCommandIndexes(commands, change.index);

/**
 * Returns the forbidden time span around `at`, or null if the action at `index` can be moved there. An action may
 * neither interrupt another action's setup commands nor precede its own.
 */
export function forbiddenSpan(
  { commands }: Recording,
  index: number,
  at: Micros,
): { readonly from: Micros; readonly to: Micros } | null {
  const timeOf = (i: number): Micros => commands[i]?.at ?? 0;
  const ownAction = actionAround(commands, index);
  if (commands.slice(ownAction.from, ownAction.to).some(isSetup) && at < timeOf(ownAction.to - 1))
    return { from: 0, to: timeOf(ownAction.to - 1) };
  const next = commands.findIndex((timed) => timed.at > at);
  const { from, to } = actionAround(commands, next);
  return from < next && from !== ownAction.from ? { from: timeOf(from), to: timeOf(to - 1) } : null;
}

/** Returns the commit step at which a `kill-at` command kills its client, or null for any other command. */
export const killStepOf = (command: Command): CommitStep | null =>
  command.type === 'kill-at' ? command.step : null;

export const switchOffCommand = ({ rule }: RuleChange): Command => ({
  type: 'mutate',
  rule,
  on: true,
});

function ruleChangeProblem({ commands, end }: Recording, { rule, at }: RuleChange): string | null {
  const name = brokenName(rule);
  if (ruleIdOf(rule) !== rule) return t('{name} is not a rule that can be switched off.', { name });
  if (at > (end?.at ?? 0))
    return t('This run ends at {end} s. Choose an earlier time, or let more time pass first.', {
      end: clock(end?.at ?? 0),
    });
  const switches = commands.flatMap(({ at: time, command }) =>
    time <= at && command.type === 'mutate' && command.rule === rule ? command.on : [],
  );
  return switches.at(-1) === true
    ? t('{name} is already switched off at {time} s.', { name, time: clock(at) })
    : null;
}

/** Returns a message that explains why the change cannot be made, or null if it can. */
export function changeProblem(recording: Recording, change: WhatIfChange): string | null {
  if (change.type === 'rule-off') return ruleChangeProblem(recording, change);
  const { commands, end } = recording;
  const number = change.index + 1;
  const timed = commands[change.index];
  if (timed === undefined)
    return commands.length === 0
      ? t('There is no command {number}, because this run has no commands.', { number })
      : t(
          'There is no command {number}. This run has {count, plural, one {# command} other {# commands}}, counted from 1.',
          { number, count: commands.length },
        );
  if (isSetup(timed))
    return t('Loom gave command {number} to prepare an action, so it cannot be changed.', {
      number,
    });
  const forbidden = change.type === 'move' && forbiddenSpan(recording, change.index, change.at);
  if (forbidden)
    return t('Loom is preparing an action until {time} s. Choose that time or a later one.', {
      time: clock(Math.ceil(forbidden.to / 1000) * 1000),
    });
  if (change.type === 'step' && killStepOf(timed.command) === null)
    return t(
      'Command {number} ({line}) does not kill a client at a step of its commit. Give a time, such as 5s.',
      { number, line: linePrinterOf(recording)(timed.command) },
    );
  if (change.type === 'move' && change.at > (end?.at ?? 0))
    return t(
      'This run ends at {end} s, so a command cannot move to {time} s. Let more time pass first.',
      { end: clock(end?.at ?? 0), time: clock(change.at) },
    );
  return null;
}

/** Maps the index of a recorded command to the commands that replace it in the changed history. */
export type Replacements = ReadonlyMap<number, readonly TimedCommand[]>;

export const commandsWith = (
  { commands }: Recording,
  replaced: Replacements,
): (TimedCommand & { readonly index: number })[] =>
  commands.flatMap((recorded, index) =>
    (replaced.get(index) ?? [recorded]).map((timed) => ({ ...timed, index })),
  );

type IndexedCommands = ReturnType<typeof commandsWith>;

/** Removes an action's commands. If the action began a transaction, its `begin` is moved to that transaction's next step. */
function withoutAction(commands: IndexedCommands, removed: readonly number[]): IndexedCommands {
  const rest = commands.filter(({ index }) => !removed.includes(index));
  const first = commands.find(({ index }) => index === removed[0]);
  if (first?.mark?.step === undefined || !isBegin(first)) return rest;
  const { group } = first.mark.step;
  const successor = rest.find(
    ({ index, mark }) => index > first.index && mark?.step?.group === group,
  );
  if (successor?.mark?.step === undefined || isBegin(successor)) return rest;
  return rest.toSpliced(
    rest.indexOf(successor),
    1,
    { ...successor, command: first.command },
    { ...successor, mark: { continues: true, step: { ...successor.mark.step, follows: true } } },
  );
}

const isBegin = ({ command }: TimedCommand): boolean =>
  command.type === 'request' && command.request.type === 'begin';

/**
 * Replays the recording with the change applied. If an action is removed, the setup commands that prepared it still
 * run, because later actions rely on them. All reported command indexes refer to the original `recording`.
 */
export async function runChanged(
  recording: Recording,
  change: WhatIfChange,
  replaced: Replacements,
  { run = rebase, ...options }: RebaseOptions & { readonly run?: typeof rebase | undefined },
): Promise<RebaseResult> {
  const changedIndexes = changedPart(recording, change);
  const all = commandsWith(recording, replaced);
  const kept = change.type === 'remove' ? withoutAction(all, changedIndexes) : all;
  const commands = kept.map(({ index, ...timed }) =>
    change.type === 'step' && index === change.index && timed.command.type === 'kill-at'
      ? { ...timed, command: { ...timed.command, step: change.step } }
      : timed,
  );
  const index = kept.findIndex((each) => changedIndexes.includes(each.index));
  const moved = change.type === 'move' && index >= 0 ? { ...change, index } : null;
  const edit: RecordingEdit | null =
    change.type === 'rule-off'
      ? { type: 'add', command: switchOffCommand(change), at: forkOf(recording, change) }
      : moved;
  const originOf = (position: number | null): number | null => kept[position ?? -1]?.index ?? null;
  const rebased = await run({ ...recording, commands }, edit, {
    ...options,
    onGiving: (position) => options.onGiving?.(originOf(position)),
  });
  const dropped = rebased.dropped.map((each) => ({ ...each, index: originOf(each.index) }));
  return { ...rebased, dropped };
}

/** Returns the time at which the changed history diverges from the original. */
export function forkOf(recording: Recording, change: WhatIfChange): Micros {
  if (change.type === 'rule-off') {
    // An action's setup commands must not be interrupted. If the requested time falls among them, switch the rule off
    // just before them, or right after them if they start the run.
    const setup = forbiddenSpan(recording, recording.commands.length, change.at);
    if (setup === null) return change.at;
    return setup.from > 0 ? setup.from - 1 : setup.to;
  }
  const { at } = changedCommand(recording, change);
  return change.type === 'move' ? Math.min(at, change.at) : at;
}

/** Lists the recording's actions, one per line, each with the number that selects it in `what-if` and `--without`. */
export function numberedCommands(recording: Recording): string[] {
  const print = linePrinterOf(recording);
  return actionsIn(recording).map(
    (action) =>
      `${String(action.index + 1).padStart(4)}  ${clock(action.at).padStart(9)}  ${actionLine(action, print)}`,
  );
}
