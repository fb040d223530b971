// Tests what an embedded script says while one of its steps plays.

import { expect, test } from 'vitest';
import { sceneFragment } from '../../../scenes/scene-link.ts';
import { openPage } from '../../../testing/dom/open-page.ts';
import { sceneOf } from '../../../testing/harness/drivers/figure-runs.ts';

test('a playing step shows the headline, and mentions no lesson', async () => {
  const scene = sceneOf({
    format: 'loom/2',
    id: 'failover',
    title: 'Failover',
    seed: 1,
    cluster: { stores: 3 },
    script: [
      { id: 'start', do: ['put ann 1'], say: 'Ann has 1.' },
      { id: 'killed', do: ['kill leader', 'wait 5s'], say: 'Another store leads.' },
    ],
  });
  const page = await openPage(`?embed${sceneFragment(scene)}`, {
    localStorage: {},
    prepare: (window) => void (window.document.documentElement.dataset['embed'] = ''),
  });
  await page.click('Play');
  await page.wait(1000);
  expect(page.texts('.embed-try')).toEqual([expect.stringMatching(/leader/)]);
  expect(page.text()).not.toMatch(/lesson/);
});
