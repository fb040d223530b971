// Tests that the transfer button of a teacher's challenge uses the challenge's own accounts.

import { expect, test } from 'vitest';
import { sceneFragment } from '../../../scenes/scene-link.ts';
import { lastCommands } from '../../../testing/dom/learner-page.ts';
import { openPage } from '../../../testing/dom/open-page.ts';
import { zoneChallenge } from '../../../testing/fixtures/zone-challenge.ts';

test.each([
  ['Move some money.', 'c1: Move 30', 'move 30 ann zoe as A'],
  ['Kill S2, and move 20 from Zoe to Ann.', 'c1: Move 20 from zoe to ann', 'move 20 zoe ann as A'],
])('for the task “%s”, “%s” uses the script’s own accounts', async (task, button, line) => {
  const script = [{ id: 'start', do: ['put ann 100', 'put zoe 100'], say: 'Both have 100.' }];
  const scene = zoneChallenge({ task, allow: ['move'] }, { api: 'txn', script });
  const page = await openPage(`?storage=memory${sceneFragment(scene)}`);
  await page.click(button);
  expect(await lastCommands(page)).toEqual([line]);
});
