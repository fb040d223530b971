// The "What if" feature replays a run with one rule switched off. This file chooses when to switch the rule off, so
// that the replay shows the effect of a given decision.

import { must } from '../../../base/assert.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { ruleById } from '../../../tikv/node/all-rules.ts';
import type { AnyRule } from '../../../tikv/rules/rule.ts';
import { switchesOf } from '../../../tikv/rules/switches.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { deathsIn, during, lastCommand, type Query } from '../journal/search.ts';
import type { Decision } from './decision.ts';
import { isRecordedLate } from './decisions.ts';

/**
 * Returns when to switch off the rule behind a decision. If switching it off would reverse the decision, this is just
 * before the decision. Otherwise the rule had its effect earlier, so this is just before the activity that led up to it.
 * For example, the majority rule makes an entry wait before it finally allows the commit. If the decision was not
 * recorded, returns the start of the run.
 */
export function switchOffTime(query: Query, { rule: id, record: n, holds }: Decision): Micros {
  const record = n === null || holds === null ? null : query.records.numbered(n);
  if (record === null) return 0;
  const rule = must(ruleById(id), `the rule ${id}`);
  const isReversed = constantWhenOff(rule) === !holds && !isRecordedLate(rule);
  const from = isReversed ? record.at : startOfActivity(query, record);
  // Never go back past the user's last command for this rule, because replaying it could switch the rule on again.
  const restored = lastCommand(
    query,
    record,
    (command) => command.type === 'mutate' && switchesOf(rule).includes(command.rule),
  );
  return Math.max(from - 1, restored?.at ?? 0);
}

/** Returns the constant result that the rule gives while switched off, or null if the result depends on its inputs. */
const constantWhenOff = (rule: AnyRule): boolean | null =>
  rule.holds !== undefined && rule.off?.length === 0 ? rule.off({} as never) : null;

/** Returns the start of the oldest operation in progress at this record, or else the time of the last command. */
function startOfActivity(query: Query, record: JournalRecord): Micros {
  const before = { from: 0, to: record.at - 1 };
  const ended = new Set(
    during(query, 'client/op-ended', before).map(({ id, event }) => `${id.node} ${event.op}`),
  );
  const oldest = during(query, 'client/op-started', before).find(
    ({ id, at, event }) =>
      !ended.has(`${id.node} ${event.op}`) &&
      deathsIn(query, id.node, { ...before, from: at }).length === 0,
  );
  return (oldest ?? lastCommand(query, record, () => true))?.at ?? 0;
}
