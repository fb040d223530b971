// Tests zones in the cluster picture: creating a three-zone cluster, changing zones from menus, and a lesson's control
// for the latency between two zones.

import { chooseEntry, fromMore, fromClusterMenu, nodeOf } from './support/bench.ts';
import { commands, linesSince } from './support/gestures.ts';
import { openStopped, run } from './support/live-page.ts';
import { axeFindings } from './support/screen-page.ts';
import { faultsAtEverySize } from './support/sweep.ts';
import { expect, test, type Page } from './support/test.ts';
import { labOfRecording } from '../src/testing/harness/drivers/lab-of.ts';
import { SCENE_FILE } from '../src/scenes/scene-reader.ts';
import { readData } from '../src/scenes/file-format.ts';
import { sceneFragment } from '../src/scenes/scene-link.ts';

const zoneLink = (page: Page) =>
  page.getByRole('button', { name: /^Links between zones west and east/ });
const item = (page: Page, name: RegExp) => page.getByRole('menuitem', { name });

async function finishCommand(page: Page, rest: string): Promise<void> {
  await expect(page.getByRole('dialog').getByRole('combobox')).toBeFocused();
  await page.keyboard.type(`${rest}\n`);
  await expect(page.getByRole('dialog')).toBeHidden();
}

test('a new cluster has three zones, which can be changed from menus and survive a reload', async ({
  page,
}) => {
  await openStopped(page, '?seed=7&host=workers');
  await fromClusterMenu(page, 'New cluster');
  await page.getByRole('radio', { name: '3 zones' }).check({ force: true });
  await expect(page.getByRole('dialog')).toContainText('2 of a Region’s 3 replicas');
  await page.getByLabel(/^Seed/).fill('11');
  await page.getByRole('button', { name: 'Create' }).click();
  await expect(zoneLink(page)).toHaveText('to west: 80 ms each way');
  await page.evaluate(() => window.lab.stop());
  await run(page, 'wait 3s');
  expect(await axeFindings(page)).toEqual([]);
  const before = (await commands(page)).length;
  await zoneLink(page).press('Enter');
  await item(page, /^Cut all/).press('Enter');
  await expect(zoneLink(page)).toHaveText('to west: cut');
  await expect(zoneLink(page)).toBeFocused();
  for (const name of [/^Reconnect/, /^150/, /^Another/]) {
    await zoneLink(page).click();
    await item(page, name).click();
  }
  await finishCommand(page, '90ms');
  await nodeOf(page, 'c2').click({ button: 'right' });
  await chooseEntry(page, /another zone/i);
  await finishCommand(page, 'east');
  await nodeOf(page, 's2').click({ button: 'right' });
  await chooseEntry(page, /zone west/i);
  expect(await linesSince(page, before, 6)).toEqual([
    'partition s1,pd1,c1|s3,c3',
    'heal',
    'latency zone=west zone=east 150ms',
    'latency zone=west zone=east 90ms',
    'store label c2 zone=east',
    'store label s2 zone=west',
  ]);
  await run(page, 'c2: put ann 1');
  await run(page, 'wait 2s');
  const text = await page.evaluate(() => window.lab.export());
  expect((await labOfRecording(text)).hash()).toBe(await page.evaluate(() => window.lab.hash()));
  await page.reload();
  await expect(zoneLink(page)).toHaveText('to west: 90 ms each way');
  expect(await page.evaluate(() => window.lab.run('zones'))).toMatchObject({
    text: expect.stringContaining('Zone east: S3, c2 and c3'),
  });
});

test('the first zone starts far from the other stores, its arrow changes the latency, and Undo reverts it', async ({
  page,
}) => {
  await openStopped(page, '?seed=7&host=one&storage=memory');
  await run(page, 'wait 4s');
  const before = await commands(page);
  await fromMore(nodeOf(page, 's3'), 'Zone east');
  const way = page.getByRole('button', { name: /^Links between zone east and/ });
  await expect(way).toHaveText('to east: 80 ms each way');
  await way.click();
  await expect(page.getByRole('menu')).toContainText('Links between zone east and');
  await chooseEntry(page, /^150/);
  await expect(way).toHaveText('to east: 150 ms each way');
  await page.keyboard.press('Control+z');
  await expect(way).toHaveText('to east: 80 ms each way');
  await page.keyboard.press('Control+z');
  await expect.poll(() => commands(page)).toEqual(before);
});

test('in a lesson, the latency between two zones can be dragged', async ({ page }) => {
  const handle = {
    name: '$ocean',
    on: 'zones:west-east',
    values: ['partition zone=west|zone=east', 'heal'],
    label: ['Cut', 'Open'],
    do: ['{{$ocean}}'],
  };
  const read = readData(SCENE_FILE, {
    format: 'loom/1',
    id: 'ocean',
    title: 'The ocean',
    seed: 7,
    cluster: { stores: 3, config: { 'network.zones': 3 } },
    picture: 'zones',
    script: [
      {
        id: 'far',
        until: '4s',
        title: 'East is far.',
        say: 'S3 is in the east.',
        try: { say: 'Cut the link.', handles: [handle], do: ['wait 100ms'] },
      },
    ],
  });
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  await page.goto(`./?host=one&storage=memory&step=1${sceneFragment(read.scene)}`);
  for (const words of ['cut', '80 ms each way']) {
    await zoneLink(page).click();
    await expect(zoneLink(page)).toHaveText(`to west: ${words}`);
  }
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('three zones stay readable, and two can be cut apart by touch', async ({ page }) => {
    await openStopped(page, '?seed=7&host=one&storage=memory&zones=3');
    await run(page, 'wait 4s');
    const way = page.getByRole('button', { name: /^Links between zones central and east/ });
    await way.tap();
    await item(page, /^Cut all/).tap();
    await expect(way).toHaveText('to central: cut');
    expect(await faultsAtEverySize(page)).toEqual([]);
  });
});
