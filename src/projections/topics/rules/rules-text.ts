// Builds the output of the console command `rules`, which lists the engine's rules and says which ones are overridden.

import { paragraph, t } from '../../../language/translate.ts';
import type { World } from '../../state/world.ts';
import { brokenName, brokenWords } from './mutation-words.ts';
import { ruleWords } from './rule-words.ts';
import { ALL_RULES } from '../../../tikv/node/all-rules.ts';
import { switchesOf } from '../../../tikv/rules/switches.ts';
import { overrideAt } from './decision-overrides.ts';
import { originLines } from './source-words.ts';
import type { Query } from '../journal/search.ts';

// Untranslated: this is a console line.
const ruleOff = (name: string): string => `rule ${name} off`;
// Untranslated: this is a console line.
const mutateOff = (id: string): string => `mutate ${brokenName(id)} off`;

/**
 * Lists the overridden rules, then every rule with its description. `ids` limits the list to certain rules or
 * mutations, and a single id is described in full.
 */
export function rulesText(
  { broken, written }: World,
  ids: readonly string[] | null,
  query: Query,
): string {
  if (ids !== null)
    return ids.map((id) => (ids.length === 1 ? oneRuleText(query, id) : ruleLine(id))).join('\n');
  const rules = ALL_RULES.map((rule) => rule.id).filter((each) => !each.startsWith('mut:'));
  const rewritten = Object.entries(written).map(([name, text]) =>
    t('Your rule for {name}: {text}. To restore TiKV’s: {line}', {
      name,
      text,
      line: ruleOff(name),
    }),
  );
  return [...rewritten, ...brokenLines(broken), ...rules.map(ruleLine)].join('\n');
}

/** Describes one rule or mutation. For a mutation, it also lists the rules that the mutation changes. */
function oneRuleText(query: Query, id: string): string {
  const { broken, records } = query.world;
  const rules = ALL_RULES.filter((rule) => rule.id === id || switchesOf(rule).includes(id));
  const origins = rules.flatMap((rule) => {
    const override = overrideAt(query, rule, records);
    // Leave out a switch override here, because `brokenLines` describes it at the end of the output.
    const lines = originLines({
      rule: rule.id,
      override: override?.type === 'switch' ? null : override,
    });
    return rule.id === id ? lines : [ruleLine(rule.id), ...lines];
  });
  const switches = broken.filter((name) => rules.some((rule) => switchesOf(rule).includes(name)));
  return [ruleLine(id), ...origins, ...brokenLines(switches)].join('\n');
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
