// A sample of the layout sweep, and the proof that its checks can fail. layout.slow.spec.ts is the whole sweep.

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { FaultKind } from './support/layout-faults.ts';
import { faultsWith, MOMENTS, openMoment, sweep } from './support/sweep.ts';
import { expect, test } from './support/test.ts';

test('a sample of the lessons and challenges fits every size with every panel', async ({
  page,
}) => {
  // The same sources always draw the same sample, and every change draws another.
  const build = readFileSync(new URL('../dist/.sources', import.meta.url));
  const drawn = createHash('sha256').update(build).digest().readUInt16BE();
  const number = Number(process.env['LOOM_SAMPLE'] ?? drawn) % MOMENTS.length;
  const moment = MOMENTS[number];
  if (moment === undefined) throw new Error('LOOM_SAMPLE must be a whole number, such as 12.');
  const name = `LOOM_SAMPLE=${number}: ${moment.name}`;
  console.log(`Layout sample ${name}`);
  expect(await sweep(page, moment), name).toEqual([]);
});

const DAMAGE: readonly [kind: FaultKind, css: string, finding: RegExp][] = [
  ['overlapping cards', '.learn-card { transform: translate(300px, 300px) }', /S1.* and .*S2/],
  ['clipped text', '.lesson-head { height: 10px; overflow: hidden }', /cut off by lesson-head/],
  ['clipped text', '.lesson-head { margin-top: -50px }', /runs into lesson-head/],
  ['hidden control', '.learn-parts { translate: 200px }', /All tools” is cut off/],
  ['hidden control', '.answers::after { content: ""; position: fixed; inset: 0 }', /is covered/],
  ['missing cluster', '.card-ring { display: none }', /no picture/],
  ['missing cluster', '.card-stage { flex: 0 0 40px }', /has only \d+ by 40 pixels/],
];

test('each check of the sweep notices its kind of damage', async ({ page }) => {
  const moment = MOMENTS.find(({ name }) => name.startsWith('who-can-win at question'));
  const inspector = await openMoment(page, moment!);
  expect(await faultsWith(inspector)).toEqual([]);
  for (const [kind, css, finding] of DAMAGE) {
    const style = await page.addStyleTag({ content: css });
    const found = await faultsWith(inspector);
    expect(found, css).toContainEqual({ kind, what: expect.stringMatching(finding) });
    await style.evaluate((element: Element) => element.remove());
  }
});
