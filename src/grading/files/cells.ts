// Helpers for guessing what a roster column holds from its cells, regardless of its heading.
// Untranslated file: these words are only parsed, never shown.

import { withoutNotes } from './headings.ts';
import { nameWords } from './people.ts';
import type { SheetRow } from './table.ts';

export const EMAIL = /^[^\s@]+@[^\s@]+$/;

/** Matches the East Asian scripts whose names put the family name first, with no space after it. */
export const EAST_ASIAN = /^[\p{sc=Han}\p{sc=Hangul}\p{sc=Hiragana}]+$/u;

export const isFullName = (cell: string): boolean =>
  /[\s,]/.test(cell) || (cell.length > 1 && EAST_ASIAN.test(withoutNotes(cell)));

export const filledCells = (rows: readonly SheetRow[], column: number): string[] =>
  rows.flatMap(({ cells }) => cells[column] || []);

/** Collects the nonempty cells of all columns in one pass, because a few very long rows may be mixed with many short ones. */
export function filledColumns(rows: readonly SheetRow[]): string[][] {
  const columns: string[][] = [];
  for (const { cells } of rows)
    for (const [at, cell] of cells.entries()) {
      const column = (columns[at] ??= []);
      if (cell !== '') column.push(cell);
    }
  return columns;
}

export const mostly = (cells: readonly string[], test: (cell: string) => boolean): boolean =>
  cells.filter(test).length > cells.length / 2;

const YES_NO_WORDS = new Set(
  `yes, no, y, n, x, true, false, on, off, maybe, n/a, present, absent, late, attended, attending, not attending,
    checked in, not checked in, accepted, declined, tentative, active, inactive, internal, external, ja, nein, wahr,
    falsch, oui, non, vrai, faux, sí, verdadero, falso, sim, não, verdadeiro, vero, nee, nej, nei, kyllä, ei, tak, nie,
    ano, ne, igen, nem, da, nu, evet, hayır, да, нет, так, ні, ναι, όχι, ya, tidak, có, không, نعم, لا, כן, לא,
    是, 否, 不是, 有, 无, 出席, 缺席, 已签到, 未签到, はい, いいえ, 예, 네, 아니요, 아니오`
    .split(',')
    .map((text) => nameWords(text).join(' ')),
);

/** Checks whether most cells are yes/no words. A few matches are not enough, because some of these words are also names. */
export const areYesOrNo = (cells: readonly string[]): boolean =>
  mostly(
    cells.filter((cell) => /\p{L}/u.test(cell)),
    (cell) => YES_NO_WORDS.has(nameWords(cell).join(' ')),
  );
