// Chooses when What if switches a rule off, so that the comparison shows what the rule did for one of its decisions.

import { must } from '../../../base/assert.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { ruleById } from '../../../tikv/node/all-rules.ts';
import type { AnyRule } from '../../../tikv/rules/rule.ts';
import { switchesOf } from '../../../tikv/rules/switches.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { deathsIn, during, lastCommand, type Asked } from '../journal/search.ts';
import type { Decision } from './decision.ts';
import { isRecordedLate } from './decisions.ts';

/**
 * Returns the time just before the decision, if switching the rule off would reverse it. Otherwise the rule did its
 * work earlier: by the time an entry has a majority, the majority rule has already made it wait. In that case the time
 * is just before the activity that led to the decision. Without a recorded decision, it is the start of the run.
 */
export function switchOffTime(asked: Asked, { rule: id, record: n, holds }: Decision): Micros {
  const record = n === null || holds === null ? null : asked.records.numbered(n);
  if (record === null) return 0;
  const rule = must(ruleById(id), `the rule ${id}`);
  const isReversed = constantWhenOff(rule) === !holds && !isRecordedLate(rule);
  const from = isReversed ? record.at : startOfActivity(asked, record);
  // If the user restored the rule in between, that command would undo an earlier switch.
  const restored = lastCommand(
    asked,
    record,
    (command) => command.type === 'mutate' && switchesOf(rule).includes(command.rule),
  );
  return Math.max(from - 1, restored?.at ?? 0);
}

/** Returns the verdict that the rule always gives while it is off, or null if that verdict depends on the facts. */
const constantWhenOff = (rule: AnyRule): boolean | null =>
  rule.holds !== undefined && rule.off?.length === 0 ? rule.off({} as never) : null;

/** Returns the start of the oldest operation in progress at this record, or else the time of the last command. */
function startOfActivity(asked: Asked, record: JournalRecord): Micros {
  const before = { from: 0, to: record.at - 1 };
  const ended = new Set(
    during(asked, 'client/op-ended', before).map(({ id, event }) => `${id.node} ${event.op}`),
  );
  const oldest = during(asked, 'client/op-started', before).find(
    ({ id, at, event }) =>
      !ended.has(`${id.node} ${event.op}`) &&
      deathsIn(asked, id.node, { ...before, from: at }).length === 0,
  );
  return (oldest ?? lastCommand(asked, record, () => true))?.at ?? 0;
}
