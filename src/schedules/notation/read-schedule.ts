// Parses and validates a transaction schedule's text. Never throws on invalid input. (transactions.md#notation)

import { isInRange, textOf, type Bytes } from '../../base/bytes.ts';
import type { SourceSpan } from '../../base/expression.ts';
import { refuse } from '../../lab/recording/recording-format.ts';
import type { Refused } from '../../lab/verbs/refusals.ts';
import { paragraph, t } from '../../language/translate.ts';
import { shown } from '../../projections/state/format.ts';
import { mistakeWords } from '../../projections/topics/wording/expression-mistake-words.ts';
import { pastedText } from './pasted-text.ts';
import { BadSchedule, readPieces, type SchedulePieces } from './read-pieces.ts';
import {
  isChange,
  isEnding,
  KEYS_MAX,
  keysOf,
  nameOfTxn,
  PIECE_MAX,
  STEPS_MAX,
  TEXT_MAX,
  TRANSACTIONS_MAX,
  txnsOf,
  type Schedule,
  type ScheduleStep,
} from './schedule.ts';
import { COUNT, parseOver, unknownNames, valueOfLiteral } from './step-values.ts';

/** `from` and `to` delimit the offending characters. */
export type ScheduleSyntaxError = Refused & SourceSpan;

export type ScheduleParse =
  | {
      readonly ok: true;
      readonly schedule: Schedule;
      /** The number of steps in the text. Any further steps in `schedule` are implicit commits. */
      readonly written: number;
      /** Whether the text had unlock steps, which the schedule omits. */
      readonly hasUnlocks?: true | undefined;
    }
  | ScheduleSyntaxError;

interface ReadOptions {
  /**
   * Whether Loom generated the text. If so, it spells out the implicit commits, which must not count toward the step
   * limit.
   */
  readonly isPrinted?: boolean;
}

export function readSchedule(text: string, { isPrinted = false }: ReadOptions = {}): ScheduleParse {
  if (text.length > TEXT_MAX) {
    const reason = t('A schedule has at most {most, number} characters, as in r1(x) w2(x) c1 c2.', {
      most: TEXT_MAX,
    });
    return { ...refuse(reason), from: TEXT_MAX, to: text.length };
  }
  const pasted = pastedText(text);
  if (pasted.openQuote !== null) {
    const reason = t("This quote is never closed. Write a text as in w1(x='on call').");
    return { ...refuse(reason), from: pasted.openQuote, to: text.length };
  }
  try {
    const pieces = readPieces(pasted);
    checkLimits(pieces, isPrinted);
    const schedule = scheduleOf(pieces);
    checkTransactions(pieces, keysOf(schedule), pasted.plain);
    return { ok: true, schedule, written: pieces.steps.length, hasUnlocks: pieces.hasUnlocks };
  } catch (thrown) {
    if (!(thrown instanceof BadSchedule)) throw thrown;
    return { ...refuse(thrown.message), ...pasted.origin(thrown.place) };
  }
}

function scheduleOf(pieces: SchedulePieces): Schedule {
  const steps = pieces.steps.map(({ step }) => step);
  const implied = txnsOf({ steps })
    .filter((txn) => !steps.some((step) => step.txn === txn && isEnding(step)))
    .map((txn): ScheduleStep => ({ txn, does: 'commit' }));
  return {
    start: pieces.start.map(({ key, value }) => [key, value]),
    steps: [...steps, ...implied],
  };
}

function checkLimits({ start, steps }: SchedulePieces, isPrinted: boolean): void {
  if (steps.length === 0)
    throw new BadSchedule(
      { from: 0, to: Infinity },
      t('A schedule needs a step. Try r1(x) r2(x) w1(x) w2(x) c1 c2.'),
    );
  const extra = steps.filter(({ step }) => !isPrinted || step.does !== 'commit')[STEPS_MAX];
  if (extra !== undefined)
    throw new BadSchedule(
      extra,
      t(
        'A schedule has at most {most} steps. Most anomalies need only four, as in r1(x) r2(x) w1(x) w2(x).',
        { most: STEPS_MAX },
      ),
    );
  const txns = new Set<number>();
  for (const piece of steps)
    if (txns.add(piece.step.txn).size > TRANSACTIONS_MAX)
      throw new BadSchedule(
        piece,
        t(
          'A schedule has at most {most} transactions. Leave this one out, as in r1(x) r2(x) w3(x) w4(x).',
          { most: TRANSACTIONS_MAX },
        ),
      );
  const keys = new Set<Bytes>();
  for (const piece of start) {
    if (keys.has(piece.key))
      throw new BadSchedule(
        piece,
        t('{key} has a start value already. To change it, write it, as in w1(x=5).', {
          key: shown(piece.key),
        }),
      );
    checkKey(keys, piece.key, piece);
    checkLength(piece.value, piece);
  }
  for (const { step, ...place } of steps) {
    if ('key' in step) checkKey(keys, step.key, place);
    if (step.does === 'scan') for (const end of [step.from, step.to]) checkLength(end, place);
    if (isChange(step) && step.value) checkLength(valueOfLiteral(step.value) ?? '0', place);
  }
}

function checkKey(keys: Set<Bytes>, key: Bytes, place: SourceSpan): void {
  if (key === '') throw new BadSchedule(place, t('A key needs a name, as in x=100.'));
  checkLength(key, place);
  if (keys.add(key).size > KEYS_MAX)
    throw new BadSchedule(
      place,
      t('A schedule has at most {most} keys. Use one of them again, as in r1(x) w2(x).', {
        most: KEYS_MAX,
      }),
    );
}

function checkLength(bytes: Bytes, place: SourceSpan): void {
  if (textOf(bytes).length > PIECE_MAX)
    throw new BadSchedule(
      place,
      t('A key or a value has at most {most} characters, as in ann=100.', { most: PIECE_MAX }),
    );
}

function checkTransactions({ steps }: SchedulePieces, keys: readonly Bytes[], plain: string): void {
  for (const [index, { step, ...place }] of steps.entries()) {
    const earlier = steps
      .slice(0, index)
      .flatMap((each) => (each.step.txn === step.txn ? each.step : []));
    const name = nameOfTxn(step.txn);
    const ending = earlier.find(isEnding);
    if (ending !== undefined)
      throw new BadSchedule(
        place,
        t(
          '{name} has already {isCommit, select, true {committed} other {rolled back}}. Put this step before that, as in r1(x) w1(x) c1.',
          { name, isCommit: ending.does === 'commit' },
        ),
      );
    if (step.does === 'begin' && earlier.length > 0)
      throw new BadSchedule(
        place,
        t('{name} has already begun. Put this step first, as in b1 r1(x) c1.', { name }),
      );
    if (!isChange(step)) continue;
    const read = new Map(earlier.flatMap((each) => namesRead(each, keys)).map((key) => [key, '0']));
    for (const expression of [step.value, step.condition]) {
      if (expression === undefined || valueOfLiteral(expression) !== null) continue;
      // Locate the expression for error messages. It may lie outside this step if it came from a variable.
      const at = plain.slice(0, place.to).lastIndexOf(expression);
      const spanInExpression = (from: number, to: number): SourceSpan =>
        at < place.from ? place : { from: at + from, to: at + to };
      const [unread] = unknownNames(expression, (key) => read.has(key));
      if (unread !== undefined)
        throw new BadSchedule(
          spanInExpression(unread.at, unread.at + unread.name.length),
          unreadWords(name, unread.name),
        );
      const parsed = parseOver(expression, read);
      if (!parsed.ok)
        throw new BadSchedule(
          spanInExpression(0, expression.length),
          paragraph([
            mistakeWords(parsed.problem.mistake),
            t('Write it as in w1(x=x+10) or w1(x=0 if y==1).'),
          ]),
        );
    }
  }
}

/** Returns the names that this step makes available to later expressions in its transaction. */
export function namesRead(step: ScheduleStep, keys: readonly Bytes[]): Bytes[] {
  if (step.does === 'scan') return [COUNT, ...keys.filter((key) => isInRange(key, step))];
  return step.does === 'read' || step.does === 'lock' ? [step.key] : [];
}

function unreadWords(name: string, word: string): string {
  if (word === COUNT)
    return t(
      '{name} has not scanned yet, so it has no count. Scan first, as in s1(a..m) w1(x=count).',
      { name },
    );
  if (['and', 'or', 'not'].includes(word))
    return t('Write &&, || and ! instead of words, as in w1(x=0 if x==1 && y==1).');
  return t(
    "{name} has not read {word} yet. Read it first, as in r1(x) w1(x=x+1), or put a text in quotes: w1(x=''on'').",
    { name, word },
  );
}
