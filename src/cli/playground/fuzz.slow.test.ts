// Runs the playground fuzzer. `LOOM_FUZZ=20` runs 20 seeds, and makes each run longer.

import { writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fuzz } from '../../testing/playground/fuzz.ts';

const wanted = Number(process.env['LOOM_FUZZ'] ?? 0);
const seeds = Array.from({ length: wanted || 1 }, (_, i) => i + 1);
const requests = wanted === 0 ? 400 : 3000;

test.each(seeds)(
  'seed %i: no request stops a node, and every recording replays',
  async (seed) => {
    const { recorded, problems, files } = await fuzz(seed, requests);
    const stem = join(tmpdir(), `loom-fuzz-${seed}`);
    if (problems.length > 0)
      files.forEach((file, i) => writeFileSync(`${stem}.${i + 1}.json`, file));
    expect(problems, `The recordings are ${stem}.*.json`).toEqual([]);
    expect(recorded).toBeGreaterThan(requests / 10);
  },
  300_000,
);
