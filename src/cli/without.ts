// `loom run --without N`: omits one command from a recording, and reports what difference that makes.

import { changeProblem, numberedCommands } from '../lab/what-if/change.ts';
import { whatIf, whatIfLines, type WhatIf } from '../lab/what-if/what-if.ts';
import type { Recording } from '../sim/recording.ts';
import { usageError } from './exit-error.ts';

/** The maximum number of commands to list in an error message. */
const LISTED_MAX = 40;

/** Parses the 1-based argument of `--without` into a command index. */
export function readWithout(text: string): number {
  if (/^\d{1,9}$/.test(text) && Number(text) > 0) return Number(text) - 1;
  throw usageError(
    `--without takes the number of a command, counted from 1, not ${text}. To list them, use --commands.`,
  );
}

export async function runWithout(
  recording: Recording,
  index: number,
  onProgress: (share: number) => void,
): Promise<WhatIf & { readonly lines: readonly string[] }> {
  const change = { type: 'remove', index } as const;
  const problem = changeProblem(recording, change);
  if (problem !== null) {
    const commands = numberedCommands(recording);
    const list = commands.length > LISTED_MAX ? ['To list them, use --commands.'] : commands;
    throw usageError([`--without ${index + 1}: ${problem}`, ...list].join('\n'));
  }
  const compared = await whatIf(recording, change, { onProgress });
  return { ...compared, lines: whatIfLines(recording, compared) };
}
