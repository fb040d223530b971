// Reads and validates a question's `decidedBy` field, which names the engine rule that determines the answer.

import { closestWord } from '../base/closest-word.ts';
import type { FieldPath, FieldProblem } from '../lab/syntax/field-path.ts';
import { paragraph, t } from '../language/translate.ts';
import { series } from '../projections/state/format.ts';
import { ruleIdOf } from '../sim/broken-rules.ts';
import { ALL_RULES } from '../tikv/node/all-rules.ts';
import { switchesOf } from '../tikv/rules/switches.ts';
import type { SceneQuestion, RuleLink } from './scene-format.ts';

/** Returns the ids of the rules that a question's `decidedBy` field may name. */
export const linkableRules = (): string[] =>
  ALL_RULES.map(({ id }) => id).filter((id) => !id.startsWith('mut:'));

/** Returns a question's `decidedBy` field with the string shorthand expanded, or null if the field is missing. */
export const ruleLinkOf = ({ decidedBy }: SceneQuestion): RuleLink | null =>
  typeof decidedBy === 'string' ? { rule: decidedBy } : (decidedBy ?? null);

/** Returns the ids of the rules that a name such as `M01` switches off. One mutation can affect several rules. */
export function rulesSwitchedBy(name: string): string[] {
  const id = ruleIdOf(name) ?? name;
  return ALL_RULES.filter((rule) => switchesOf(rule).includes(id)).map((rule) => rule.id);
}

/**
 * Validates a question's `decidedBy` field, and returns the problem or null. `steps` lists the ids of the steps that
 * the field may refer to: the question's own step and all earlier ones.
 */
export function ruleLinkProblem(
  ask: SceneQuestion,
  path: FieldPath,
  steps: readonly string[],
): FieldProblem | null {
  const link = ruleLinkOf(ask);
  if (link === null) return null;
  if (ask.rule === null)
    return {
      path,
      message: t('This needs a principle. Add `rule` to the question, with one sentence.'),
    };
  if (!linkableRules().includes(link.rule))
    return {
      path: typeof ask.decidedBy === 'string' ? path : [...path, 'rule'],
      message: unknownRuleWords(link.rule),
    };
  if (link.step === undefined || steps.includes(link.step)) return null;
  return {
    path: [...path, 'step'],
    message: t('Name this step or an earlier one: {steps}.', { steps: series(steps) }),
  };
}

function unknownRuleWords(name: string): string {
  const near = nearestRule(name);
  return paragraph([
    t('No rule has the id `{name}`.', { name: name.slice(0, 60) }),
    near === undefined
      ? t('Use one such as `raft/vote-log`. The lesson editor suggests all of them.')
      : t('Did you mean `{word}`?', { word: near }),
  ]);
}

const withoutLayer = (id: string): string => id.slice(id.indexOf('/') + 1);

/**
 * Suggests the rule that the author probably meant. Besides typos, it recognizes a mutation's number, and an id whose
 * part before the slash is wrong or missing.
 */
function nearestRule(name: string): string | undefined {
  const ids = linkableRules();
  const short = closestWord(withoutLayer(name), ids.map(withoutLayer));
  return (
    rulesSwitchedBy(name).find((id) => ids.includes(id)) ??
    closestWord(name, ids) ??
    ids.find((id) => withoutLayer(id) === short)
  );
}
