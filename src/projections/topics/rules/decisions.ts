// Reads the decisions of rules from the journal. Nothing is decided again here.

import type { JournalRecord } from '../../../sim/record.ts';
import { ruleById } from '../../../tikv/node/all-rules.ts';
import type { Verdict } from '../../../tikv/rules/rule.ts';
import type { Asked } from '../journal/search.ts';
import { overrideAt } from './decision-overrides.ts';
import type { Decision } from './decision.ts';

/** A rule without a recorded verdict, as it was at this record, or else as it is now. */
export function ruleAlone(asked: Asked, id: string, record: JournalRecord | null = null): Decision {
  const rule = ruleById(id);
  const override = rule ? overrideAt(asked, rule, record?.n ?? asked.world.records) : null;
  return { rule: id, record: record?.n ?? null, override, holds: null, values: null };
}

/** The decision behind one of a record's verdicts. */
export function decisionOf(asked: Asked, record: JournalRecord, verdict: Verdict): Decision {
  const values = 'written' in verdict.facts ? null : verdict.facts;
  return { ...ruleAlone(asked, verdict.rule, record), holds: verdict.holds, values };
}

/** All decisions of one record, in the order in which they were made. */
export function decisionsIn(asked: Asked, record: JournalRecord): Decision[] {
  const { event } = record;
  const verdicts = 'verdicts' in event ? event.verdicts : 'verdict' in event ? [event.verdict] : [];
  return verdicts.flatMap((verdict) => (verdict ? decisionOf(asked, record, verdict) : []));
}

/** The records from number `from` up to, but not including, number `to`. */
interface Stretch {
  readonly from: number;
  readonly to: number;
}

/** The rule's last decision in a stretch of the journal, optionally with this outcome. If there is none, the rule alone. */
export function latestDecision(
  asked: Asked,
  rule: string,
  { from, to }: Stretch,
  holds?: boolean,
): Decision {
  for (let n = Math.min(to, asked.world.records) - 1; n >= from; n--) {
    const record = asked.records.numbered(n);
    if (record === null) break;
    const found = decisionsIn(asked, record).findLast(
      (each) => each.rule === rule && each.holds === (holds ?? each.holds),
    );
    if (found !== undefined) return found;
  }
  return ruleAlone(asked, rule);
}
