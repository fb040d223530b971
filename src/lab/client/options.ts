// Validates the arguments and options of client API calls before anything is sent, since a JavaScript program can pass
// anything.
// Untranslated file: Programs get their errors in English, whatever language the page shows.

import { errorAnswer, type Answer } from './answer.ts';
import { isRecord } from '../../base/plain.ts';

/** The `typeof` of each option's value. */
type OptionTypes = Readonly<Record<string, 'boolean' | 'number' | 'string'>>;

/** Returns null if the method supports all of these options. */
export function optionsRefusal(
  method: string,
  given: unknown,
  known: OptionTypes,
): Answer<never> | null {
  if (!isRecord(given)) return errorAnswer('misuse', `The options of ${method} must be an object.`);
  for (const [name, value] of Object.entries(given)) {
    if (value === undefined) continue;
    if (!Object.hasOwn(known, name)) {
      const names = Object.keys(known).join(', ');
      const remedy = names === '' ? 'It takes no options.' : `Use one of: ${names}.`;
      return errorAnswer('misuse', `${method} has no option \`${name}\`. ${remedy}`);
    }
    if (value !== null && typeof value !== known[name])
      return errorAnswer('misuse', `The option \`${name}\` of ${method} must be a ${known[name]}.`);
  }
  return null;
}

/** Returns a warning for invalid `until` options. They are not an error, so that existing programs keep running. */
export function untilWarning(given: unknown): string | null {
  const options = given ?? {};
  const remedy = "To limit the wait, pass an object such as { within: '5s' }.";
  if (!isRecord(options)) return `Loom: until ignores options that are not an object. ${remedy}`;
  const name = Object.keys(options).find((key) => key !== 'within' && options[key] !== undefined);
  return name === undefined ? null : `Loom: until ignores the option \`${name}\`. ${remedy}`;
}

const isText = (value: unknown): boolean => typeof value === 'string';
const isListOf = (fits: (item: unknown) => boolean) => (value: unknown) =>
  Array.isArray(value) && Array.from(value).every(fits);
const isPair = (value: unknown): boolean =>
  isListOf(isText)(value) && (value as unknown[]).length === 2;

const TEXT = { fits: isText, expected: 'a string' };
const PARAMETERS = {
  key: TEXT,
  value: TEXT,
  from: TEXT,
  to: TEXT,
  previous: {
    fits: (value: unknown) => value === null || isText(value),
    expected: 'a string or null',
  },
  limit: { fits: Number.isSafeInteger, expected: 'a whole number' },
  keys: { fits: isListOf(isText), expected: 'an array of strings' },
  pairs: { fits: isListOf(isPair), expected: 'an array of [key, value] strings' },
};

/** A method's parameter names. A trailing `options` parameter is validated by the method itself. */
type Signature = readonly (keyof typeof PARAMETERS | 'options')[];

/** Returns null if the arguments are valid. Extra non-option arguments are allowed, since `map` and `forEach` add some. */
export function argumentRefusal(
  method: string,
  signature: Signature,
  args: unknown[],
): Answer<never> | null {
  for (const [i, name] of signature.entries()) {
    if (name === 'options') return null;
    const { fits, expected } = PARAMETERS[name];
    if (!fits(args[i]))
      return errorAnswer('misuse', `The argument \`${name}\` of ${method} must be ${expected}.`);
  }
  const extra = args.slice(signature.length).find(isRecord);
  return extra === undefined ? null : optionsRefusal(method, extra, {});
}

type Methods<T> = {
  [Name in keyof T]: T[Name] extends (...args: never[]) => unknown ? Name : never;
}[keyof T];

/** Makes each method of a class reject invalid arguments, as in `put('n', 5)` or `get('a', { store: 's2' })`. */
export function checkArguments<T extends object>(
  prototype: T,
  signatures: Readonly<Record<Methods<T>, Signature>>,
): void {
  for (const [name, signature] of Object.entries<Signature>(signatures)) {
    const method = Reflect.get(prototype, name) as (...args: unknown[]) => Promise<Answer<unknown>>;
    Reflect.set(prototype, name, function (this: object, ...args: unknown[]) {
      const problem = argumentRefusal(name, signature, args);
      return problem === null ? method.apply(this, args) : Promise.resolve(problem);
    });
  }
}
