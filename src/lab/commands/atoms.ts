// Validation schemas for the basic values in recorded commands: numbers, bytes, node names and labels. Each error message
// is worded to follow the field's name: "`store` must be a whole number from 1 to 9999".

import * as v from 'valibot';
import { isBytes } from '../../base/bytes.ts';
import { t } from '../../language/translate.ts';
import { series } from '../../projections/state/format.ts';
import { TIME_MAX } from '../../sim/recording.ts';
import { parseNodeId } from '../../tikv/ids.ts';

export const integer = (
  min: number,
  max: number,
  message = (): string => t('must be a whole number from {min} to {max}', { min, max }),
) =>
  v.pipe(
    v.number(message),
    v.check((value) => Number.isSafeInteger(value) && value >= min && value <= max, message),
  );

/** A count, or a duration in microseconds, for which `sim/commands` enforces a tighter bound. */
export const count = integer(0, Number.MAX_SAFE_INTEGER);
/** A point in time or a duration. */
export const time = integer(0, TIME_MAX, () => t('must be a time of at most 300 days'));
export const store = integer(1, 9999);
export const region = integer(1, Number.MAX_SAFE_INTEGER);

export const listOf = <Item extends v.GenericSchema>(item: Item, most: number) =>
  v.pipe(
    v.array(item, () => t('must be a list')),
    v.maxLength(most, () => t('can have at most {most} entries', { most })),
  );

export const nonEmptyListOf = <Item extends v.GenericSchema>(
  item: Item,
  most: number,
  empty: () => string,
) => v.pipe(listOf(item, most), v.minLength(1, empty));

export const oneOf = <const Words extends readonly string[]>(words: Words) =>
  v.picklist(words, () => t('must be one of {words}', { words: series(words) }));

export const node = v.pipe(
  v.string(() => t('must name a node')),
  v.check(
    (text) => parseNodeId(text) !== null,
    () => t('must name a node, such as s1, pd1 or c1'),
  ),
);
/** The nodes that missed a command because their host thread died while it ran. */
export const missed = v.exactOptional(v.array(node));

export const bytes = v.pipe(
  v.string(() => t('must be a string of bytes')),
  v.check(isBytes, () => t('must be a string of bytes: every code unit below 256')),
);
/** The maximum number of keys in one split request. */
export const SPLIT_KEYS_MAX = 64;
export const splitKeys = listOf(bytes, SPLIT_KEYS_MAX);

const labelWord = (longest: number) =>
  v.pipe(
    v.string(() => t('must be a word')),
    v.regex(/^[A-Za-z0-9][A-Za-z0-9_.-]*$/, () =>
      t('must be a word of letters, digits, dots and hyphens'),
    ),
    v.maxLength(longest, () => t('can have at most {longest} characters', { longest })),
  );
export const labelValue = labelWord(63);
export const label = v.strictObject({ key: labelWord(31), value: labelValue });
export const labels = listOf(label, 16);

/** A sort key that gives a simulation input's position in the global processing order. */
export const inputKey = v.strictTuple([
  time,
  integer(-1, 1_000_000),
  integer(0, 10_000_000),
  count,
]);
