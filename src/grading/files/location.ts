// Describes where a submission was found: the file, and the sheet, row, link or email within it.

import { t } from '../../language/translate.ts';
import { series } from '../../projections/state/format.ts';

export interface FilePart {
  readonly unit: 'sheet' | 'row' | 'link' | 'mail';
  /** Counted from 1. */
  readonly number: number;
}

export interface Location {
  /** The file's path, including any archives and emails: `class.zip/Ann Lee_101_assignsubmission_file/run.json`. */
  readonly path: string;
  /** The position within the file, outermost part first. Empty if the file is not divided into parts. */
  readonly place: readonly FilePart[];
}

const PART_WORDS: Readonly<Record<FilePart['unit'], (number: number) => string>> = {
  sheet: (number) => t('sheet {number}', { number }),
  row: (number) => t('row {number}', { number }),
  link: (number) => t('link {number}', { number }),
  mail: (number) => t('mail {number}', { number }),
};

/** Formats a position in a file, such as `sheet 2, row 3`. */
export const placeWords = (place: readonly FilePart[]): string =>
  series(place.map(({ unit, number }) => PART_WORDS[unit](number)));

/** Formats a location, such as `class.zip/form.csv, row 3`. */
export const locationWords = ({ path, place }: Location): string =>
  place.length === 0 ? path : series([path, placeWords(place)]);
