// Runs a subcommand in the test's own process, and collects what it prints.

import { vi } from 'vitest';
import type { ExitError } from '../../../cli/exit-error.ts';
import type { Main } from '../../../cli/program.ts';

export async function outputOf(
  main: Main,
  args: string[],
): Promise<{ code: number; out: string; message: string }> {
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  const { code, message } = await main(args).then(
    (exit) => ({ code: exit ?? 0, message: '' }),
    // Detect an `ExitError` by its code, because the test may have its own copy of the class, which breaks `instanceof`.
    (error: ExitError) => (typeof error.code === 'number' ? error : Promise.reject(error)),
  );
  const out = write.mock.calls.map(([text]) => text).join('');
  write.mockRestore();
  return { code, out, message };
}
