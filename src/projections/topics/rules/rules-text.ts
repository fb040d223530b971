// The answer to `rules`: the rules that nodes decide by, and which of them are broken on purpose.

import { paragraph, t } from '../../../language/translate.ts';
import { RULE_NAMES } from '../../../sim/broken-rules.ts';
import type { World } from '../../state/world.ts';
import { brokenName, brokenWords } from './mutation-words.ts';
import { ruleWords } from './rule-words.ts';

// Untranslated: this is a console line.
const ruleOff = (name: string): string => `rule ${name} off`;
// Untranslated: this is a console line.
const mutateOff = (id: string): string => `mutate ${brokenName(id)} off`;

/** All rules with their sentences, broken ones first; or one of them. `rule` is its id. */
export function rulesText(
  { broken, written }: Pick<World, 'broken' | 'written'>,
  rule: string | null,
): string {
  if (rule !== null)
    return [ruleLine(rule), ...brokenLines(broken.filter((id) => id === rule))].join('\n');
  const rules = RULE_NAMES.filter((id) => !id.startsWith('mut:'));
  const yours = Object.entries(written).map(([name, text]) =>
    t('Your rule for {name}: {text}. To restore TiKV’s: {line}', {
      name,
      text,
      line: ruleOff(name),
    }),
  );
  return [...yours, ...brokenLines(broken), ...rules.map(ruleLine)].join('\n');
}

const ruleLine = (id: string): string =>
  id.startsWith('mut:') ? `${brokenName(id)}: ${brokenWords(id)}` : `${id}: ${ruleWords(id)}`;

const brokenLines = (broken: readonly string[]): string[] =>
  broken.map((id) =>
    paragraph([
      t('Broken on purpose: {name}.', { name: brokenName(id) }),
      brokenWords(id),
      t('To restore it: {line}', { line: mutateOff(id) }),
    ]),
  );
