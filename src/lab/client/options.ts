// A program in JavaScript can pass any option. Those that a method cannot obey are refused before anything is sent.

import { refused, type Answer } from './answer.ts';

/** The `typeof` of each option's value. */
type OptionTypes = Readonly<Record<string, 'boolean' | 'number' | 'string'>>;

const isOptions = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Null if the method can obey all of these options. */
export function refusal(method: string, given: unknown, known: OptionTypes): Answer<never> | null {
  if (!isOptions(given)) return refused('misuse', `The options of ${method} must be an object.`);
  for (const [name, value] of Object.entries(given)) {
    if (value === undefined) continue;
    if (!Object.hasOwn(known, name)) {
      const names = Object.keys(known).join(', ');
      const remedy = names === '' ? 'It takes no options.' : `Use one of: ${names}.`;
      return refused('misuse', `${method} has no option \`${name}\`. ${remedy}`);
    }
    if (value !== null && typeof value !== known[name])
      return refused('misuse', `The option \`${name}\` of ${method} must be a ${known[name]}.`);
  }
  return null;
}

/**
 * Makes each method of a class refuse options after its last argument, such as `get('a', { store: 's2' })`. Other extra
 * arguments pass, because `map` and `forEach` add their own.
 */
export function refuseExtraOptions(prototype: object, except: readonly string[] = []): void {
  for (const name of Object.getOwnPropertyNames(prototype)) {
    if (name === 'constructor' || except.includes(name)) continue;
    const method = Reflect.get(prototype, name) as (...args: unknown[]) => Promise<Answer<unknown>>;
    Reflect.set(prototype, name, function (this: object, ...args: unknown[]) {
      const extra = args.slice(method.length).find(isOptions);
      const problem = extra === undefined ? null : refusal(name, extra, {});
      return problem === null ? method.apply(this, args) : Promise.resolve(problem);
    });
  }
}
