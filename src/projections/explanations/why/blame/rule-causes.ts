// Blames a harm (a broken guarantee) on a rule that was switched off or rewritten. This requires evidence: an overturned
// verdict, an answer that differed from TiKV's, an invariant violation, or a confirmed write that is gone.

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
  type Asked,
  type RecordOf,
  type Span,
} from '../../../topics/journal/search.ts';
import { brokenClause } from '../../../topics/rules/broken-words.ts';
import { answerWords, yesOrNo } from '../../../topics/rules/written-words.ts';
import { capital, nodeName } from '../../../state/format.ts';
import { asSentence } from '../../../topics/wording/line.ts';
import { stepAt, stepOf } from './brief-steps.ts';
import type { BriefRoot, BriefStep } from '../answer/brief.ts';
import { answer, type Cause, type Root } from '../answer/cause.ts';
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
  readonly root: BriefRoot;
  /** The steps to list in the summary: the command to blame and, for a student's rule, its wrong answer. */
  readonly steps: readonly BriefStep[];
  readonly more: number;
}

export const harmStep = ({ record, effect }: Harm): BriefStep =>
  stepAt(record, asSentence(capital(effect)));

/** Describes the first invariant violation that passes `test`, ignoring any found after the moment in question. */
export function judgedHarm(asked: Asked, test: (violation: Violation) => boolean): Harm | null {
  const found = asked.violations?.find((each) => each.record < asked.world.records && test(each));
  const record = found === undefined ? null : asked.records.numbered(found.record);
  const effect = found === undefined ? null : brokenClause(found.name);
  return record === null || effect === null ? null : { effect, record };
}

/** Whether any of the named facts of a violation equals `value`, or is a list that contains it. */
export const mentions = ({ facts }: Violation, names: readonly string[], value: unknown): boolean =>
  names.some((name) => [facts[name]].flat().includes(value as never));

/** Whether the record has a verdict that differs from what TiKV's rule would have decided. */
export const isOverturned = (record: JournalRecord): boolean =>
  verdictsIn(record).some(wasOverruled);

const commanded = (asked: Asked, command: Cause, more = 0): Culprit => ({
  root: commandRoot(asked, command, null),
  steps: [stepOf(command)],
  more,
});

/** Among the rules that were off at `at`, blames the one switched off last. `only` limits the search to one rule. */
export function switchedOff(asked: Asked, at: Micros, only?: string): Culprit | null {
  const off = new Map<string, Cause[]>(
    (asked.world.cluster.broken ?? []).map((rule) => [rule, []]),
  );
  for (const given of during(asked, 'command/given', { from: 0, to: at })) {
    const { command } = given.event;
    if (command.type !== 'mutate') continue;
    off.delete(command.rule);
    if (command.on) off.set(command.rule, commandCause(given));
  }
  const rules = [...off].filter(([rule]) => (only ?? rule) === rule);
  const [rule, [command] = []] = rules.at(-1) ?? [];
  if (rule === undefined) return null;
  const more = rules.length - 1;
  return command
    ? commanded(asked, command, more)
    : { root: { kind: 'rule', rule }, steps: [], more };
}

const isStray = ({ event }: RuleAsked): boolean => event.said !== event.tikvSays;

/** Finds the first time in `span` that a student's rule gave a different answer from TiKV's. */
export function strayIn(
  asked: Asked,
  span: Span,
  test: (record: RuleAsked) => boolean = () => true,
): Culprit | null {
  const stray = during(asked, 'node/rule-asked', span, isStray).find(test);
  if (stray === undefined) return null;
  const { rule, said } = stray.event;
  const [written] = commandCause(
    lastCommand(asked, stray, (command) => command.type === 'write-rule' && command.rule === rule),
  );
  if (written?.act?.type !== 'command') return null;
  const { at, n } = written.record;
  const decision = decisionOfAnswer(stray);
  return {
    root: { kind: 'written', rule, said, decision, given: written.act.given, at, n },
    steps: [stepOf(written), stepAt(stray, writtenAnswer(stray).sentence)],
    more: 0,
  };
}

/** Finds what let the cluster violate a guarantee: a changed rule, a disk that fakes syncs, or a drifting clock. */
export function culpritFor(asked: Asked, { record: { at } }: Harm): Culprit | null {
  const rule = strayIn(asked, { from: 0, to: at }) ?? switchedOff(asked, at);
  if (rule !== null) return rule;
  const fault =
    last(asked, 'disk/fault-set', at, ({ event }) => event.fault.type === 'lying') ??
    last(asked, 'node/clock-set', at, ({ event }) => event.ppm !== 0);
  const [cause] = fault === null ? [] : commandBehind(asked, fault);
  return cause === undefined ? null : commanded(asked, cause);
}

/** Finds the append with which a later leader overwrote the proposed entry. */
export function overwriteOf(asked: Asked, proposed: RecordOf<'raftstore/proposed'>) {
  const { region, index, term } = proposed.event;
  const later = { from: proposed.at, to: asked.world.at };
  const append = during(asked, 'raft/appended', later, having({ region })).find(({ event }) =>
    event.entries.some((entry) => entry.index <= index && entry.term > term),
  );
  return append ?? null;
}

/**
 * Describes the newest answer in which a student's rule differed from TiKV's, or its newest answer if it never
 * differed. If `store` is given, only answers on that store count.
 */
export function writtenAnswers(asked: Asked, store: NodeId | null): Root[] {
  const { world } = asked;
  if (!world.hasStrayed && Object.keys(world.written).length === 0) return [];
  const isOurs = ({ id }: RuleAsked): boolean => store === null || id.node === store;
  const record =
    newest(asked, 'node/rule-asked', (each) => isOurs(each) && isStray(each)) ??
    newest(asked, 'node/rule-asked', isOurs);
  return record === null ? [] : [writtenAnswer(record)];
}

export function writtenAnswer(record: RuleAsked): Root {
  const { id, event } = record;
  const store = nodeName(id.node);
  const said = yesOrNo(event.said);
  const tikvSays = yesOrNo(event.tikvSays);
  const reason = answerWords(event);
  const sentence = t(
    'On {store}, your rule said {said}{differs, select, true {, where TiKV says {tikvSays}} other {}}: {reason}.',
    { store, said, differs: isStray(record), tikvSays, reason },
  );
  return { ...answer(record, sentence), decision: decisionOfAnswer(record) };
}
