// Runs console lines that the visitor did not ask for, and marks their commands as Loom's setup.

import type { RunAnswer } from '../../lab/verbs/answers.ts';
import type { Mark } from '../../sim/mark.ts';
import type { Live } from '../state/cluster/live.ts';

/** Returns why a line was refused, or null if all have run. */
export async function runSetup(
  { session, source }: Live,
  lines: readonly string[],
  mark?: Mark,
): Promise<string | null> {
  const { readLine } = await import('../../lab/console/console.ts');
  const { namesIn } = await import('../../lab/console/world-names.ts');
  for (const line of lines) {
    const read = readLine(line, namesIn(source.live));
    const answer =
      read.ok && read.action.type === 'command'
        ? await session.give(read.action.command, { ...mark, role: 'setup' })
        : ((await session.run(line)) as RunAnswer);
    if (!answer.ok) return answer.reason;
  }
  return null;
}
