// Tests that the client form sends the request that its fields describe.
// @ci
import { expect, test } from 'vitest';
import { openPage } from '../../../testing/dom/open-page.ts';

async function openForm(query = '') {
  const page = await openPage(`?seed=1&storage=memory${query}`);
  await page.run('wait 1s', 'join c2');
  await page.newCommands();
  await page.press('w');
  const type = (label: string, text: string) => page.fill(label, text, { role: 'textbox' });
  const choose = async (label: string, option: string) => {
    page.find(label, { role: 'combobox' }).focus();
    await page.press('{Enter}');
    await page.click(option, { role: 'option' });
  };
  const send = async () => {
    await page.click(page.css('.client-form [type=submit]'));
    return (await page.newCommands()).at(-1);
  };
  return { page, type, choose, send };
}

test('the form sends its fields, keeps them, and counts the value up', async () => {
  const { page, type, choose, send } = await openForm('&client.raw-keys=true');

  await type('key', 'a\\x00');
  expect(await send()).toBe("put 'a\\x00' 50");

  await page.press('w');
  await choose('Operation', 'cas');
  await type('only if it is', '7');
  expect(await send()).toBe("cas 'a\\x00' 7 51");

  await page.press('w');
  await choose('Operation', 'scan');
  await type('before key', 'm');
  await choose('Read path', 'read index');
  expect(await send()).toBe("scan 'a\\x00' m limit 20 --path read-index");
});

test('a stale read has the age, client and store that were chosen', async () => {
  const { type, choose, send } = await openForm();

  await choose('Operation', 'read --stale');
  await type('age', '2s');
  await choose('Store', 'at S3');
  await choose('Client', 'Client c2');
  expect(await send()).toBe('c2: read ann --stale 2s --store s3');
});
