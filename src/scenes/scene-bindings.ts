// Sorts the variable bindings of a lesson step, so that each comes after any unset variable that it reads. The written
// order is otherwise kept, but cannot be relied on, because links from earlier releases sort bindings alphabetically.

import { readTokens } from '../base/expression-tokens.ts';
import type { SceneStep } from './scene-format.ts';

/** The names in `bind` that an expression reads. */
export function namesRead(expression: string, bind: Readonly<Record<string, unknown>>): string[] {
  const read = readTokens(expression);
  const tokens = read.ok ? read.tokens : [];
  const parameters = tokens.filter((_, i) => tokens[i + 1]?.text === '=>').map(({ text }) => text);
  return tokens
    .filter(({ type }, i) => type === 'word' && tokens[i - 1]?.text !== '.')
    .map(({ text }) => text)
    .filter((name) => Object.hasOwn(bind, name) && !parameters.includes(name));
}

/** Returns the steps with their bindings in execution order. `before` lists the names that already have a value. */
export function orderBindings(
  steps: readonly SceneStep[],
  before: Iterable<string> = [],
): SceneStep[] {
  const known = new Set(before);
  return steps.map((step) => {
    const ask = step.ask && {
      ...step.ask,
      options: step.ask.options.map(({ world, ...option }) => ({
        ...option,
        world: world && { ...world, script: orderBindings(world.script, known) },
      })),
    };
    const bind: Record<string, string> = {};
    const visited = new Set<string>();
    const place = (name: string): void => {
      if (visited.has(name)) return;
      visited.add(name);
      const expression = step.bind[name] ?? '';
      for (const other of namesRead(expression, step.bind)) if (!known.has(other)) place(other);
      bind[name] = expression;
      known.add(name);
    };
    for (const name of Object.keys(step.bind)) place(name);
    return { ...step, ask, bind };
  });
}
