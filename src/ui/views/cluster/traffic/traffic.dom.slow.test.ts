// Tests how the cluster picture shows load and queues.
// @ci
import { expect, test } from 'vitest';
import { openPage } from '../../../../testing/dom/open-page.ts';
import { attributes, openView } from '../../../../testing/dom/view-pages.ts';

test('an overloaded leader has the only queue, and its followers are half busy with copying', async () => {
  const page = await openView(
    'regions',
    'config set cpu.request-time 100',
    'load traffic 20/s',
    'wait 3s',
  );

  expect(page.texts('.store-bar')).toEqual(['100%', '50%', '50%']);
  expect(attributes(page, '.store-bar[data-of=s2] i', 'style')).toEqual([
    'width: 0%;',
    'width: 50%;',
  ]);
  expect(page.texts('.store-bar [data-full]')).toEqual(['100%']);
  expect(page.texts('.store-queue')).toEqual([expect.stringMatching(/^\d+ wait/), '', '']);
  expect(page.texts('.row-head .remark')).toEqual(['serving', 'copying', 'copying']);
  // Allow 9 to 11, because jitter can shift a response into a neighboring second.
  expect(page.texts('.replica-note [data-kind=rate]')).toEqual([
    expect.stringMatching(/^serves (9|10|11) a second/),
    'copies 10 a second',
    'copies 10 a second',
  ]);

  await page.run('split-at-leader r1 joe', 'wait 3s');
  await page.click('before joe: open this Region');
  await page.wait(800, 200);
  expect(page.texts('.replica-note [data-kind=rate]')).toEqual([]);
  expect(page.texts('.key-tile code')).toContain('abe');
});

test('writes that wait for a key are squares above their store, and the control says what clients skip', async () => {
  const page = await openView('regions', 'config set cpu.request-time 20', 'load traffic 10/s');
  await page.run('wait 2s');
  expect(page.texts('.traffic-skipped')).toEqual(['']);

  await page.run('load traffic 60/s --keys one', 'wait 3s');
  const [label = ''] = page.texts('.key-count');
  expect(label).toMatch(/^[23]\d wait for ann$/);
  const squares = attributes(page, '.key-squares', 'd').map((d) => d!.split('z').length - 1);
  expect(squares).toEqual([parseInt(label), 0, 0]);
  expect(attributes(page, '.store-bar', 'aria-label')[0]).toContain(label);
  expect(attributes(page, '.store-pile', 'tabindex')).toEqual(['0', null, null]);
  expect(page.find(/^4\d(.s| a second) skipped/).title).toContain('still unanswered');
});

const asEmbed = ({ document }: Window): void =>
  void (document.documentElement.dataset['embed'] = '');

test.each([
  ['Present', 'present', {}],
  ['an embed', 'embed', { prepare: asEmbed }],
])(
  '%s shows the queue and the skipped requests, but has no Why to open',
  async (_, mode, options) => {
    const page = await openPage(`?${mode}&storage=memory&scene=regions-opening&step=3`, options);
    expect(page.texts('.traffic-count')).toEqual([expect.stringContaining('skipped')]);
    expect(page.texts('.store-pile')).toContainEqual(expect.stringMatching(/^\d+ wait$/));
    expect(page.texts('.traffic-why')).toEqual([]);
  },
);
