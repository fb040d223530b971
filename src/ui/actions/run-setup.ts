// Runs console lines that Loom itself issues, and marks their commands as setup rather than user actions.

import type { RunAnswer } from '../../lab/verbs/answers.ts';
import type { Mark } from '../../sim/mark.ts';
import type { Live } from '../state/cluster/live.ts';

/** Returns the reason if a line was rejected, or null if all of them ran. */
export async function runSetup(
  { session, source }: Live,
  lines: readonly string[],
  mark?: Mark,
): Promise<string | null> {
  const { readLine } = await import('../../lab/console/console.ts');
  const { consoleNamesIn } = await import('../../lab/console/world-names.ts');
  for (const line of lines) {
    const read = readLine(line, consoleNamesIn(source.live));
    const answer =
      read.ok && read.action.type === 'command'
        ? await session.give(read.action.command, { ...mark, role: 'setup' })
        : ((await session.run(line)) as RunAnswer);
    if (!answer.ok) return answer.reason;
  }
  return null;
}
