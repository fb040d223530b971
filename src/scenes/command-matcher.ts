// Recognizes when a student issues one of a lesson step's commands. It works the same for a menu, a keyboard shortcut
// and the console, and for every way of writing the command.

import { printCommand } from '../lab/commands/print-command.ts';
import { readLine } from '../lab/console/console.ts';
import { consoleNamesIn } from '../lab/console/world-names.ts';
import type { World } from '../projections/state/world.ts';
import type { Command } from '../sim/command.ts';
import type { SceneStep } from './scene-format.ts';
import { isActionOf } from './step-actions.ts';
import type { SceneLab } from './step-parts.ts';

type Evaluator = Pick<SceneLab, 'evaluate'>;

export type CommandMatcher = (issued: Command | string) => Promise<boolean>;

/** Parses the step's commands up front, because `kill {leader('r1')}` may name a different store later. */
export async function commandMatcher(
  step: SceneStep,
  world: World,
  lab: Evaluator,
): Promise<CommandMatcher> {
  const canonical = async (issued: Command | string): Promise<string | null> => {
    const command = typeof issued === 'string' ? await commandOf(issued, world, lab) : issued;
    return command && printCommand(withSortedGroups(command));
  };
  const expected = await Promise.all(
    step.do.filter((line) => isActionOf(step, line)).map(canonical),
  );
  return async (issued) => {
    const line = await canonical(issued);
    return line !== null && expected.includes(line);
  };
}

function withSortedGroups(command: Command): Command {
  if (command.type !== 'partition') return command;
  const groups = command.groups.map((group) => group.toSorted());
  if (!command.oneWay) groups.sort((a, b) => (a.join() < b.join() ? -1 : 1));
  return { ...command, groups };
}

/** Parses a console line. The parser is synchronous, so it is run again after each embedded expression is evaluated. */
async function commandOf(line: string, world: World, lab: Evaluator): Promise<Command | null> {
  const values = new Map<string, { readonly text: string }>();
  for (;;) {
    const missing: string[] = [];
    const read = readLine(line, {
      ...consoleNamesIn(world),
      value(expression) {
        if (!values.has(expression)) missing.push(expression);
        return values.get(expression) ?? { problem: '' };
      },
    });
    const [expression] = missing;
    if (expression === undefined)
      return read.ok && read.action.type === 'command' ? read.action.command : null;
    const found = await lab.evaluate(expression);
    if (!found.ok || typeof found.value === 'object') return null;
    values.set(expression, { text: String(found.value) });
  }
}
