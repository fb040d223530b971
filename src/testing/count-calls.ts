// Measures work without a clock, by having V8 count the calls of every function, including callbacks. Loops inside
// built-in functions such as `includes` are not counted.

import { Session } from 'node:inspector/promises';

/** Counts how often `work` calls each of Loom's functions, by file, name and position. */
export async function countCalls(work: () => unknown): Promise<Map<string, number>> {
  const session = new Session();
  session.connect();
  try {
    await session.post('Profiler.enable');
    await session.post('Profiler.startPreciseCoverage', { callCount: true });
    await work();
    const { result } = await session.post('Profiler.takePreciseCoverage');
    const calls = new Map<string, number>();
    for (const { url, functions } of result) {
      const file = /\/src\/(.*\.ts)$/.exec(url)?.[1];
      for (const { functionName, ranges } of file === undefined ? [] : functions)
        calls.set(`${file} ${functionName}@${ranges[0]?.startOffset}`, ranges[0]?.count ?? 0);
    }
    return calls;
  } finally {
    session.disconnect();
  }
}
