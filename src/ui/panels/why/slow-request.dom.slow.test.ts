// Tests the way from the typical time to the trace of a slow request, and back out of that trace.

import { expect, test } from 'vitest';
import { openPage } from '../../../testing/dom/open-page.ts';

const PHONE = { width: 390, height: 780 };

test('Trace a slow request finds one that is older than the last seconds', async () => {
  const page = await openPage('?bench&seed=1&storage=memory');
  await page.run('wait 3s', 'requests transfers 2/s', 'wait 2300ms', 'kill leader', 'wait 14s');
  const { seconds } = (await page.lab.state()).traffic;
  const [worst] = seconds.toSorted((a, b) => (b.p99 ?? 0) - (a.p99 ?? 0));
  await page.click(/^Typical time, /);
  await page.click('Trace a slow request');
  expect(page.window.location.search).toContain(`trace=op-${worst!.slowest}`);
  expect(page.text(page.css('.why-sentence'))).toMatch(/^You killed S\d/);
});

test('a group of retries has the color of its longest wait', async () => {
  const page = await openPage('?bench=trace&seed=1&storage=memory');
  await page.run('wait 3s', 'put ann 1', 'wait 1s', 'put ann 2');
  await page.run('wait 170ms', 'kill leader');
  await page.run('wait 5s');
  expect(page.texts('.trace-bar-legend > span').join()).toContain('waiting for a majority');
  expect(page.css('[data-kind=retries] .span-bar').getAttribute('data-tone')).toBe('fault');
});

test('closing a trace on a phone keeps the view, and closes the sheet', async () => {
  const page = await openPage('?bench&seed=1&storage=memory', { size: PHONE });
  await page.run('wait 3s', 'requests transfers 2/s', 'wait 5s');
  await page.click(/^Typical time, /);
  await page.click('Trace a slow request');
  await page.click(page.css('.view-menu'));
  await page.click(/^Transactions/, { role: 'menuitemradio' });
  await page.click('Close the trace');
  expect(page.text(page.css('.view-menu'))).toBe('Transactions');
  expect(page.texts('.bench-headline')).toHaveLength(1);
});

test('on a phone, the headline names what opens behind it', async () => {
  const page = await openPage('?bench&seed=1&storage=memory', { size: PHONE });
  expect(page.texts('.bench-headline small')).toEqual(['Events']);
  await page.click(page.css('.bench-headline'));
  expect(page.has('All events')).toBe(true);
});
