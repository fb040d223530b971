// Tests issuing a stale read from a key's toolbar, the console and the client's form, with a worker and a database per
// node.

import { fromClusterMenu, fromMore, nodeOf, sidePanel, story } from './support/bench.ts';
import { promptOf } from './support/gestures.ts';
import { openStopped, reload } from './support/live-page.ts';
import { expect, test } from './support/test.ts';

test('a follower serves a stale read, before and after a reload', async ({ page }) => {
  await openStopped(page, '?seed=7&host=workers');
  const run = (...lines: string[]): Promise<void> =>
    page.evaluate(async (all) => {
      for (const line of all) await window.lab.run(line);
    }, lines);
  const followerAnswers = async (): Promise<void> => {
    await expect(story(page).getByRole('listitem').first()).toContainText('You asked to read ann');
    await run('wait 500ms');
    await expect(nodeOf(page, 'c1')).toContainText(/100, after \d+\sms/);
    await expect(sidePanel(page)).toContainText(/needed only S\d/);
    const store = /needed only (S\d)/.exec(await sidePanel(page).innerText())?.[1] ?? '';
    await expect(nodeOf(page, store.toLowerCase())).toHaveAccessibleName(/follower/);
  };
  const ann = page.locator('.key-tile[data-key=ann]').first();
  await run('wait 3s', 'try put ann 100', 'wait 1s');

  await fromMore(ann, /Read as of 3\ss ago/);
  await followerAnswers();

  await reload(page);
  await run('stop', 'wait 6s');
  await fromMore(ann, /Choose the age/);
  await page.getByRole('textbox', { name: 'age' }).fill('4 s');
  await page.getByRole('button', { name: 'Send', exact: true }).click();
  await followerAnswers();

  await fromClusterMenu(page, 'Switch stale reads off');
  await page.keyboard.press('Control+k');
  await promptOf(page).fill('read ann --max-stale 3s');
  await expect(page.getByRole('option', { name: /^try read ann --max-stale 3s/ })).toBeVisible();
  await page.keyboard.press('Enter');
  await sidePanel(page).getByRole('button', { name: 'Switch on and read' }).click();
  await followerAnswers();
});
