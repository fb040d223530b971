// Tests what an embedded script says while one of its steps plays.

import { expect, test } from 'vitest';
import { sceneFragment } from '../../../scenes/scene-link.ts';
import { openPage } from '../../../testing/dom/open-page.ts';
import { sceneOf } from '../../../testing/harness/drivers/figure-runs.ts';

function openFailover() {
  const scene = sceneOf({
    format: 'loom/2',
    id: 'failover',
    title: 'Failover',
    seed: 1,
    cluster: { stores: 3 },
    script: [
      { id: 'start', do: ['put ann 1'], say: 'Ann has 1.' },
      { id: 'killed', do: ['kill leader', 'wait 5s'], say: 'Another store leads.' },
      { id: 'written', do: ['put ann 2', 'wait 1s'], say: 'Ann has 2.' },
    ],
  });
  return openPage(`?embed${sceneFragment(scene)}`, {
    localStorage: {},
    prepare: (window) => void (window.document.documentElement.dataset['embed'] = ''),
  });
}

test('a playing step shows the headline, and mentions no lesson', async () => {
  const page = await openFailover();
  await page.click('Play');
  await page.wait(1000);
  expect(page.texts('.embed-try')).toEqual([expect.stringMatching(/leader/)]);
  expect(page.text()).not.toMatch(/lesson/);
});

test('Page Down in the middle of a step stops at that step’s sentence', async () => {
  const page = await openFailover();
  for (const [position, sentence] of [
    ['1.05', 'Another store leads.'],
    ['2.5', 'Ann has 2.'],
  ] as const) {
    await page.fill('Playhead', position);
    expect(page.text()).not.toContain(sentence);
    await page.press('{PageDown}');
    expect([page.texts('.embed-reason'), page.texts('.embed-try')]).toEqual([[sentence], []]);
  }
});

test('PD stays in the picture in the middle of a step', async () => {
  const page = await openFailover();
  expect(page.has(/^Placement driver/)).toBe(true);
  await page.fill('Playhead', '1.05');
  expect(page.has(/^Placement driver/)).toBe(true);
});
