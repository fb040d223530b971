import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { labOf } from '../testing/harness/drivers/lab-of.ts';
import { limitProblem } from '../lab/recording/gate.ts';
import { KEY_BYTES_MAX, SPLIT_REGIONS_MAX } from '../lab/recording/limits.ts';
import { readLimited } from './read-file.ts';

test('a key that is too long and a split too many are refused', async () => {
  const lab = await labOf(1, {});
  await lab.run('wait 5s');
  const split = await lab.run('split m');
  if (!split.ok || split.kind !== 'command') throw new Error('The split was refused.');
  expect(limitProblem(split.command, SPLIT_REGIONS_MAX)?.reason).toContain('10,000 Regions');
  const key = 'k'.repeat(KEY_BYTES_MAX);
  expect((await lab.run(`put ${key} ${key}v`)).ok).toBe(true);
  for (const line of [`put ${key}k 1`, `get ${key}k`, `split ${key}k`])
    expect(await lab.run(line)).toMatchObject({ reason: expect.stringContaining('8,192 bytes') });
});

test('a file over the limit is refused', () => {
  expect(readLimited(import.meta.filename, 10).ok).toBe(false);
  expect(readLimited(import.meta.filename)).toEqual({
    ok: true,
    text: readFileSync(import.meta.filename, 'utf8'),
  });
});
