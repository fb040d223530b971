// Helpers for parsing command-line options and for exiting early with an error message.

import { parseArgs, type ParseArgsConfig } from 'node:util';
import { errorText } from '../base/assert.ts';
import { safeLines } from '../base/printable.ts';
import type { Read } from '../lab/recording/recording-format.ts';

/** Exits with a message. The code is 1 if the run failed, and 2 for a usage error. */
export class ExitError extends Error {
  readonly code: 1 | 2;

  constructor(code: 1 | 2, message: string) {
    super(message);
    this.code = code;
  }
}

export const usageError = (message: string): ExitError => new ExitError(2, message);

/** Exits with a usage error if a check has found a problem. */
export function rejectProblem(problem: string | null): void {
  if (problem !== null) throw usageError(problem);
}

type Options = NonNullable<ParseArgsConfig['options']>;

/** Parses the options and any number of positional arguments. */
export function parseOptions<const T extends Options>(
  args: readonly string[],
  options: T,
  usage: string,
) {
  try {
    return parseArgs({ args: [...args], options, allowPositionals: true });
  } catch (error) {
    throw usageError(`${(error as Error).message}\n\n${usage}`);
  }
}

/** Parses the options and exactly one name. `missing` is the error message for a missing name. */
export function readOptions<const T extends Options>(
  args: readonly string[],
  options: T,
  usage: string,
  missing: string,
) {
  const { values, positionals } = parseOptions(args, options, usage);
  const [name = '', extra] = positionals;
  if (extra !== undefined) throw usageError(`Unknown option ${extra}.\n\n${usage}`);
  if (name === '') throw usageError(`${missing}\n\n${usage}`);
  return { ...values, name };
}

/** Runs work that can fail for reasons outside Loom's control, and reports a failure without a stack trace. */
export async function orExit<T>(work: () => T | Promise<T>, what?: string): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof ExitError) throw error;
    const reason = errorText(error);
    throw new ExitError(1, what === undefined ? reason : `${what}: ${reason}`);
  }
}

/** Exits if reading failed. The message may quote untrusted text, so its control characters are escaped. */
export function orRefuse<Found>(source: string, read: Read<Found>): Found {
  if (!read.ok) throw usageError(safeLines(`${source}: ${read.reason}`));
  return read;
}
