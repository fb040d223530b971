// Tests the layout of the rule exercises, and that the layout checks really detect problems.

import { builtInExercises } from '../src/exercises/catalog.ts';
import { serveCardsLesson } from './support/cards-lesson.ts';
import type { LayoutFaultKind } from './support/layout-faults.ts';
import { faultsNow, sweepRule } from './support/sweep.ts';
import { expect, test } from './support/test.ts';
import { openMoment } from './support/moments.ts';

// All exercises share the same screens, so test only two: the widest log diagram and a timestamp diagram.
for (const exercise of builtInExercises().filter(
  ({ name }) => name === 'fit' || name === 'conflict',
))
  test(`the rule screens of ${exercise.name} fit every size`, async ({ page }) => {
    expect(await sweepRule(page, exercise)).toEqual([]);
  });

const LAYOUT_BUGS: readonly [kind: LayoutFaultKind, css: string, finding: RegExp][] = [
  ['overlapping cards', '.replica-card { inset: 300px !important }', /Store 1.* and .*Store 2/],
  ['clipped text', '.lesson-head { height: 10px; overflow: hidden }', /cut off by lesson-head/],
  ['clipped text', '.lesson-head { margin-top: -50px }', /runs into lesson-head/],
  ['hidden control', '.learn-parts { translate: 200px }', /Workbench” is cut off/],
  ['hidden control', '.answers::after { content: ""; position: fixed; inset: 0 }', /is covered/],
  ['missing cluster', '.cluster-picture { display: none }', /no picture/],
  ['missing cluster', '.stage { flex: 0 0 40px }', /has only \d+ by 40 pixels/],
];

test('each layout check detects a deliberately broken layout', async ({ page }) => {
  const scene = new URLSearchParams(await serveCardsLesson(page)).get('scene')!;
  await openMoment(page, { scene, place: 'question=2' });
  expect(await faultsNow(page)).toEqual([]);
  for (const [kind, css, finding] of LAYOUT_BUGS) {
    const style = await page.addStyleTag({ content: css });
    const found = await faultsNow(page);
    expect(found, css).toContainEqual({ kind, what: expect.stringMatching(finding) });
    await style.evaluate((element: Element) => element.remove());
  }
});
