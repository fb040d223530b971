// Tests playing a teacher's challenge in the page: its own keys, ordered goals, zones, and a story before it.

import { expect, test } from 'vitest';
import { writeSceneLink } from '../../../scenes/scene-link.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { lastCommands } from '../../../testing/dom/learner-page.ts';
import { openPage } from '../../../testing/dom/open-page.ts';
import { zoneChallenge } from '../../../testing/fixtures/zone-challenge.ts';
import { accepted } from '../../../testing/release/testdata.ts';

const open = (scene: Scene): Promise<DomPage> =>
  openPage(`?storage=memory${accepted(writeSceneLink(scene)).fragment}`);

async function killEast(page: DomPage): Promise<void> {
  await page.click(/^zone east/i, { role: 'button' });
  await page.click('Kill zone east');
}

test('the order of the goals is shown and enforced, after a story with several commands in a line', async () => {
  const script = [{ id: 'start', do: ['kill zone=east', 'restart all'], say: 'The east is back.' }];
  const page = await open(
    zoneChallenge({ budget: { actions: 3 } }, { setup: ['put cart 1'], script }),
  );
  expect(page.texts('.goals li')).toEqual([
    'The east is down, not yet',
    'Then: cart is 2, not yet',
  ]);
  expect(page.text(/^Challenge:/)).not.toMatch(/too early/);

  await page.click('Write cart = 2');
  await page.run('wait 2s');
  expect(page.text(/^Challenge:/)).toMatch(/“cart is 2” was true too early/);

  await page.click('Start again');
  await killEast(page);
  expect(await lastCommands(page, 2)).toEqual(['kill s3', 'kill s6']);
  await page.click('Write cart = 2');
  await page.run('wait 10s');
  expect(page.text(/^Challenge:/)).toMatch(/3 actions.*The shop survived/);
});

test('a replica moves with two clicks', async () => {
  const page = await open(zoneChallenge({ allow: ['operator'] }));
  await page.click('Move a replica');
  await page.click('S3 → S6');
  expect(await lastCommands(page)).toEqual(['operator add transfer-peer r1 s3 s6']);
});

test('the network is partitioned and healed from the toolbar, in one action each', async () => {
  const page = await open(zoneChallenge({ allow: ['partition', 'heal'] }));
  await page.click('Partition');
  for (const store of ['S1', 'S2']) await page.click(store, { role: 'menuitemcheckbox' });
  await page.click('Cut these off from the rest');
  await page.click('Heal the network');
  expect(await lastCommands(page, 2)).toEqual([
    expect.stringMatching(/^partition s1,s2\|s3,/),
    'heal',
  ]);
});

test('a story’s last sentence leaves once the student acts', async () => {
  const script = [
    { id: 'write', do: ['put cart 1'], say: 'The cart is written.' },
    { id: 'well', say: 'All zones are up.' },
  ];
  const scene = zoneChallenge({}, { script });
  const page = await openPage(`?storage=memory&step=2${accepted(writeSceneLink(scene)).fragment}`);
  expect(page.text(/^Challenge:/)).toMatch(/All zones are up/);
  await killEast(page);
  expect(page.text(/^Challenge:/)).not.toMatch(/All zones are up/);
});
