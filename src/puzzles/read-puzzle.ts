// Reads and writes `loom-puzzle/1` files. They contain no solution, because Loom searches for one. (schedules.md#the-puzzle-file)

import * as v from 'valibot';
import { stringify } from 'yaml';
import { must } from '../base/assert.ts';
import { editionProblem } from '../lab/recording/recording-format.ts';
import { atCharacter } from '../lab/syntax/field-path.ts';
import { paragraph, t } from '../language/translate.ts';
import { series } from '../projections/state/format.ts';
import { anyCase, keyword, oneOrMore, slug, text, words } from '../scenes/field-schemas.ts';
import { FieldError, refuseField, type DataRead, type FileFormat } from '../scenes/file-format.ts';
import { fragmentOf } from '../scenes/format-link.ts';
import { MODES } from '../sim/mark.ts';
import { missingStepNotes } from '../schedules/answers/reading-notes.ts';
import { listOrders, serialForm } from '../schedules/notation/orders.ts';
import { printSchedule } from '../schedules/notation/print-schedule.ts';
import { readSchedule } from '../schedules/notation/read-schedule.ts';
import { nameOfTxn, TEXT_MAX, TRANSACTIONS_MAX, txnsOf } from '../schedules/notation/schedule.ts';
import { PUZZLE_FORMAT } from '../lab/files/formats.ts';
import { listFixes } from './fixes.ts';
import { FIXES_MAX, printHazard, PUZZLE_ORDERS_MAX, type Hazard, type Puzzle } from './puzzle.ts';

export const TITLE_MAX = 100;
export const STORY_MAX = 500;
export const HARM_MAX = 120;

const optionalItems = <Item extends v.GenericSchema>(item: Item, most: number) =>
  v.optional(oneOrMore(item, most), []);

const mode = keyword(...MODES);

function hazardOf(name: string): Hazard | null {
  const kind = (['wrong', 'deadlock', 'failure', 'wait'] as const).find((each) => each === name);
  if (kind !== undefined) return { kind };
  const [, txn, verb] = /^t(\d{1,9}) +(waits|fails)$/.exec(name) ?? [];
  return verb ? { kind: verb === 'waits' ? 'wait' : 'failure', txn: Number(txn) } : null;
}

const notAHazard = (): string =>
  t('must be `wrong`, `deadlock`, `failure` or `wait`, or name a transaction, as in `T2 waits`');

const hazard = v.pipe(
  anyCase(v.string(notAHazard)),
  v.check((name) => hazardOf(name) !== null, notAHazard),
  v.transform((name) => must(hazardOf(name), 'a hazard')),
);

const hints = optionalItems(words(300), 5);

/** The edition of a puzzle that names none. Never change it, or stored puzzles would be judged differently. */
const DEFAULT_EDITION = 6;

export const PuzzleSchema = v.strictObject({
  format: v.literal(PUZZLE_FORMAT),
  id: slug,
  title: words(TITLE_MAX),
  story: words(STORY_MAX),
  roles: optionalItems(words(40), TRANSACTIONS_MAX),
  schedule: text(TEXT_MAX),
  mode,
  edition: v.optional(v.number(), DEFAULT_EDITION),
  break: v.optional(hazard, 'wrong'),
  harm: v.nullish(words(HARM_MAX), null),
  avoid: optionalItems(hazard, 12),
  allow: v.strictObject({
    modes: v.pipe(
      v.optional(v.unknown(), []),
      v.transform((input) => (input === true ? [...MODES] : input === false ? [] : input)),
      oneOrMore(mode, MODES.length),
    ),
    locks: v.optional(v.boolean(), false),
    moves: v.optional(v.boolean(), false),
  }),
  hints: v.optional(v.strictObject({ break: hints, fix: hints }), {}),
  afterword: v.nullish(words(600), null),
});

type PuzzleFields = v.InferOutput<typeof PuzzleSchema>;

export type PuzzleRead = DataRead<{ readonly puzzle: Puzzle }>;

/** Reading a puzzle does not test whether it is solvable. Use `checkPuzzle` for that. */
export const PUZZLE_FILE: FileFormat<PuzzleFields, { readonly puzzle: Puzzle }> = {
  kind: 'puzzle',
  names: [PUZZLE_FORMAT],
  mark: '#p=',
  notThisKind: (format) =>
    t('This is not a puzzle. A puzzle begins with format: {format}', { format }),
  yaml: {},
  schema: PuzzleSchema,
  build({ format: _, break: breaksWith, allow, schedule: written, ...fields }) {
    const modes = MODES.filter((each) => each === fields.mode || allow.modes.includes(each));
    const schedule = scheduleOf(written, fields.edition);
    const puzzle: Puzzle = { ...fields, schedule, breaksWith, allowed: { ...allow, modes } };
    validatePuzzle(puzzle);
    return { puzzle };
  },
};

function scheduleOf(written: string, edition: number): Puzzle['schedule'] {
  const read = readSchedule(written, edition);
  if (!read.ok) throw new FieldError(['schedule'], atCharacter(read.reason, read.from));
  // A puzzle shows only the steps that run, so its students would never learn what was left out.
  const [missing] = read.isTextbook ? missingStepNotes(read) : [];
  if (missing === undefined) return serialForm(read.schedule);
  throw new FieldError(
    ['schedule'],
    paragraph([missing, t('Write a puzzle with only TiKV’s steps, as in r1(x) l1(y) w1(x).')]),
  );
}

/** Throws a `FieldError` for the first problem that the schema cannot catch. */
function validatePuzzle(puzzle: Puzzle): void {
  const { schedule, breaksWith, avoid, allowed, roles } = puzzle;
  refuseField(['edition'], editionProblem(puzzle.edition));
  const txns = txnsOf(schedule);
  if (txns.length < 2)
    refuseField(
      ['schedule'],
      t('A puzzle needs two transactions or more, as in r1(x) w1(x) r2(x) w2(x).'),
    );
  if (listOrders(schedule).total > PUZZLE_ORDERS_MAX)
    refuseField(
      ['schedule'],
      t(
        'A puzzle has at most {most, number} orders, because a fix is tested in all of them. Remove a step or a transaction.',
        { most: PUZZLE_ORDERS_MAX },
      ),
    );
  if (roles.length > txns.length)
    refuseField(['roles'], t('must have at most one role for each transaction.'));
  for (const [i, { txn }] of [breaksWith, ...avoid].entries())
    if (txn !== undefined && !txns.includes(txn))
      refuseField(
        i === 0 ? ['break'] : ['avoid', i - 1],
        t('The schedule has no {name}. Use one of: {names}.', {
          name: nameOfTxn(txn),
          names: series(txns.map(nameOfTxn)),
        }),
      );
  if (allowed.modes.length === 1 && !allowed.locks && !allowed.moves)
    refuseField(
      ['allow'],
      t('A fix needs something to change. Allow another mode, locks or moves.'),
    );
  if (listFixes(puzzle) === null)
    refuseField(
      ['allow'],
      t(
        'These changes have more than {most, number} combinations, which are too many to search. Allow fewer changes, or remove a step.',
        { most: FIXES_MAX },
      ),
    );
}

/** Converts a puzzle back to the plain data of its file. */
export function puzzleData(puzzle: Puzzle): Readonly<Record<string, unknown>> {
  const { id, title, story, roles, harm, avoid, allowed, afterword } = puzzle;
  const hintLists = Object.entries(puzzle.hints).filter(([, texts]) => texts.length > 0);
  return {
    format: PUZZLE_FORMAT,
    id,
    title,
    story,
    ...(roles.length > 0 && { roles }),
    schedule: printSchedule(puzzle.schedule),
    mode: puzzle.mode,
    edition: puzzle.edition,
    break: printHazard(puzzle.breaksWith),
    ...(harm !== null && { harm }),
    ...(avoid.length > 0 && { avoid: avoid.map(printHazard) }),
    allow: { modes: allowed.modes, locks: allowed.locks, moves: allowed.moves },
    ...(hintLists.length > 0 && { hints: Object.fromEntries(hintLists) }),
    ...(afterword !== null && { afterword }),
  };
}

export const puzzleFragment = (puzzle: Puzzle): string =>
  fragmentOf(PUZZLE_FILE, JSON.stringify(puzzleData(puzzle)));

export const writePuzzleText = (puzzle: Puzzle): string =>
  stringify(puzzleData(puzzle), { lineWidth: 0, aliasDuplicateObjects: false });
