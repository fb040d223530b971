// Lists plausible values for a transaction's read, as the options of a question, with reasons for the wrong ones.

import { bytesOf, type Bytes } from '../../base/bytes.ts';
import { t } from '../../language/translate.ts';
import { shown } from '../../projections/state/format.ts';
import { txnHistoryOf } from '../../projections/topics/attempts/attempts.ts';
import { fullHistory } from '../../projections/topics/attempts/key-histories.ts';
import { commitTsOf } from '../../projections/topics/attempts/units.ts';
import type { LessonStatement } from './statements.ts';
import type { StepFacts } from './step-facts.ts';

interface PlausibleValue {
  /** Null means that the key is missing. */
  readonly value: Bytes | null;
  /** Explains where the value comes from, for a student who wrongly chose it. */
  readonly flaw?: string;
}

const VALUES_MAX = 3;

/** Returns up to three options, sorted so that the order gives no clue. `found` is an expression for the real value. */
export function plausibleValues(
  { world, evaluate }: StepFacts,
  { attempt, step }: LessonStatement,
  key: Bytes,
  found: string,
): PlausibleValue[] {
  const { attempts, keys } = txnHistoryOf(world);
  const endN = step.endN ?? Infinity;
  const versions = fullHistory(world, key, keys.get(key)).versions.filter(({ n }) => n < endN);
  const uncommitted = attempts
    .filter((each) => each === attempt || commitTsOf(world, each) === null)
    .flatMap((writer) =>
      writer.steps
        .filter((each) => each.isBuffered && each.n < endN && each.keys.includes(key))
        .map(({ value = null }): PlausibleValue => {
          if (writer === attempt || value === null) return { value };
          const flaw = t('{txn} wrote {value}, but had not committed it.', {
            txn: writer.name,
            value: shown(value),
          });
          return { value, flaw };
        }),
    );
  const snapshot = versions.findLast(({ commitTs }) => commitTs <= (attempt.startTs ?? Infinity));
  const actual = evaluate(found);
  const isAnswered = step.endN !== null && step.failure === null;
  const likeliestFirst: PlausibleValue[] = [
    ...(isAnswered ? [{ value: typeof actual === 'string' ? bytesOf(actual) : null }] : []),
    ...versions.slice(-1),
    ...uncommitted.slice(-1),
    snapshot ?? { value: null },
    ...uncommitted.toReversed(),
    ...versions.toReversed(),
  ];
  const values = likeliestFirst
    .filter(({ value }, i) => likeliestFirst.findIndex((each) => each.value === value) === i)
    .slice(0, VALUES_MAX);
  if (values.length === 1 && values[0]?.value !== null) values.push({ value: null });
  return values.toSorted((a, b) => ((a.value ?? '') < (b.value ?? '') ? -1 : 1));
}
