// Tests playing the “Keep up” challenge, in which the learner spreads load across stores.

import { expect, test } from 'vitest';
import { openPage } from '../../../testing/dom/open-page.ts';

test('Keep up shows each Region’s load, and credits the move that PD made', async () => {
  const page = await openPage('?scene=keep-up&step=2&storage=memory');
  expect(page.texts('.referee[data-neutral]')).toEqual(['Referee: the goal is not met yet']);
  expect(page.texts('.curve-label[data-move]')).toEqual([]);

  await page.click('Pause');
  await page.run('split lin', 'wait 1s');
  await page.click('Move a leader');
  const rows = page.texts('.leader-moves');
  expect(rows).toHaveLength(6);
  expect(rows[1]).toMatch(/^ali until ana ?\d\/s on S\d/);

  await page.click(/^ali until ana, .* → S2$/);
  await page.run('wait 20s');
  expect(page.texts('.challenge-because').at(-1)).toMatch(
    /^The split of .* PD moved the leader of .* Your move of “ali until ana” changed little/,
  );
  expect(page.texts('.curve-label[data-move]')).toEqual([expect.stringMatching(/^PD: /)]);
  expect(page.texts('.referee:not([data-neutral])')).toEqual(['Referee: the goal is met']);
}, 120_000);
