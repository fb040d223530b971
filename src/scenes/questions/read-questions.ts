// Suggests the question “What does it read?” for a transaction's plain reads, locking reads and scans.

import { textOf, bytesOf, type Bytes } from '../../base/bytes.ts';
import { paragraph, t } from '../../language/translate.ts';
import { MODE_WORDS } from '../../projections/pictures/steps/step-words.ts';
import type { Operation } from '../../projections/state/clients.ts';
import { shown } from '../../projections/state/format.ts';
import type { World } from '../../projections/state/world.ts';
import type { TxnStep } from '../../projections/topics/attempts/attempt.ts';
import { txnHistoryOf } from '../../projections/topics/attempts/attempts.ts';
import { fullHistory } from '../../projections/topics/attempts/key-histories.ts';
import { isReading } from '../../projections/topics/attempts/steps.ts';
import { commitTsOf, type WorkUnit } from '../../projections/topics/attempts/units.ts';
import { readReason } from '../../projections/topics/clients/read-details-words.ts';
import { relevanceOf } from '../../projections/topics/clients/read-details.ts';
import { clientStatus } from '../../projections/topics/clients/client-status.ts';
import { operation } from '../../projections/topics/cluster/selectors.ts';
import { nameWord, txnName } from '../../projections/topics/transactions/txn-words.ts';
import { PRIORITY, type DraftQuestion, type QuestionChoice } from './candidate.ts';
import { TAKEAWAYS, takeawayOfRead, type AnswerTakeaway } from './takeaways.ts';
import { literal, type StepFacts } from './step-facts.ts';
import { isWholeStep, statementsIn, type LessonStatement } from './statements.ts';

/** The outcome of a read, even if the read is still waiting. */
interface ReadResult {
  /** The client operation that performed the read. */
  readonly readOp: Operation;
  readonly key: Bytes;
  readonly reason: string | null;
  readonly principle: AnswerTakeaway;
  readonly isSurprising: boolean;
}

export const readQuestions = (facts: StepFacts): DraftQuestion[] =>
  statementsIn(facts)
    .filter(({ step }) => isReading(step) && (step.endN ?? step.n) >= facts.before.records)
    .flatMap((statement) => {
      const result = resultOf(facts.world, statement);
      return result === null ? [] : questionAbout(facts, statement, result);
    });

const READS: readonly string[] = ['txn-get', 'txn-scan', 'read', 'lock'];

/** Returns a read's outcome, or null if it has no value and is not waiting for a lock, as when its store is down. */
function resultOf(world: World, { unit, step }: LessonStatement): ReadResult | null {
  const reads = step.ops
    .flatMap((op) => operation(world, op) ?? [])
    .filter(({ request }) => READS.includes(request.type));
  const [first] = reads;
  // A locking scan gets its values from the lock requests that follow, but only the scan shows a key that it missed.
  const isMiss = first?.request.type === 'txn-scan' && first.reading?.keys[0]?.value === null;
  const readOp = isMiss ? first : reads.at(-1);
  if (readOp === undefined) return null;
  const read = readOp.reading?.keys[0];
  if (read !== undefined)
    return {
      readOp,
      key: read.key,
      reason: readReason(world, readOp),
      principle: takeawayOfRead(unit.mode, readOp),
      isSurprising: relevanceOf(read) > 0,
    };
  const cycle = step.parts.find(({ type }) => type === 'deadlock');
  if (cycle !== undefined && step.failure !== null) {
    const reason = t('{holder} has locked {key}, and waiting for it would be a deadlock.', {
      holder: txnName(world, cycle.lockTs),
      key: shown(cycle.key),
    });
    return { readOp, key: cycle.key, reason, principle: TAKEAWAYS.deadlock, isSurprising: true };
  }
  const status = clientStatus(world, unit.client);
  if (step.endN !== null || status.type !== 'blocked') return null;
  return {
    readOp,
    key: status.key,
    reason: t('{holder} holds the lock on {key}.', {
      holder: txnName(world, status.lockTs),
      key: shown(status.key),
    }),
    principle: step.isLocking ? TAKEAWAYS.lockingRead : TAKEAWAYS.blockedRead,
    isSurprising: true,
  };
}

function questionAbout(
  facts: StepFacts,
  statement: LessonStatement,
  result: ReadResult,
): DraftQuestion {
  const { unit, step } = statement;
  const { readOp, key, reason, principle, isSurprising } = result;
  const txn = nameWord(unit.name);
  const keyName = shown(key);
  const hasWaited = step.n < facts.before.records;
  const actualExpression = valueExpression(readOp, key);
  const values = plausibleValues(facts, statement, key, actualExpression);
  const choices = values.map(({ value, flaw }, i): QuestionChoice => {
    if (value === null)
      return {
        id: 'none',
        text: t('It finds none'),
        verdict: t('{client} found no value for {key}.', { client: txn, key: keyName }),
      };
    const text = shown(value);
    return {
      id: `value-${i + 1}`,
      text: t('It reads {value}', { value: text }),
      verdict: t('{client} read {key} = {value}.', { client: txn, key: keyName, value: text }),
      ...(flaw && { flaw }),
    };
  });
  const waits = { id: 'waits', text: t('It must wait'), verdict: t('{txn} must wait.', { txn }) };
  const refused = {
    id: 'refused',
    text: t('It is refused'),
    verdict: t('{txn} is refused.', { txn }),
  };
  // Offer “It is refused” only if the reader already holds a lock, since otherwise it cannot cause a deadlock.
  const mayDeadlock = step.isLocking && !hasWaited && hasLockedBefore(statement);
  const valueBranches = values.flatMap(({ value }, i) =>
    value === null ? [] : `${actualExpression} == ${literal(textOf(value))} ? 'value-${i + 1}'`,
  );
  return {
    question: paragraph([
      unit.n >= facts.before.records ? beginningWords(unit) : null,
      hasWaited
        ? t('What does {txn} read for {key}?', { txn, key: keyName })
        : readWords(step, txn, keyName),
    ]),
    choices: [...choices, waits, ...(mayDeadlock ? [refused] : [])],
    // Untranslated: this is an expression.
    answer: [
      `!op(${readOp.op}).ended ? 'waits'`,
      `!op(${readOp.op}).ok ? 'refused'`,
      ...valueBranches,
      `${actualExpression} ?? 'none'`,
    ].join(' : '),
    interest: isSurprising ? PRIORITY.isolation : PRIORITY.change,
    explanation: { reason, principle, unit },
    // Do not describe the step for a `+10` write, because the written value would give away the value that was read.
    needsNoPremise: !hasWaited && (step.expression !== undefined || isWholeStep(facts, statement)),
    needsRequests: true,
  };
}

const hasLockedBefore = ({ attempt, step }: LessonStatement): boolean =>
  attempt.steps.some(({ n, parts }) => n < step.n && parts.some(({ type }) => type === 'locked'));

/** Introduces a transaction that students cannot see yet, including the isolation mode that the answer depends on. */
const beginningWords = ({ client, name, mode }: WorkUnit): string =>
  t('{client} starts {txn} now ({mode}).', {
    client,
    txn: nameWord(name),
    mode: MODE_WORDS[mode]()[0],
  });

function readWords({ does, isLocking }: TxnStep, txn: string, key: string): string {
  if (does === 'scan') return t('{txn} scans the keys. What does it read for {key}?', { txn, key });
  return does === 'lock' || isLocking
    ? t('{txn} asks to lock and read {key}. What does it read?', { txn, key })
    : t('What does {txn} read for {key}?', { txn, key });
}

function valueExpression({ op, request }: Operation, key: Bytes): string {
  const isOneKey = request.type === 'txn-get' || ('keys' in request && request.keys.length === 1);
  // Untranslated: these are expressions.
  return isOneKey
    ? `op(${op}).value`
    : `op(${op}).pairs.find(p => p[0] == ${literal(textOf(key))})[1]`;
}

interface PlausibleValue {
  /** Null means that the key is missing. */
  readonly value: Bytes | null;
  /** Explains where the value comes from, for a student who wrongly chose it. */
  readonly flaw?: string;
}

const VALUES_MAX = 3;

/** Returns up to three options, sorted so that the order gives no clue. `found` is an expression for the real value. */
function plausibleValues(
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
            txn: nameWord(writer.name),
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
