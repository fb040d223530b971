// The answer to `rules`: the rules that nodes decide by, and which of them are broken on purpose.

import { RULE_NAMES } from '../../sim/broken-rules.ts';
import type { World } from '../state/world.ts';
import { brokenName, brokenWords } from './mutation-words.ts';
import { ruleWords } from './rule-words.ts';

/** All rules with their sentences, broken ones first; or one of them. `rule` is its id. */
export function rulesText(
  { broken, written }: Pick<World, 'broken' | 'written'>,
  rule: string | null,
): string {
  if (rule !== null)
    return [ruleLine(rule), ...brokenLines(broken.filter((id) => id === rule))].join('\n');
  const rules = RULE_NAMES.filter((id) => !id.startsWith('mut:'));
  const yours = Object.entries(written).map(
    ([name, text]) => `Your rule for ${name}: ${text}. To restore TiKV’s: rule ${name} off`,
  );
  return [...yours, ...brokenLines(broken), ...rules.map(ruleLine)].join('\n');
}

const ruleLine = (id: string): string =>
  id.startsWith('mut:') ? `${brokenName(id)}: ${brokenWords(id)}` : `${id}: ${ruleWords(id)}`;

const brokenLines = (broken: readonly string[]): string[] =>
  broken.map(
    (id) =>
      `Broken on purpose: ${brokenName(id)}. ${brokenWords(id)} To restore it: mutate ${brokenName(id)} off`,
  );
