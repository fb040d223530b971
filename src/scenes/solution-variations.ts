// Lists the near misses of a challenge's solution: its lines with one action left out, or with two neighboring actions
// exchanged. Waits are not actions, and stay where they are.

import { verbOf } from '../lab/commands/allowance.ts';
import type { Command } from '../sim/command.ts';
import { readAhead } from './read-ahead.ts';

/** An action's line, and its number among the solution's actions if another has the same line. */
export interface NamedAction {
  readonly line: string;
  readonly number: number | null;
}

export type Variation = { readonly lines: readonly string[] } & (
  | { readonly type: 'without'; readonly action: NamedAction }
  /** `early` are the actions that now come before `late`. */
  | {
      readonly type: 'exchanged';
      readonly early: readonly NamedAction[];
      readonly late: readonly NamedAction[];
    }
);

interface Action {
  readonly index: number;
  readonly line: string;
  /** Two actions commute if they are of one family and have different targets. */
  readonly family: string;
  readonly target: string;
}

const FAMILIES: Readonly<Record<string, string>> = {
  ...Object.fromEntries(
    ['kill', 'pause', 'destroy', 'isolate', 'partition', 'cut'].map((verb) => [verb, 'fault']),
  ),
  ...Object.fromEntries(['restart', 'resume', 'heal', 'mend'].map((verb) => [verb, 'repair'])),
};

function targetOf(command: Command, line: string): string {
  if (command.type === 'request') return 'key' in command.request ? command.request.key : '';
  // An expression reads as a placeholder before the run, so only the line itself tells two of them apart.
  return 'node' in command && !/[{]|\bleader\b/.test(line) ? (command.node ?? '') : line;
}

function actionsIn(lines: readonly string[]): Action[] {
  return lines.flatMap((line, index): Action | [] => {
    const named = line.toLowerCase().match(/\b(?:s|c|pd)\d+\b/g) ?? [];
    const read = readAhead(line, [...new Set(['s1', 'c1', 'pd1', ...named])]);
    const action = read.ok ? read.action : null;
    const of = (verb: string, target: string): Action => ({
      index,
      line,
      family: FAMILIES[verb] ?? verb,
      target,
    });
    if (action === null || action.type === 'undo') return of(line, line);
    if (action.type === 'command')
      return of(verbOf(action.command), targetOf(action.command, line));
    if (action.type !== 'try') return [];
    const { request } = action;
    return request.type === 'zone-fault' ? of(request.fault.type, request.zone) : of(line, line);
  });
}

/** Returns the lines that are actions, which identify an attempt whatever its waits. */
export const actionLines = (lines: readonly string[]): string[] =>
  actionsIn(lines).map(({ line }) => line);

/** Groups neighbors whose order obviously does not matter, such as two kills. They are exchanged only as a whole. */
function groupsOf(actions: readonly Action[]): Action[][] {
  const groups: Action[][] = [];
  for (const action of actions) {
    const group = groups.at(-1);
    const commutes = ({ family, target }: Action): boolean =>
      family === action.family && target !== action.target;
    if (group?.every(commutes)) group.push(action);
    else groups.push([action]);
  }
  return groups;
}

function nameOf(action: Action, all: readonly Action[]): NamedAction {
  const { line } = action;
  const isRepeated = all.some((other) => other !== action && other.line === line);
  return { line, number: isRepeated ? all.indexOf(action) + 1 : null };
}

function exchanged(
  lines: readonly string[],
  all: readonly Action[],
  late: readonly Action[],
  early: readonly Action[],
): Variation {
  const rangeOf = (group: readonly Action[]): [number, number] => [
    group[0]?.index ?? 0,
    (group.at(-1)?.index ?? 0) + 1,
  ];
  const [a, b] = rangeOf(late);
  const [c, d] = rangeOf(early);
  return {
    type: 'exchanged',
    early: early.map((action) => nameOf(action, all)),
    late: late.map((action) => nameOf(action, all)),
    lines: [
      lines.slice(0, a),
      lines.slice(c, d),
      lines.slice(b, c),
      lines.slice(a, b),
      lines.slice(d),
    ].flat(),
  };
}

export function variationsOf(lines: readonly string[]): Variation[] {
  const actions = actionsIn(lines);
  // Switching a rule off only prepares the other actions, so its place among them is not worth a note.
  const groups = groupsOf(actions.filter(({ family }) => family !== 'mutate'));
  return [
    ...groups.slice(1).map((group, i) => exchanged(lines, actions, groups[i] ?? [], group)),
    ...actions.map((action): Variation => ({
      type: 'without',
      action: nameOf(action, actions),
      lines: lines.toSpliced(action.index, 1),
    })),
  ];
}
