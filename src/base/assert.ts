// Runtime assertions. A failed assertion is a bug in Loom: it throws, the node that threw stops, and the journal records
// `node/panicked` with the message. Expected failures are returned as values instead.

export class AssertionFailed extends Error {
  override readonly name = 'AssertionFailed';
}

export function assert(condition: boolean, message: string): asserts condition {
  if (!condition) throw new AssertionFailed(message);
}

/** Returns the value, or throws an error that names what was missing. */
export function must<T>(value: T | null | undefined, what: string): T {
  if (value === null || value === undefined) throw new AssertionFailed(`missing: ${what}`);
  return value;
}

/** Checks that a switch is exhaustive: a new union member without a case does not compile. */
export function assertNever(value: never): never {
  throw new AssertionFailed(`unexpected: ${JSON.stringify(value)}`);
}

/** Returns the error message for any thrown value. */
export const errorText = (error: unknown): string =>
  error instanceof Error ? error.message : String(error);
