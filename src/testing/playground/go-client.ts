// Finds the version of TiKV's Go client that the checks and benchmarks use.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { must } from '../../base/assert.ts';

/** Returns the client-go release that the manual tells users to install. */
export function goClientModule(root: string): string {
  const page = readFileSync(join(root, 'src/manual/playground.md'), 'utf8');
  return must(/`go get (\S+)`/.exec(page)?.[1], 'a line with go get');
}
