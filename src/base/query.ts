// Reads the query of an address that a person may have typed. A program writes a space as `+`, but a person means plus.

/** Splits a query string into its `name=value` pairs, without decoding them. */
export const pairsOf = (search: string): string[] =>
  search.replace(/^\?/, '').split('&').filter(Boolean);

export const nameOfPair = (pair: string): string => decodeValue(pair.split('=', 1)[0] ?? '');

/** Decodes a value as it stands in a query. Unlike `decodeURIComponent`, it accepts a stray `%`. */
export const decodeValue = (value: string): string =>
  value.replaceAll('+', ' ').replace(/(?:%[\da-f]{2})+/gi, (escapes) => {
    try {
      return decodeURIComponent(escapes);
    } catch {
      return '\uFFFD';
    }
  });

/** Whether a value has a space that is not written as `+`. A browser turns a typed space into `%20`. */
export const hasTypedSpace = (value: string): boolean => / |%20/.test(value);

/** Prepares a query for `URLSearchParams`. A `+` is a plus sign in a value that writes its spaces in another way. */
export const withPlusSigns = (search: string): string =>
  pairsOf(search)
    .map((pair) => (hasTypedSpace(pair) ? pair.replaceAll('+', '%2B') : pair))
    .join('&');

/** Matches a value that has only what a program's form encoding writes, in which `+` is always a space. */
const FORM_ENCODED = /^(?:[\w.*~+-]|%(?!20)[\da-f]{2})*$/i;

/** Returns a parameter's undecoded value if a person typed it with a `+`, which can then be a space or a plus sign. */
export function typedWithPlus(search: string, name: string): string | undefined {
  const pair = pairsOf(search).find((each) => nameOfPair(each) === name) ?? '';
  const value = pair.slice(pair.indexOf('=') + 1);
  return value.includes('+') && !FORM_ENCODED.test(value) ? value : undefined;
}
