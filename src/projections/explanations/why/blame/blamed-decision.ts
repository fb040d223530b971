// Finds the rule decision to show as evidence when a “Why?” summary blames a safety rule that was disabled, weakened or
// rewritten.

import type { JournalRecord } from '../../../../sim/record.ts';
import { TS_MAX } from '../../../../tikv/mvcc/timestamp.ts';
import { ALL_RULES, ruleById } from '../../../../tikv/node/all-rules.ts';
import type { Verdict } from '../../../../tikv/rules/rule.ts';
import { switchesOf } from '../../../../tikv/rules/switches.ts';
import type { Query } from '../../../topics/journal/search.ts';
import { valuesOf } from '../../../topics/rules/decision-values.ts';
import { decisionOf, ruleStatus, verdictsIn } from '../../../topics/rules/decisions.ts';
import { asSentence } from '../../../topics/wording/line.ts';
import type { WhySummary, RootCause } from '../answer/summary.ts';
import { answer, type AnswerRoot } from '../answer/cause.ts';
import { ruleOffWords } from '../../../topics/commands/settings.ts';

/**
 * Returns a decision that the blamed rule change affected, or just the rule if the journal has no such decision.
 * Returns null if the summary blames no rule.
 */
export function blamedDecision(
  query: Query,
  { reason: { root }, steps }: WhySummary,
): AnswerRoot | null {
  if (root.kind === 'written') return { ...answer(null, ''), decision: root.decision };
  const name = switchIn(root);
  if (name === null) return null;
  const ids = ALL_RULES.filter((rule) => switchesOf(rule).includes(name)).map(({ id }) => id);
  if (ids[0] === undefined) return null;
  const until = steps.at(-1)?.at ?? query.world.at;
  const clues = [
    ...steps.flatMap(({ n }) => query.records.numbered(n)?.event ?? []),
    ...(query.violations ?? [])
      .filter(({ record }) => steps.some(({ n }) => n === record))
      .map(({ facts }) => facts),
  ].flatMap(cluesIn);
  // Disabling the rule may have changed many decisions. Pick the most relevant to the summary's steps, then the newest.
  let best: { record: JournalRecord; verdict: Verdict; shared: number } | null = null;
  const first = Math.max('n' in root ? root.n : 0, query.records.completeFrom);
  for (let n = first; n < query.world.records; n++) {
    const record = query.records.numbered(n);
    if (record === null || record.at > until) break;
    for (const verdict of verdictsIn(record)) {
      if (!ids.includes(verdict.rule) || !wasChanged(verdict)) continue;
      const verdictClues = cluesIn({ ...verdict.facts, ...record.event });
      const shared = verdictClues.filter((clue) => clues.includes(clue)).length;
      if (shared >= (best?.shared ?? 0)) best = { record, verdict, shared };
    }
  }
  return {
    ...answer(null, asSentence(ruleOffWords())),
    decision: best
      ? decisionOf(query, best.record, best.verdict)
      : { ...ruleStatus(query, ids[0]), override: { type: 'switch', name } },
  };
}

function switchIn(root: RootCause): string | null {
  if (root.kind === 'rule') return root.rule;
  const command = root.kind === 'command' ? root.given.command : null;
  return command?.type === 'mutate' && command.on ? command.rule : null;
}

/** Lists the fields that say which Region, entry, key, transaction or client an event or a violation is about. */
const cluesIn = (fields: object): string[] =>
  Object.entries(fields)
    .filter(([name]) => ['region', 'index', 'key', 'startTs', 'readTs', 'client'].includes(name))
    .map(([name, value]) => `${name}=${value}`);

/**
 * Checks whether disabling a rule changed this verdict. Transaction verdicts are flagged even if it made no difference,
 * so they are compared with the result of the original rule.
 */
function wasChanged(verdict: Verdict): boolean {
  const { broken } = verdict.facts;
  if (typeof broken !== 'string') return broken === true;
  const values = valuesOf(verdict);
  if (values === null) return false;
  const facts = Object.entries(values).map(([name, value]) => [
    name,
    value === 'max' ? TS_MAX : value,
  ]);
  return ruleById(verdict.rule)?.holds?.(Object.fromEntries(facts) as never) === !verdict.holds;
}
