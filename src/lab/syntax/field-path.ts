// Formats the location of an error in a parsed file, such as `script[2] (elected).expect[0]`, together with its message.

import { t } from '../../language/translate.ts';

export type FieldPath = readonly (string | number)[];

export interface FieldProblem {
  readonly path: FieldPath;
  /** Worded to follow the field's name, as in "is missing. Add it." */
  readonly message: string;
  /** Set if the mistake is in the field's name rather than its value. */
  readonly isInName?: true;
}

export function fieldOf(data: unknown, key: string | number): unknown {
  if (typeof data !== 'object' || data === null) return undefined;
  return Object.hasOwn(data, key) ? (data as Record<string | number, unknown>)[key] : undefined;
}

/** Formats a field path. A list item's ID is added after its index, because the ID is easier to find in the file. */
function pathWords(path: FieldPath, data: unknown): string {
  let words = '';
  let at: unknown = data;
  for (const key of path) {
    at = fieldOf(at, key);
    if (typeof key === 'string') {
      words += words === '' ? key : `.${key}`;
      continue;
    }
    const id = fieldOf(at, 'id');
    words += `[${key}]${typeof id === 'string' ? ` (${id.slice(0, 40)})` : ''}`;
  }
  return words;
}

/** Formats the problem as one sentence that includes its location. */
export function problemWords({ path, message }: FieldProblem, data: unknown): string {
  const place = pathWords(path, data);
  return place === '' ? message : t('{place}: {problem}', { place, problem: message });
}

/** Appends a character position in a console line or an expression, unless `offset` is null. */
export const atCharacter = (problem: string, offset: number | null): string =>
  offset === null
    ? problem
    : t('{problem} (at character {position})', { problem, position: offset + 1 });
