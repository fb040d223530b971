// Lists the engine rules that can be switched off, and resolves the names that users type: `M03`, `mut:M03`,
// `raft/vote-log`.

import { ALL_RULES } from '../tikv/node/all-rules.ts';
import { switchesOf } from '../tikv/rules/switches.ts';

const KNOWN: ReadonlySet<string> = new Set(ALL_RULES.flatMap(switchesOf));

const startingWith = (prefix: string): string[] =>
  [...KNOWN].filter((name) => name.startsWith(prefix)).toSorted();

/**
 * The ids of the mutations, which are deliberate changes to the engine's rules. The real bugs (M) come first, then the
 * decoys (D), which look dangerous but are safe.
 */
const MUTATIONS = [...startingWith('mut:M'), ...startingWith('mut:D')];

/** Every name that can be switched off, with the mutations first. */
export const RULE_NAMES: readonly string[] = [...new Set([...MUTATIONS, ...KNOWN])];

/** Lists the valid mutation names as ranges, such as `M01 to M16`, for use in error messages. */
export function mutationRanges(): string {
  const runs: string[][] = [];
  for (const name of MUTATIONS.map((id) => id.slice('mut:'.length))) {
    const run = runs.at(-1) ?? [];
    if (Number(name.slice(1)) === Number(run.at(-1)?.slice(1)) + 1) run.push(name);
    else runs.push([name]);
  }
  return runs.map((run) => `${run[0]} to ${run.at(-1)}`).join(', ');
}

/** Returns the engine's id for a name that the user typed, or null if no such rule can be switched off. */
export function ruleIdOf(name: string): string | null {
  if (KNOWN.has(name)) return name;
  const mutation = `mut:${name.replace(/^mut:/i, '').toUpperCase()}`;
  return KNOWN.has(mutation) ? mutation : null;
}
