// Redacts console output during a true story (a case study of a real incident), in which the student must work out which
// rule is broken. The console knows nothing about stories and would name the rule.

import { readLine } from '../../lab/console/console.ts';
import { verbIn } from '../../lab/console/line-verb.ts';
import type { RunAnswer } from '../../lab/verbs/answers.ts';
import { brokenName } from '../../projections/topics/rules/mutation-words.ts';
import type { World } from '../../projections/state/world.ts';
import { recordsOf } from '../../projections/topics/journal/search.ts';
import { secretRuleWords } from '../../projections/topics/wording/perspective.ts';
import { RULE_NAMES } from '../../sim/broken-rules.ts';
import { citationLines } from '../../projections/topics/rules/source-words.ts';
import { ALL_RULES } from '../../tikv/node/all-rules.ts';
import { switchesOf } from '../../tikv/rules/switches.ts';

/** Matches every rule name. Hiding only the broken rule would give it away as the one missing from a list. */
const NAMES = new RegExp(`(?<![\\w/-])(?:${RULE_NAMES.map(brokenName).join('|')})(?![\\w/-])`, 'g');

const withoutNames = (text: string): string => text.replace(NAMES, '???');

/** Removes the lines that cite a rule's source or how to switch it off, since they would also give the rule away. */
function withoutCitations(text: string): string {
  const citations = ALL_RULES.flatMap((rule) =>
    [rule.id, ...switchesOf(rule)].flatMap((name) =>
      citationLines({ rule: rule.id, override: { type: 'switch', name } }),
    ),
  );
  const hidden = new Set(citations.map((line) => line.trim()));
  return text
    .split('\n')
    .filter((line) => !hidden.has(line.trim()))
    .join('\n');
}

export async function hideSecretRule(
  line: string,
  answer: RunAnswer,
  world: World,
): Promise<RunAnswer> {
  // Leave parse errors unredacted, because they contain only generic examples.
  if (!answer.ok)
    return answer.kind === 'bad-line' ? answer : { ...answer, reason: withoutNames(answer.reason) };
  if (answer.kind !== 'text' || answer.look?.type === 'help') return answer;
  return {
    ...answer,
    text: (await rulesAnswer(line, world)) ?? withoutNames(withoutCitations(answer.text)),
  };
}

/** Answers `rules` as if no rule were broken. Returns null for any other line. */
async function rulesAnswer(line: string, world: World): Promise<string | null> {
  if (verbIn(line)?.verb.word !== 'rules') return null;
  const read = readLine(line, { nodes: Object.keys(world.nodes), regions: [] });
  if (!read.ok || read.action.type !== 'look') return null;
  const text = await read.action.tell({ world: { ...world, broken: [] }, records: recordsOf([]) });
  return world.broken.length === 0 ? text : [secretRuleWords(), text].join('\n');
}
