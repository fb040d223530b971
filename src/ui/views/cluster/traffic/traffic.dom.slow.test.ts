// Tests the traffic controls in the cluster picture, and how it shows load and queues.
// @ci
import { expect, test } from 'vitest';
import { openPage, PHONE } from '../../../../testing/dom/open-page.ts';
import { attributes, openView } from '../../../../testing/dom/view-pages.ts';

test('each control of the traffic changes its own option, and keeps the others', async () => {
  const page = await openView('regions', 'load traffic 20/s --reads 30%', 'wait 100ms');
  expect(page.texts('.traffic-choices [aria-pressed=mixed]')).toEqual(['70% writes', '30% reads']);
  expect(page.texts('.traffic-sender')).toEqual(['c1 wants']);

  for (const [button, line] of [
    ['30% reads', 'traffic 20/s --reads 100%'],
    ['all replicas', 'traffic 20/s --reads 100% --path any'],
    ['one key', 'traffic 20/s --reads 100% --keys one --path any'],
    ['leader', 'traffic 20/s --reads 100% --keys one'],
    ['writes', 'traffic 20/s --keys one'],
    ['all keys', 'traffic 20/s'],
    ['growing keys', 'traffic 20/s --keys growing'],
    ['Stop the traffic', 'stop'],
    ['Start the traffic', 'traffic 20/s --keys growing'],
  ] as const) {
    await page.click(button, { within: page.css('.traffic-card') });
    expect(await page.newCommands(), button).toEqual([`load ${line}`]);
  }
  expect(page.texts('.traffic-choices [aria-pressed=true]')).toEqual([
    'writes',
    'growing keys',
    'leader',
  ]);
});

test('a new rate applies once the key or the pointer is released', async () => {
  const page = await openView('regions', 'load traffic 20/s', 'wait 100ms');
  const slider = page.find('Requests a second');
  expect(slider.getAttribute('aria-valuemax')).toBe('200');

  slider.focus();
  await page.press('{ArrowRight>}');
  expect(page.texts('.traffic-rate')).toEqual(['30 a second']);
  expect(await page.newCommands()).toEqual([]);

  await page.press('{/ArrowRight}');
  expect(await page.newCommands()).toEqual(['load traffic 30/s']);

  await page.drag(page.css('.traffic-rate .slider'), [500, 0], [0, 0]);
  expect(await page.newCommands()).toEqual(['load traffic 10/s']);
});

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

  await page.click('Change the traffic');
  const within = page.css('.traffic-sheet');
  for (const button of ['writes', 'one key', 'Stop the traffic', 'Close'])
    await page.click(button, { within });
  expect(await page.newCommands()).toEqual(['c2: load traffic 20/s --keys one', 'c2: load stop']);
  expect(page.texts('.traffic-sheet')).toEqual([]);
});

test('writes that wait for a key are squares above their store, and the card says what clients skip', async () => {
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
