// Runs a command-line program: handles `--help` and exit codes, and prints errors without a stack trace.

import { takeEncodingOption } from './encoding-option.ts';
import { ExitError, usageError } from './exit-error.ts';
import { forgetInputs } from './overwrite.ts';

/** A program's entry point. It resolves to the exit code, or to nothing for exit code 0. */
export type Main = (args: string[]) => Promise<number | void>;

/** Runs `main` and sets the exit code: 0 for success, 1 for a failure, 2 for a bad command line. */
export async function runProgram(
  usage: string,
  main: Main,
  args = process.argv.slice(2),
): Promise<void> {
  process.exitCode = 0;
  forgetInputs();
  if (args.includes('--help') || args.includes('-h')) return say(usage);
  try {
    process.exitCode = (await main(takeEncodingOption(args))) ?? 0;
  } catch (error) {
    const exit = isParseArgsError(error) ? usageError(`${error.message}\n\n${usage}`) : error;
    if (!(exit instanceof ExitError)) throw exit;
    if (exit.message !== '') process.stderr.write(`${exit.message}\n`);
    process.exitCode = exit.code;
  }
}

/** Checks for an error thrown by `parseArgs`, whose message can be shown to the user. */
const isParseArgsError = (error: unknown): error is TypeError =>
  error instanceof TypeError &&
  'code' in error &&
  typeof error.code === 'string' &&
  error.code.startsWith('ERR_PARSE_ARGS');

export const say = (text: string): void => void process.stdout.write(`${text}\n`);

/** Replaces non-breaking spaces, which a terminal does not need, so that a search for `156 ms` matches. */
export const withPlainSpaces = (text: string): string => text.replaceAll('\u00a0', ' ');

/** Parses an option's value as an integer of at least `least`. */
export function wholeNumber(option: string, text: string, least = 0): number {
  const number = /^\d{1,9}$/.test(text) ? Number(text) : -1;
  if (number < least)
    throw usageError(`--${option} must be a whole number of at least ${least}, not \`${text}\`.`);
  return number;
}
