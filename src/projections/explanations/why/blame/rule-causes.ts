// Blames a broken guarantee (a `Harm`) on a safety rule that was disabled or rewritten, for a “Why?” answer. This
// requires evidence: a changed verdict, a decision that differed from TiKV's, an invariant violation, or a lost
// acknowledged write.

import { t } from '../../../../language/translate.ts';
import type { Violation } from '../../../../sim/judges/judge.ts';
import type { JournalRecord } from '../../../../sim/record.ts';
import type { Micros, NodeId } from '../../../../tikv/ids.ts';
import { wasOverruled } from '../../../../tikv/rules/decide.ts';
import {
  during,
  having,
  last,
  lastCommand,
  newest,
  type Query,
  type RecordOf,
  type Interval,
} from '../../../topics/journal/search.ts';
import { violationClause } from '../../../topics/rules/violation-words.ts';
import { ruleAnswerWords, yesOrNo } from '../../../topics/rules/written-words.ts';
import { capital, nodeName } from '../../../state/format.ts';
import { asSentence } from '../../../topics/wording/line.ts';
import { stepAt, stepOf } from './summary-steps.ts';
import type { RootCause, SummaryStep } from '../answer/summary.ts';
import { answer, type Cause, type AnswerRoot } from '../answer/cause.ts';
import { commandBehind, commandCause } from '../causes/obstacles.ts';
import { commandRoot } from './suspects.ts';
import { decisionOfAnswer, verdictsIn } from '../../../topics/rules/decisions.ts';

type RuleAsked = RecordOf<'node/rule-asked'>;

/** An event that a correct cluster never allows. */
export interface Harm {
  readonly effect: string;
  readonly record: JournalRecord;
}

export interface Culprit {
  readonly root: RootCause;
  /** The steps to list in the summary: the command to blame and, for a student's rule, its wrong answer. */
  readonly steps: readonly SummaryStep[];
  readonly more: number;
}

export const harmStep = ({ record, effect }: Harm): SummaryStep =>
  stepAt(record, asSentence(capital(effect)));

/** Describes the first invariant violation that passes `test`, ignoring any found after the moment in question. */
export function judgedHarm(query: Query, test: (violation: Violation) => boolean): Harm | null {
  const found = query.violations?.find((each) => each.record < query.world.records && test(each));
  if (found === undefined) return null;
  const record = query.records.numbered(found.record);
  const effect = violationClause(found.name);
  return record === null || effect === null ? null : { effect, record };
}

/** Whether any of the named facts of a violation equals `value`, or is a list that contains it. */
export const mentions = ({ facts }: Violation, names: readonly string[], value: unknown): boolean =>
  names.some((name) => [facts[name]].flat().includes(value as never));

/** Whether the record has a verdict that differs from what TiKV's rule would have decided. */
export const isOverturned = (record: JournalRecord): boolean =>
  verdictsIn(record).some(wasOverruled);

const commandCulprit = (query: Query, command: Cause, more = 0): Culprit => ({
  root: commandRoot(query, command, null),
  steps: [stepOf(command)],
  more,
});

/** Blames the most recently disabled of the rules that were off at `at`. `only` limits the search to one rule. */
export function switchedOff(query: Query, at: Micros, only?: string): Culprit | null {
  const off = new Map<string, Cause[]>(
    (query.world.cluster.broken ?? []).map((rule) => [rule, []]),
  );
  for (const issued of during(query, 'command/given', { from: 0, to: at })) {
    const { command } = issued.event;
    if (command.type !== 'mutate') continue;
    off.delete(command.rule);
    if (command.on) off.set(command.rule, commandCause(issued));
  }
  const rules = [...off].filter(([rule]) => (only ?? rule) === rule);
  const [rule, [command] = []] = rules.at(-1) ?? [];
  if (rule === undefined) return null;
  const more = rules.length - 1;
  return command
    ? commandCulprit(query, command, more)
    : { root: { kind: 'rule', rule }, steps: [], more };
}

const isDeviation = ({ event }: RuleAsked): boolean => event.said !== event.tikvSays;

/** Finds the first time in `span` that a student's rule gave a different answer from TiKV's. */
export function deviationIn(
  query: Query,
  span: Interval,
  test: (record: RuleAsked) => boolean = () => true,
): Culprit | null {
  const deviation = during(query, 'node/rule-asked', span, isDeviation).find(test);
  if (deviation === undefined) return null;
  const { rule, said } = deviation.event;
  const [written] = commandCause(
    lastCommand(
      query,
      deviation,
      (command) => command.type === 'write-rule' && command.rule === rule,
    ),
  );
  if (written?.act?.type !== 'command') return null;
  const { at, n } = written.record;
  const decision = decisionOfAnswer(deviation);
  return {
    root: { kind: 'written', rule, said, decision, given: written.act.given, at, n },
    steps: [stepOf(written), stepAt(deviation, writtenAnswer(deviation).sentence)],
    more: 0,
  };
}

/** Finds what let the cluster violate a guarantee: a changed rule, a disk that fakes syncs, or a drifting clock. */
export function culpritFor(query: Query, { record: { at } }: Harm): Culprit | null {
  const rule = deviationIn(query, { from: 0, to: at }) ?? switchedOff(query, at);
  if (rule !== null) return rule;
  const fault =
    last(query, 'disk/fault-set', at, ({ event }) => event.fault.type === 'lying') ??
    last(query, 'node/clock-set', at, ({ event }) => event.ppm !== 0);
  const [cause] = fault === null ? [] : commandBehind(query, fault);
  return cause === undefined ? null : commandCulprit(query, cause);
}

/** Finds the append in which a later leader overwrote the proposed entry. */
export function overwriteOf(query: Query, proposed: RecordOf<'raftstore/proposed'>) {
  const { region, index, term } = proposed.event;
  const later = { from: proposed.at, to: query.world.at };
  const append = during(query, 'raft/appended', later, having({ region })).find(({ event }) =>
    event.entries.some((entry) => entry.index <= index && entry.term > term),
  );
  return append ?? null;
}

/**
 * Describes the last time that a student's rule disagreed with TiKV's, or its latest answer if they always agreed. If
 * `store` is given, only answers on that store count.
 */
export function writtenAnswers(query: Query, store: NodeId | null): AnswerRoot[] {
  const { world } = query;
  if (!world.hasStrayed && Object.keys(world.written).length === 0) return [];
  const isOnStore = ({ id }: RuleAsked): boolean => store === null || id.node === store;
  const record =
    newest(query, 'node/rule-asked', (each) => isOnStore(each) && isDeviation(each)) ??
    newest(query, 'node/rule-asked', isOnStore);
  return record === null ? [] : [writtenAnswer(record)];
}

export function writtenAnswer(record: RuleAsked): AnswerRoot {
  const { id, event } = record;
  const store = nodeName(id.node);
  const said = yesOrNo(event.said);
  const tikvSays = yesOrNo(event.tikvSays);
  const reason = ruleAnswerWords(event);
  const sentence = t(
    'On {store}, your rule said {said}{differs, select, true {, where TiKV says {tikvSays}} other {}}: {reason}.',
    { store, said, differs: isDeviation(record), tikvSays, reason },
  );
  return { ...answer(record, sentence), decision: decisionOfAnswer(record) };
}
