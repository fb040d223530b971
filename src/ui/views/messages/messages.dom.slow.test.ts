// Tests the Messages view, a space-time diagram: its range of time, selecting events, and exporting.
// @ci
import { expect, test } from 'vitest';
import { afterKeys, clickInView, openView } from '../../../testing/dom/view-pages.ts';

const WRITES = ['put ann 1', 'wait 1s', 'put bob 2', 'wait 1s'];

test('fields, buttons and keys change the range of time, until it follows the playhead again', async () => {
  const page = await openView('messages', ...WRITES);
  const range = () =>
    [...page.css('.st-range').querySelectorAll('input')].map(({ value }) => Number(value));
  const follows = () => page.css('.st-follow').getAttribute('aria-pressed');
  const newest = range();

  await page.fill('From, in seconds', '3', { role: 'textbox' });
  await page.press('{Enter}');
  await page.fill('To, in seconds', '3.4', { role: 'textbox' });
  for (const [button, from, to] of [
    ['Later', 3.2, 3.6],
    ['Zoom in', 3.3, 3.5],
    ['Earlier', 3.2, 3.4],
    ['Zoom out', 3.1, 3.5],
  ] as const) {
    await page.click(button, { within: page.css('.st-range') });
    expect(range(), button).toEqual([from, to]);
  }

  page.css('.st-picture').focus();
  expect(await afterKeys(page, '+ -', range)).toEqual([
    [3.2, 3.4],
    [3.1, 3.5],
  ]);

  await page.press('{Control>}+{/Control}{Meta>}+{/Meta}{Alt>}+{/Alt}');
  expect(range()).toEqual([3.1, 3.5]);

  // When one end of the range reaches the other, it pushes that end along.
  await page.fill('From, in seconds', '3.5', { role: 'textbox' });
  await page.press('{Enter}');
  expect(range()).toEqual([3.5, 3.9]);
  await page.fill('To, in seconds', '3.5', { role: 'textbox' });
  await page.press('{Enter}');
  expect(range()).toEqual([3.1, 3.5]);

  await page.drag(page.css('.st-picture'), [700, 100], [400, 100]);
  expect(range()[0]).toBeGreaterThan(3.1);
  expect(range()[1]).toBeLessThan(3.5);
  expect(follows()).toBe('false');

  const draggedLeftward = range();
  for (const [end, seconds] of Object.entries({ From: '3.1', To: '3.5' })) {
    await page.fill(`${end}, in seconds`, seconds, { role: 'textbox' });
    await page.press('{Enter}');
  }
  await page.drag(page.css('.st-picture'), [400, 100], [700, 100]);
  expect(range()).toEqual(draggedLeftward);

  await page.click(page.css('.st-follow'));
  expect([follows(), range()]).toEqual(['true', newest]);

  await page.click(page.css('.st-follow'));
  expect([follows(), range()]).toEqual(['false', newest]);
});

test('keys select an event of one operation, and only what came before it stays solid', async () => {
  const page = await openView('messages', ...WRITES);
  const selected = () => page.texts('.st-figure[aria-selected=true]').join();
  await page.fill(page.css('.st-focus'), 'Operation 2: write bob = 2');
  page.css('.st-picture').focus();

  const asked = 'c1: write bob = 2';
  const sent = 'c1 to PD: timestamp';
  expect(await afterKeys(page, 'Home ArrowDown ArrowLeft ArrowUp ArrowRight', selected)).toEqual([
    asked,
    sent,
    asked,
    asked,
    sent,
  ]);
  expect(page.texts('.st-figure:not([data-faint])')).toEqual([sent, asked]);
  expect(page.texts('.st-panel button')).toEqual(['Why?', 'Operation 2 only']);

  await page.press('{End}');
  expect(page.texts('.st-figure:not([data-faint])')).toEqual(
    expect.arrayContaining(['c1 to S1: put bob', 'S1: 8 committed']),
  );
  expect(page.css('.st-follow').getAttribute('aria-pressed')).toBe('false');

  await page.drag(page.css('.st-picture'), [0, 0]);
  expect([selected(), page.css('.st-follow').getAttribute('aria-pressed')]).toEqual(['', 'true']);

  await page.fill(page.css('.st-focus'), 'Everything');
  page.css('.st-picture').focus();
  await page.press('{End}');
  await page.click('Operation 2 only', { within: page.css('.st-panel') });
  expect(page.css('.st-focus')).toHaveProperty('value', '{"type":"operation","op":2}');
});

test('Heartbeats draws the routine messages, and hides them again', async () => {
  const page = await openView('messages');

  await clickInView(page, 'Heartbeats');
  expect(page.texts('.st-figure')).toContain('S1 to S2: heartbeat');

  await clickInView(page, 'Heartbeats');
  expect(page.texts('.st-figure')).not.toContain('S1 to S2: heartbeat');
  expect(page.text(page.css('.picture-head'))).toMatch(/\d+ routine messages hidden/);
});

test('Export saves the messages for Mermaid, and the journal for Perfetto', async () => {
  const page = await openView('messages');
  for (const format of [/Mermaid/, /Perfetto trace/]) {
    await page.click('Share', { role: 'button' });
    await page.click(/^Export/, { role: 'menuitem' });
    await page.click(format, { role: 'button' });
  }

  expect(page.downloads.map(({ name }) => name)).toEqual(['loom.mmd', 'loom-trace.json']);
  expect(await page.downloads[0]!.text()).toMatch(/sequenceDiagram.*vote granted/s);
  expect(JSON.parse(await page.downloads[1]!.text())).toHaveProperty('traceEvents.10');
});
