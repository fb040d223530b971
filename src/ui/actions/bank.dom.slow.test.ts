// Tests the bank demo in the page: its transfers, and killing a client partway through a commit.
// @ci
import { expect, test } from 'vitest';
import { openPage } from '../../testing/dom/open-page.ts';

async function openBank() {
  const page = await openPage('?bank&seed=1&storage=memory');
  const setup = await page.newCommands();
  await page.run('stop');
  return { page, setup };
}

test('the bank opens two accounts, and suggests one transfer and then two at once', async () => {
  const { page, setup } = await openBank();
  expect(setup.join()).toMatch(/^join c2,.*put ann 100.*put bob 100.*split bob --txn/);
  expect(page.texts('.totals div')).toEqual(['Total 100 + 100 = 200']);

  await page.click('Move 30 from ann to bob');
  expect(await page.newCommands()).toEqual(['move 30 ann bob as A']);

  await page.run('stop', 'wait 2s');
  await page.click('Both clients at once');
  expect(await page.newCommands()).toEqual(['move 30 ann bob as B', 'c2: move 30 ann bob as C']);
  expect(page.lab.status().playing).toBe(false);

  // ann has only 10 left, so the next transfer goes from bob to ann.
  await page.run('wait 5s');
  await page.press('m');
  expect((await page.newCommands()).join()).toMatch(/^move 30 bob ann/);
});

test('killing a client at a step runs a transfer, and first cleans up after its last death', async () => {
  const { page } = await openBank();
  const openPlaces = async () => {
    await page.user.pointer({ keys: '[MouseRight]', target: page.css('[data-node=c2]') });
    await page.settle();
    await page.click(/^Kill it during/, { role: 'menuitem' });
  };
  const killAt = async (place: RegExp) => {
    await page.click(place);
    return (await page.newCommands()).map((line) => line.replace(/ as \w+$/, ''));
  };

  await openPlaces();
  expect(await killAt(/^Kill c2 before ann/)).toEqual([
    'kill c2 at before-primary-commit',
    'c2: move 30 ann bob',
  ]);
  expect(page.lab.status().playing).toBe(true);

  await page.run('stop', 'wait 1s');
  await page.click(page.css('main [data-txn]'));
  await page.click('Kill c2 at a step');
  expect(await killAt(/^Kill c2 between/)).toEqual([
    'restart c2',
    'read ann bob',
    'kill c2 at between-locks',
    'c2: move 30 ann bob',
  ]);

  await openPlaces();
  expect(await killAt(/^Kill c2 between/)).toEqual(['disarm c2']);
});
