// The command line of `npm run storm` and `npm run bench`: options, --help and exit codes.

import { ExitError } from './exit-error.ts';

/** Runs `main`, which returns the exit code: 0 for success, 1 for a failure. A bad command line prints the usage and gives 2. */
export async function runProgram(
  usage: string,
  main: (args: string[]) => Promise<number>,
): Promise<void> {
  const args = process.argv.slice(2);
  if (args.includes('--help') || args.includes('-h')) return say(usage);
  try {
    process.exitCode = await main(args);
  } catch (error) {
    if (!(error instanceof ExitError) && !isUnread(error)) throw error;
    process.stderr.write(`${error.message}\n\n${usage}`);
    process.exitCode = 2;
  }
}

/** True for the errors of `parseArgs`, whose message says what is wrong. */
const isUnread = (error: unknown): error is TypeError =>
  error instanceof TypeError &&
  'code' in error &&
  typeof error.code === 'string' &&
  error.code.startsWith('ERR_PARSE_ARGS');

export const say = (text: string): void => void process.stdout.write(`${text}\n`);

/** The option's value as a whole number. */
export function wholeNumber(option: string, text: string, least = 0): number {
  const number = /^\d{1,9}$/.test(text) ? Number(text) : -1;
  if (number < least)
    throw new ExitError(
      2,
      `--${option} must be a whole number of at least ${least}, not \`${text}\`.`,
    );
  return number;
}
