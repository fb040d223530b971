// Tests the keyboard shortcuts that inject faults.
// @ci
import { expect, test } from 'vitest';
import { openPage } from '../../../testing/dom/open-page.ts';

test('a fault’s key acts on the selection, or else picks up a tool that asks for its target', async () => {
  const page = await openPage('?seed=1&storage=memory');
  await page.run('wait 1s');
  // In these key sequences, a space means waiting for the page to settle.
  const cases = [
    ['2 k', 'kill s2'],
    ['r', 'restart s2'],
    ['3 e', 'campaign s3 r1'],
    ['u3', 'disk s3 slow 200ms'],
    ['j21', 'skew s2 250ms'],
    ['s3', 'latency s1 s3 400ms jitter 10ms'],
    ['o32', 'loss s3 s2 20%'],
    ['fq3 3{Escape}', 'pause s3', 'resume s3'],
    ['kk2 x', 'isolate s2'],
    ['h', 'heal'],
    ['r', 'kill s1'],
  ];

  for (const [keys = '', ...commands] of cases) {
    for (const burst of keys.split(' ')) await page.press(burst);
    expect(await page.newCommands(), keys).toEqual(commands);
  }
});

test('Shift keeps a tool active for one more target', async () => {
  const page = await openPage('?seed=1&storage=memory');

  await page.press('k{Shift>}');
  expect(page.text('Notices')).toContain('Kill: choose a store, a client or PD.');
  await page.click(page.css('[data-node=s3]'));
  await page.press('{/Shift}');
  await page.click(page.css('[data-node=c1]'));
  await page.click(page.css('[data-node=s2]'));
  expect(await page.newCommands()).toEqual(['kill s3', 'kill c1']);
  expect(page.text(page.css('.job-title'))).toBe('Store 2');
});
