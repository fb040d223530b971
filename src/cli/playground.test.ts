// Tests the error messages of `loom playground` when it cannot start.

import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runPlayground } from './playground.ts';

test.each([
  ['--port 70000', '--port must be at most 65535'],
  ['--pds 2', 'PD has 1, 3 or 5 members'],
  ['--stores 0', 'A cluster starts with 1 to 7 stores'],
  ['--set no.such=1', 'There is no setting no.such'],
  ['--gc-life-time soon', 'such as 30s or 10m'],
  ['--save no/such/folder.json', 'Cannot write no/such/folder.json'],
])('%s is refused', async (options, words) => {
  await expect(runPlayground(['--port', '0', ...options.split(' ')])).rejects.toThrow(words);
});

test('a port that is in use is reported with a suggestion, and nothing is saved', async () => {
  const taken = createServer().listen(0, '127.0.0.1');
  await once(taken, 'listening');
  const { port } = taken.address() as AddressInfo;
  const file = join(tmpdir(), `loom-${crypto.randomUUID()}.json`);
  await expect(
    runPlayground(['--port', `${port}`, '--save', file]).finally(() => taken.close()),
  ).rejects.toThrow(new RegExp(`Port ${port} is in use.*--port 0`));
  expect(existsSync(file)).toBe(false);
});
