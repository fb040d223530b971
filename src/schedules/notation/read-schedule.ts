// Reads a transaction schedule's text, as people type or paste it. Never throws on invalid input.
// (schedules.md#notation)

import { bytesOf, textOf, type Bytes } from '../../base/bytes.ts';
import type { SourceSpan } from '../../base/expression.ts';
import { refuse } from '../../lab/recording/recording-format.ts';
import type { Refused } from '../../lab/verbs/refusals.ts';
import { t } from '../../language/translate.ts';
import { NEWEST_EDITION } from '../../tikv/editions.ts';
import {
  checkOneSchedule,
  checkSize,
  checkTransactions,
  checkValues,
  tooLargeToRun,
} from './check-schedule.ts';
import { withConstants } from './constants.ts';
import { keySpellings, versionLookalikes, type KeySpellings } from './key-spellings.ts';
import { blanked, pastedText, type PastedText } from './pasted-text.ts';
import { proseIn } from './prose.ts';
import { BadSchedule, readPieces, type SchedulePieces } from './read-pieces.ts';
import { keysOf, readsAsTextbook, TEXT_MAX, type Schedule } from './schedule.ts';
import { chooseStart } from './start-values.ts';
import { toldStep, toldValues } from './told.ts';
import { valueCellsIn } from './value-cells.ts';
import { writtenPieces, runPieces, withOneSpelling } from './written-pieces.ts';
import type { WrittenStep } from './written-step.ts';

/** `from` and `to` delimit the offending characters. */
export type ScheduleSyntaxError = Refused & SourceSpan;

/** A schedule, with everything that Loom decided while reading it. */
export interface Reading {
  readonly ok: true;
  /** What a run plays. */
  readonly schedule: Schedule;
  /** What the answers on paper are about. */
  readonly written: readonly WrittenStep[];
  /** Why the schedule cannot run, or null if it can. */
  readonly tooLarge: ScheduleSyntaxError | null;
  /** Whether the text has the meanings of edition 7 and later. */
  readonly isTextbook: boolean;
  /** The sentences and labels that were skipped. */
  readonly skipped: readonly string[];
  readonly spellings: readonly KeySpellings[];
  /** Names such as `x1` and `x2` that were read as separate keys. */
  readonly lookalikes: readonly Bytes[];
  /** The names in computations that are not keys and have no value. */
  readonly unknownConstants: readonly string[];
  /** The start values that Loom chose instead of 0. They are in `schedule` too. */
  readonly chosenStart: Schedule['start'];
}

export type ScheduleParse = Reading | ScheduleSyntaxError;

/** Reads a schedule that must be able to run. A stored text needs its `edition`, because that decides what it means. */
export function readSchedule(text: string, edition?: number): ScheduleParse {
  const read = readAnySchedule(text, edition);
  return (read.ok && read.tooLarge) || read;
}

/** Also accepts a schedule that is too large to run. */
export function readAnySchedule(text: string, edition: number = NEWEST_EDITION): ScheduleParse {
  if (text.length > TEXT_MAX) {
    const reason = t('A schedule has at most {most, number} characters, as in r1(x) w2(x) c1 c2.', {
      most: TEXT_MAX,
    });
    return { ...refuse(reason), from: TEXT_MAX, to: text.length };
  }
  const isTextbook = readsAsTextbook(edition);
  const pasted = pastedText(text, isTextbook);
  if (pasted.openQuote !== null) {
    const reason = t("This quote is never closed. Write a text as in w1(x='on call').");
    return { ...refuse(reason), from: pasted.openQuote, to: text.length };
  }
  const errorOf = ({ message, place }: BadSchedule): ScheduleSyntaxError => ({
    ...refuse(message),
    ...pasted.origin(place),
  });
  const textAt = (place: SourceSpan): string => {
    const { from, to } = pasted.origin(place);
    return text.slice(from, to).trim();
  };
  const readWithout = (
    prose: readonly SourceSpan[],
    cells: readonly SourceSpan[],
  ): ScheduleParse => {
    try {
      const rest = { ...pasted, masked: blanked(pasted.masked, cells) };
      const pieces = piecesAround(prose, rest, isTextbook);
      const { tooLarge, ...reading } = interpret(pieces, rest, isTextbook);
      const skipped = [...prose.map(textAt), cells.map(textAt).join(' ')].filter(Boolean);
      return { ...reading, tooLarge: tooLarge && errorOf(tooLarge), skipped };
    } catch (thrown) {
      if (!(thrown instanceof BadSchedule)) throw thrown;
      return errorOf(thrown);
    }
  };
  // Look for text to skip only if it is not all notation, so that nothing valid is ever skipped.
  const plain = readWithout([], []);
  if (plain.ok) return plain;
  const cells = valueCellsIn(pasted.masked);
  const prose = proseIn(blanked(pasted.masked, cells));
  return prose.length + cells.length === 0 ? plain : readWithout(prose, cells);
}

/** Reads the text without its sentences, and then takes the start values that they give. */
function piecesAround(
  prose: readonly SourceSpan[],
  pasted: PastedText,
  isTextbook: boolean,
): SchedulePieces {
  const pieces = readPieces(pasted, { prose, isTextbook });
  const keys = keysOf({ start: [], steps: pieces.steps.map(({ step }) => step) });
  for (const sentences of prose) {
    const isBeforeSteps = sentences.to < pasted.masked.length;
    const told = toldStep(pasted.masked, sentences, isBeforeSteps);
    if (told !== null)
      throw new BadSchedule(
        told,
        t(
          'This sentence seems to add a step. Write the step with the others, as in w1(x) r2(x) a1 c2, or put # before the sentence.',
        ),
      );
    for (const { name, value, ...place } of toldValues(pasted.masked, sentences, isBeforeSteps)) {
      const key =
        keys.find((each) => each === bytesOf(name)) ??
        keys.find((each) => textOf(each).toLowerCase() === name.toLowerCase());
      if (key !== undefined && pieces.start.every((each) => each.key !== key))
        pieces.start.push({ ...place, key, value });
    }
  }
  return pieces;
}

const scheduleOf = ({ start, steps }: Pick<SchedulePieces, 'start' | 'steps'>): Schedule => ({
  start: start.map(({ key, value }) => [key, value]),
  steps: steps.flatMap(({ step, lock }) => (lock === 'unlock' ? [] : step)),
});

/** Gives the pieces their meaning, and checks it. */
function interpret(
  typed: SchedulePieces,
  { plain, masked }: PastedText,
  isTextbook: boolean,
): Omit<Reading, 'skipped' | 'tooLarge'> & { readonly tooLarge: BadSchedule | null } {
  checkSize(typed.steps);
  if (isTextbook) checkOneSchedule(typed.steps, masked);
  const spellings = isTextbook ? keySpellings(scheduleOf(typed), typed.quoted) : [];
  const { start, steps, unknown } = isTextbook
    ? withConstants(withOneSpelling(typed, spellings))
    : { ...typed, unknown: [] };
  const given = { start, steps: steps.filter(({ lock }) => lock !== 'unlock') };
  checkValues(given);
  checkTransactions(given, keysOf(scheduleOf(given)), plain);
  const written = writtenPieces(steps, isTextbook);
  const played = runPieces(written, isTextbook);
  const tooLarge = tooLargeToRun({ start, steps: played });
  const schedule = scheduleOf({ start, steps: played });
  const chosenStart = isTextbook && tooLarge === null ? chooseStart(schedule) : [];
  return {
    ok: true,
    schedule: { ...schedule, start: [...schedule.start, ...chosenStart] },
    written,
    tooLarge,
    isTextbook,
    spellings,
    lookalikes: versionLookalikes(schedule, typed.quoted),
    unknownConstants: unknown,
    chosenStart,
  };
}
