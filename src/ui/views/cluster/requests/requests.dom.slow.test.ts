// Tests the Requests control, both for Requests and for traffic, and the card of its clients.
// @ci
import { expect, test } from 'vitest';
import { openPage, PHONE } from '../../../../testing/dom/open-page.ts';
import { attributes, openView } from '../../../../testing/dom/view-pages.ts';

type Page = Awaited<ReturnType<typeof openPage>>;

async function choose(page: Page, option: string): Promise<void> {
  await page.click(/^Kind of requests: /);
  await page.click(option, { within: page.css('.requests-menu') });
}

async function slideBy(page: Page, keys: string): Promise<void> {
  page.find('Requests a second').focus();
  await page.press(keys);
}

const rateOn = (page: Page): string[] => page.texts('.requests-rate > [aria-hidden]');

test('one choice starts Requests, whose clients share a card, and the slider turns them off', async () => {
  const page = await openView('regions');
  expect(rateOn(page)).toEqual(['off']);
  expect(page.texts('.actor .step-chip')).toEqual(['Write or read']);

  await choose(page, 'one account');
  expect(rateOn(page)).toEqual(['3 a second']);
  await slideBy(page, '{End}');
  await page.run('wait 5s');
  expect(rateOn(page)).toEqual(['5 a second']);
  expect(page.texts('.requests-done')).toEqual([expect.stringMatching(/^[\d.]+ get done$/)]);
  expect(attributes(page, '.senders button', 'data-node')).toEqual(['c2', 'c3', 'c4']);
  expect(page.texts('.senders p')[0]).toMatch(/^all use ann/);

  await page.run('kill c3', 'wait 100ms');
  // Right after a fault there is no average yet, and the last second's figure is still too low to be green.
  expect(page.texts('.curve-figures dd')[0]).toMatch(/^[12] a second$/);
  expect(page.texts('.curve-figures [data-done]')).toEqual([]);
  expect(attributes(page, '.senders button', 'data-node')).toEqual(['c2', 'c4']);
  await slideBy(page, '{Home}');
  await page.run('wait 100ms');
  expect(rateOn(page)).toEqual(['off']);
  expect(page.texts('.senders')).toEqual([]);
  expect(page.texts('.requests-choice')).toEqual(['one account']);
});

test('a refused change says why, and the slider returns', async () => {
  const page = await openView('regions', 'requests keys 2/s', 'wait 100ms', 'pause c2');
  await slideBy(page, '{Home}');
  await page.wait(1200, 200);
  expect(page.texts('.notice-bar').join()).toContain('c2 is paused.');
  expect(rateOn(page)).toEqual(['2 a second']);
});

test('each choice for the traffic changes its own option, and keeps the others', async () => {
  const page = await openView('regions', 'load traffic 20/s --reads 30%', 'wait 100ms');
  expect(page.has('Kind of requests: 30% reads · all keys')).toBe(true);

  for (const [option, line] of [
    ['reads', 'traffic 20/s --reads 100%'],
    ['all replicas', 'traffic 20/s --reads 100% --path any'],
    ['one key', 'traffic 20/s --reads 100% --keys one --path any'],
    ['leader', 'traffic 20/s --reads 100% --keys one'],
    ['writes', 'traffic 20/s --keys one'],
    ['growing keys', 'traffic 20/s --keys growing'],
  ] as const) {
    await choose(page, option);
    expect(await page.newCommands(), option).toEqual([`load ${line}`]);
  }
  await slideBy(page, '{Home}');
  expect(await page.newCommands()).toEqual(['load stop']);
  await choose(page, 'writes');
  expect(await page.newCommands()).toEqual(['load traffic 20/s --keys growing']);
});

test('a new rate applies once the key or the pointer is released', async () => {
  const page = await openView('regions', 'load traffic 20/s', 'wait 100ms');
  expect(page.find('Requests a second').getAttribute('aria-valuemax')).toBe('200');

  await slideBy(page, '{ArrowRight>}');
  expect(rateOn(page)).toEqual(['30 a second']);
  expect(await page.newCommands()).toEqual([]);

  await page.press('{/ArrowRight}');
  expect(await page.newCommands()).toEqual(['load traffic 30/s']);

  await page.drag(page.css('.requests-fields .slider'), [500, 0], [0, 0]);
  expect(await page.newCommands()).toEqual(['load stop']);
});

/** Makes new elements report a phone's width, because the picture measures its own element rather than the window. */
function narrowElements({ document }: Window): void {
  const create = document.createElement.bind(document);
  document.createElement = (tag: string) =>
    Object.defineProperty(create(tag), 'clientWidth', { value: PHONE.width });
}

test('on a phone, a sheet changes the traffic of the client that sends it', async () => {
  const page = await openPage('?seed=1&storage=memory&bench=regions&clients=2', {
    size: PHONE,
    prepare: narrowElements,
  });
  await page.run('wait 2s', 'c2: load traffic 20/s', 'wait 100ms');
  await page.newCommands();

  await page.click('Requests: 20 a second');
  await choose(page, 'one key');
  await slideBy(page, '{Home}');
  await page.click('Close', { within: page.css('.requests-sheet') });
  expect(await page.newCommands()).toEqual(['c2: load traffic 20/s --keys one', 'c2: load stop']);
  expect(page.texts('.requests-sheet')).toEqual([]);
});

test('Traffic first says that the user’s own cluster is waiting', async () => {
  const page = await openView('regions');
  await page.click('Traffic', { within: page.css('.requests-card') });
  expect(page.texts('.job-headline')).toEqual(['Your own cluster is waiting.']);
  await page.run('wait 21s');
  expect(page.texts('.job-headline')).toEqual(['The cluster keeps up.']);
});
