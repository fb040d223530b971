// Answers a textbook's questions about a schedule as written, each with the steps that decide it.
// (schedules.md#the-answers-on-paper)

import { paragraph, t } from '../../language/translate.ts';
import { listed, series, shown } from '../../projections/state/format.ts';
import { isChange, isEnding, nameOfTxn } from '../notation/schedule.ts';
import type { WrittenStep } from '../notation/written-step.ts';
import { sourceOf, targetOf, testConflicts, type Conflict } from './conflicts.ts';
import {
  RECOVERY_PROPERTIES,
  testRecovery,
  type Dependency,
  type RecoveryProperty,
  type RecoveryTest,
} from './recovery.ts';

export type Property = 'serializable' | RecoveryProperty | 'twoPhase';

export interface PaperAnswer {
  readonly property: Property;
  readonly holds: boolean;
  /** The answer itself, such as “Not recoverable”. */
  readonly title: string;
  readonly reason: string;
  /** The steps that decide it. */
  readonly steps: readonly WrittenStep[];
}

const TITLES: Readonly<Record<Property, (holds: boolean) => string>> = {
  serializable: (holds) => (holds ? t('Conflict-serializable') : t('Not conflict-serializable')),
  recoverable: (holds) => (holds ? t('Recoverable') : t('Not recoverable')),
  cascadeless: (holds) => (holds ? t('Cascadeless') : t('Not cascadeless')),
  strict: (holds) => (holds ? t('Strict') : t('Not strict')),
  twoPhase: (holds) => (holds ? t('Two-phase locking') : t('Not two-phase locking')),
};

/** A reason quotes at most this many pairs of steps. */
const QUOTED_MAX = 3;

const answer = (
  property: Property,
  holds: boolean,
  reason: string,
  steps: readonly WrittenStep[],
): PaperAnswer => ({
  property,
  holds,
  title: TITLES[property](holds),
  reason,
  steps: [...new Set(steps)],
});

const txnName = ({ step }: WrittenStep): string => nameOfTxn(step.txn);

const before = ([first, second]: Conflict): string =>
  t('{first} before {second}', { first: first.name, second: second.name });

function pairWords(pairs: readonly Conflict[]): string {
  const all = [...new Set(pairs.map(before))];
  const more = all.length - QUOTED_MAX;
  return series(more > 1 ? [...all.slice(0, QUOTED_MAX), t('and {more} more', { more })] : all);
}

/** Describes an edge of the precedence graph, as in `T1 → T2: r1(x) before w2(x)`. */
export const edgeWords = (edge: Conflict): string =>
  t('{edge}: {steps}', {
    edge: `${nameOfTxn(sourceOf(edge))} → ${nameOfTxn(targetOf(edge))}`,
    steps: before(edge),
  });

function serializableAnswer(written: readonly WrittenStep[]): PaperAnswer {
  const test = testConflicts(written);
  const aborted = written.filter(({ step }) => step.does === 'rollback').map(txnName);
  const leftOut =
    aborted.length === 0
      ? null
      : t(
          '{names} {count, plural, one {rolls back, and does} other {roll back, and do}} not count.',
          {
            names: listed(aborted),
            count: aborted.length,
          },
        );
  if (!test.isSerializable) {
    const { cycle } = test;
    const reason = t('{cycle} is a cycle ({conflicts}).', {
      cycle: [...cycle, ...cycle.slice(0, 1)].map(([from]) => txnName(from)).join(' → '),
      conflicts: series(cycle.map(before)),
    });
    return answer('serializable', false, paragraph([reason, leftOut]), cycle.flat());
  }
  if (test.order.length === 0)
    return answer('serializable', true, t('Nothing commits, so there is nothing to order.'), []);
  const order = series(test.order.map(nameOfTxn));
  if (test.order.length === 1)
    return answer(
      'serializable',
      true,
      paragraph([t('Only {name} commits.', { name: order }), leftOut]),
      [],
    );
  const reason =
    test.edges.length === 0
      ? t('{order}, or any other order, because no steps conflict.', { order })
      : t('{order} ({conflicts}).', { order, conflicts: pairWords(test.edges) });
  return answer('serializable', true, paragraph([reason, leftOut]), test.edges.flat());
}

function proofOf(property: RecoveryProperty, dependency: Dependency): WrittenStep[] {
  const { write, use, writerEnd, userEnd } = dependency;
  const steps = [write, use, property === 'recoverable' ? userEnd : undefined, writerEnd];
  return steps.filter((step) => step !== undefined);
}

function violationWords(property: RecoveryProperty, dependency: Dependency): string {
  const { write, use, writerEnd } = dependency;
  const user = txnName(use);
  const writer = txnName(write);
  const key = shown(dependency.key);
  const steps = series(proofOf(property, dependency).map(({ name }) => name));
  const isUndone = writerEnd?.step.does === 'rollback';
  if (property === 'recoverable')
    return isUndone
      ? t('{user} reads {key} from {writer} and commits, but {writer} rolls back ({steps}).', {
          user,
          key,
          writer,
          steps,
        })
      : t('{user} reads {key} from {writer}, and commits first ({steps}).', {
          user,
          key,
          writer,
          steps,
        });
  return isChange(use.step)
    ? t('{user} overwrites {key} before {writer} has ended ({steps}).', {
        user,
        key,
        writer,
        steps,
      })
    : t('{user} reads {key} from {writer}, which has not committed ({steps}).', {
        user,
        key,
        writer,
        steps,
      });
}

function recoveryAnswer(
  property: RecoveryProperty,
  { tested, violation }: RecoveryTest,
): PaperAnswer {
  const isAboutCommits = property === 'recoverable';
  if (violation !== undefined)
    return answer(
      property,
      false,
      violationWords(property, violation),
      proofOf(property, violation),
    );
  const pairs = tested.map(({ write, use, writerEnd = write, userEnd = use }): Conflict => [
    writerEnd,
    isAboutCommits ? userEnd : use,
  ]);
  const steps = pairWords(pairs);
  const reasons: Record<RecoveryProperty, () => string> =
    pairs.length === 0
      ? {
          recoverable: () => t('No transaction that commits has read another’s write.'),
          cascadeless: () => t('No transaction reads another’s write.'),
          strict: () => t('No transaction reads or overwrites another’s write.'),
        }
      : {
          recoverable: () => t('Writers commit before their readers do ({steps}).', { steps }),
          cascadeless: () => t('Only committed writes are read ({steps}).', { steps }),
          strict: () => t('Only committed writes are read or overwritten ({steps}).', { steps }),
        };
  return answer(property, true, reasons[property](), pairs.flat());
}

/** Only a text that releases its locks raises this question. */
function twoPhaseAnswer(written: readonly WrittenStep[]): PaperAnswer[] {
  const unlocks = written.filter(({ lock }) => lock === 'unlock');
  if (unlocks.length === 0) return [];
  for (const unlock of unlocks) {
    const late = written
      .slice(written.indexOf(unlock))
      .find(({ step, lock }) => step.txn === unlock.step.txn && lock && lock !== 'unlock');
    if (late === undefined) continue;
    const reason = t('{name} locks again after an unlock ({steps}).', {
      name: txnName(late),
      steps: before([unlock, late]),
    });
    return [answer('twoPhase', false, reason, [unlock, late])];
  }
  return [answer('twoPhase', true, t('No transaction locks after its first unlock.'), [])];
}

export function paperAnswers(written: readonly WrittenStep[]): PaperAnswer[] {
  const recovery = testRecovery(written);
  return [
    serializableAnswer(written),
    ...RECOVERY_PROPERTIES.map((property) => recoveryAnswer(property, recovery[property])),
    ...twoPhaseAnswer(written),
  ];
}

export const answerSentence = ({ title, reason }: PaperAnswer): string =>
  t('{answer}: {reason}', { answer: title, reason });

/**
 * Says which answers rest on the commits that Loom added, or returns null if none does. A text that ends only some of its
 * transactions may mean that the others are still running.
 */
export function withoutImpliedWords(written: readonly WrittenStep[]): string | null {
  if (!written.some(({ step, isImplied }) => isEnding(step) && !isImplied)) return null;
  const open = written.filter(({ isImplied }) => isImplied);
  // A version is the index of a step, so the implied commits must keep their places. As begins, they have no effect.
  const unfinished = testRecovery(
    written.map((each) =>
      each.isImplied ? { ...each, step: { txn: each.step.txn, does: 'begin' } } : each,
    ),
  );
  const finished = testRecovery(written);
  const changed = RECOVERY_PROPERTIES.flatMap((property) => {
    const holds = unfinished[property].violation === undefined;
    if (holds === (finished[property].violation === undefined)) return [];
    return TITLES[property](holds).toLowerCase();
  });
  return changed.length === 0
    ? null
    : t('Without {commits}, the answer would be: {answers}.', {
        commits: listed(open.map(({ name }) => name)),
        answers: series(changed),
      });
}
