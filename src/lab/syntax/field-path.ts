// Names a place in a file's data, such as `script[2] (elected).expect[0]`, and the problem that is there.

import { t } from '../../language/translate.ts';

export type FieldPath = readonly (string | number)[];

export interface FieldProblem {
  readonly path: FieldPath;
  /** It follows the name of the field: "is missing. Add it." */
  readonly message: string;
}

export function fieldOf(data: unknown, key: string | number): unknown {
  if (typeof data !== 'object' || data === null) return undefined;
  return Object.hasOwn(data, key) ? (data as Record<string | number, unknown>)[key] : undefined;
}

/** An item that has an id is also named by it, because that is easier to find than its position. */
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

/** The problem as one sentence with its place. */
export function problemWords({ path, message }: FieldProblem, data: unknown): string {
  const place = pathWords(path, data);
  return place === '' ? message : t('{place}: {problem}', { place, problem: message });
}

/** A problem at an offset in a console line or an expression. Null means that it has no single place. */
export const atCharacter = (problem: string, offset: number | null): string =>
  offset === null
    ? problem
    : t('{problem} (at character {position})', { problem, position: offset + 1 });
