// Tests each action on a store, link, message or data item through every control that offers it. Also tests the action
// bar.

import { expect, test, type Locator, type Page } from './support/test.ts';
import { SAME_LINES } from '../src/testing/fixtures/same-line.ts';
import {
  doEach,
  openTableCluster,
  type PerformAction,
  type TestedAction,
  type InputMethods,
} from './support/action-table.ts';
import {
  byPalette,
  fromBar,
  fromClusterMenu,
  fromMore,
  menuEntry,
  showView,
  sidePanel,
  noticeBar,
  story,
  entityToolbar,
} from './support/bench.ts';
import {
  card,
  fromContextMenu,
  chooseByKey,
  commands,
  lane,
  linesSince,
  messageInList,
  press,
  messageRowOf,
  square,
  type,
} from './support/gestures.ts';
import { run } from './support/live-page.ts';
import { axeFindings } from './support/screen-page.ts';
import { settled } from './support/settled.ts';

test.describe.configure({ timeout: 480_000 });

const storyText = (words: RegExp) => (page: Page) => story(page).getByText(words).first();

const onBar = (page: Page, name: string) =>
  entityToolbar(page).getByRole('button', { name, exact: true });

/** The ways to trigger an action that is both on a node's toolbar and in its context menu. */
const viaToolbar = (node: string, label: string): InputMethods => ({
  button: (page) => fromBar(card(page, node), label),
  menu: (page) => fromContextMenu(page, card(page, node), label),
});

/** Like `viaToolbar`, but for an item in the toolbar's More menu. */
const viaMoreMenu = (node: string, label: string | RegExp): InputMethods => ({
  button: (page) => fromMore(card(page, node), label),
  menu: (page) => fromContextMenu(page, card(page, node), label),
});

const keys =
  (pressed: string): PerformAction =>
  (page) =>
    press(page, pressed);

const NODES: readonly TestedAction[] = [
  {
    name: 'kill a store',
    ...viaToolbar('s2', 'Kill'),
    key: keys('k 2'),
    event: { type: 'node/killed', node: 's2', why: 'command' },
    look: (page) => page.getByRole('button', { name: /^S2, down/ }),
  },
  {
    name: 'restart',
    ...viaToolbar('s2', 'Restart'),
    key: keys('2 r'),
    event: { type: 'node/booted', node: 's2', incarnation: 2 },
    look: (page) => page.getByRole('button', { name: /^S2, follower/ }),
  },
  {
    name: 'pause',
    ...viaToolbar('s2', 'Pause node'),
    key: keys('f 2'),
    event: { type: 'node/paused', node: 's2' },
    look: (page) => page.getByRole('button', { name: /^S2, .*paused/ }),
  },
  {
    name: 'resume',
    ...viaToolbar('s2', 'Resume'),
    key: keys('2 f'),
    event: { type: 'node/resumed', node: 's2' },
    look: (page) => page.getByRole('button', { name: /^S2, follower/ }),
  },
  {
    name: 'destroy',
    ...viaMoreMenu('s2', 'Destroy'),
    event: { type: 'node/destroyed', node: 's2' },
    look: storyText(/destroyed S2/),
  },
  { name: 'campaign', ...viaMoreMenu('s2', 'Start an election'), key: keys('2 e') },
  {
    name: 'slow disk',
    ...viaMoreMenu('s2', /^Slow U/),
    key: keys('u 2'),
    event: { type: 'disk/fault-set', node: 's2' },
    look: storyText(/disk/),
  },
  ...(['Full', 'Stuck', 'Lying'] as const).map((label): TestedAction => ({
    name: `${label.toLowerCase()} disk`,
    ...viaMoreMenu('s2', label),
    event: { type: 'disk/fault-set', fault: { type: label.toLowerCase() } },
  })),
  { name: 'mend a disk', ...viaMoreMenu('s2', 'Repair the disk'), key: keys('Shift+H') },
  { name: 'clock that drifts', ...viaMoreMenu('s3', /^Clock gains 10\sms/) },
  {
    name: 'clock ahead',
    ...viaMoreMenu('s3', 'Skew its clock'),
    key: keys('j 3'),
    event: { type: 'node/clock-set', node: 's3', offset: 250_000 },
    look: storyText(/clock/),
  },
];

/** Cuts a link by selecting its cell in the Links panel and pressing X. */
const cutSquare: PerformAction = async (page) => {
  await square(page, 's1>s2').press('Enter');
  await page.keyboard.press('x');
};

/** The ways to trigger an action on the link between two stores: its toolbar, its menu, and the stores' number keys. */
const onLink = (label: string, key: string): InputMethods => ({
  button: async (page) => {
    await lane(page, 's1-s2').dispatchEvent('click');
    await onBar(page, label).click();
  },
  menu: (page) => fromContextMenu(page, lane(page, 's1-s2'), label),
  key: keys(`${key} 1 2`),
});

/** Fills in a link's settings, which must already be open. */
async function setLink(page: Page): Promise<void> {
  const numbers = {
    'Latency, ms': '40',
    'Jitter, up or down, ms': '5',
    'Lost, %': '10',
    'Duplicated, %': '1',
    'Reordered, %': '2.5',
  };
  for (const [name, value] of Object.entries(numbers))
    await page.getByRole('spinbutton', { name, exact: true }).fill(value);
  await page.getByRole('button', { name: 'Set', exact: true }).click();
}

const isCut = (page: Page) => page.getByRole('gridcell', { name: 'S1 to S2, cut' });

const LINKS: readonly TestedAction[] = [
  {
    name: 'cut a link, both ways',
    needsLinks: true,
    ...onLink('Cut', ''),
    key: async (page) => {
      await chooseByKey(page, card(page, 's1'), 'Cut a link to…');
      await expect(noticeBar(page)).toContainText('choose the other end of the link from S1');
      await press(page, '2');
    },
    event: { type: 'network/cut', from: 's2', to: 's1' },
    look: isCut,
  },
  {
    name: 'cut a link, one way',
    button: (page) => fromBar(square(page, 's1>s2'), 'Cut'),
    menu: (page) => fromContextMenu(page, lane(page, 's1-s2'), 'Cut only S1 to S2'),
    key: cutSquare,
    event: { type: 'network/cut', from: 's1', to: 's2' },
    look: isCut,
  },
  {
    name: 'open a link, one way',
    button: (page) => fromBar(square(page, 's1>s2'), 'Reconnect'),
    menu: (page) => fromContextMenu(page, lane(page, 's1-s2'), 'Reconnect S1 to S2'),
    key: cutSquare,
    event: { type: 'network/healed', from: 's1', to: 's2' },
    look: (page) => page.getByRole('gridcell', { name: /^S1 to S2, .*a second/ }),
  },
  {
    name: 'drawing across squares cuts them',
    lines: ['cut s1 s2', 'cut s1 s3'],
    button: async (page) => {
      await square(page, 's1>s2').hover();
      await page.mouse.down();
      await square(page, 's1>s3').hover();
      await page.mouse.up();
    },
    event: { type: 'network/cut', from: 's1', to: 's3' },
    look: (page) => page.getByRole('gridcell', { name: 'S1 to S3, cut' }),
  },
  {
    name: 'isolate',
    ...viaToolbar('s1', 'Cut off'),
    key: keys('x 1'),
    event: { type: 'network/cut', from: 's1', to: 's2' },
    look: storyText(/cut.*S1/),
  },
  {
    name: 'slow link',
    ...onLink('Slow', 's'),
    event: { type: 'network/link-set', from: 's1', to: 's2', latency: 400_000 },
    look: (page) => page.locator('.link-square[data-way="s1>s2"][data-slow=true]'),
  },
  { name: 'normal latency', ...onLink('Normal speed', 's') },
  {
    name: 'lossy link',
    ...onLink('Lossy', 'o'),
    event: { type: 'network/link-set', from: 's2', to: 's1', lossPerMillion: 200_000 },
    look: (page) => page.locator('.link-square[data-way="s1>s2"][data-lossy=true]'),
  },
  { name: 'lose nothing', ...onLink('No loss', 'o') },
  {
    name: 'everything about a link',
    button: async (page) => {
      await square(page, 's1>s2').focus();
      await page.getByRole('button', { name: 'Change…' }).click();
      await setLink(page);
    },
    menu: async (page) => {
      await fromContextMenu(page, square(page, 's1>s2'), 'Latency, jitter and loss…');
      await setLink(page);
    },
    key: async (page) => {
      await chooseByKey(page, square(page, 's1>s2'), 'Latency, jitter and loss…');
      await setLink(page);
    },
  },
  {
    name: 'a link as ready settings have it, both ways',
    lines: [
      'link s1 s2 40ms jitter 10ms loss 5% duplicate 1% reorder 2%',
      'link s2 s1 40ms jitter 10ms loss 5% duplicate 1% reorder 2%',
    ],
    button: async (page) => {
      await square(page, 's1>s2').focus();
      await page.getByRole('button', { name: 'Change…' }).click();
      await page.getByRole('button', { name: /^Lossy Wi-Fi/ }).click();
      await page.getByRole('spinbutton', { name: 'Latency, ms' }).fill('40');
      await page.getByRole('button', { name: 'both ways' }).click();
      await page.getByRole('button', { name: 'Set', exact: true }).click();
    },
    event: { type: 'network/link-set', from: 's2', to: 's1', duplicatePerMillion: 10_000 },
  },
  {
    name: 'heal all',
    menu: (page) => fromClusterMenu(page, 'Heal everything'),
    key: keys('h'),
    event: { type: 'network/healed', from: 's1', to: 's2' },
  },
  {
    name: 'heal one',
    ...viaToolbar('s1', 'Reconnect'),
    key: keys('x 1'),
  },
];

/** Selects a message in the list, and clicks an action on its toolbar. */
async function onRow(row: Locator, label: string): Promise<void> {
  await row.click();
  const bar = sidePanel(row.page()).getByRole('toolbar');
  const isOnBar = ['Drop', 'Hold', 'Release', 'Delay'].includes(label);
  await bar.getByRole('button', { name: isOnBar ? label : 'More', exact: true }).click();
  if (!isOnBar) await menuEntry(row.page(), label).click();
}

const viaRowToolbar =
  (label: string): PerformAction =>
  (page, message) =>
    onRow(messageRowOf(page, message), label);

/** Performs an action on a message through its row's context menu. */
const viaRowMenu =
  (word: string | RegExp): PerformAction =>
  (page, message) =>
    fromContextMenu(page, messageRowOf(page, message), word);

/** Holds or releases all messages of one kind, using the list row for a heartbeat from the leader to S1. */
function forMessageKind(word: string): Required<InputMethods> {
  const row = async (page: Page) => {
    await messageInList(page, word.startsWith('Release') ? 'held' : 'flying');
    return page
      .locator('.message-row')
      .filter({ hasText: /MsgHeartbeat.*S3.*S1/ })
      .first();
  };
  return {
    button: async (page) => onRow(await row(page), word),
    menu: async (page) => fromContextMenu(page, await row(page), word),
    key: async (page) => chooseByKey(page, await row(page), word),
  };
}

const MESSAGES: readonly TestedAction[] = [
  {
    name: 'drop',
    button: viaRowToolbar('Drop'),
    menu: viaRowMenu(/^Drop/),
    key: async (page, message) => {
      await messageRowOf(page, message).click();
      await press(page, 'd');
    },
    event: { type: 'network/lost', sent: 'MESSAGE', reason: 'dropped' },
    look: (page, message) =>
      page.locator(`[data-message="${message}"][data-state=lost]`).getByText(/dropped/),
  },
  {
    name: 'duplicate',
    button: viaRowToolbar('Duplicate'),
    menu: viaRowMenu('Duplicate'),
    event: { type: 'network/duplicated', sent: 'MESSAGE' },
    look: (page, message) => page.locator(`.message-row[data-message="${message}/2"]`),
  },
  {
    name: 'delay',
    button: viaRowToolbar('Delay'),
    menu: viaRowMenu(/^Delay/),
    event: { type: 'network/rescheduled', sent: 'MESSAGE' },
    look: (page, message) => messageRowOf(page, message).getByText('delayed: arrives in'),
  },
  {
    name: 'deliver now',
    button: viaRowToolbar('Deliver now'),
    wait: '1ms',
    event: { type: 'network/delivered', sent: 'MESSAGE' },
    menu: viaRowMenu('Deliver now'),
  },
  {
    name: 'hold',
    button: viaRowToolbar('Hold'),
    menu: viaRowMenu('Hold'),
    wait: '100ms',
    event: { type: 'network/held', sent: 'MESSAGE' },
    look: (page, message) =>
      page.locator(`.flight-mark[data-message="${message}"][aria-label$=held]`),
  },
  {
    name: 'release',
    button: viaRowToolbar('Release'),
    menu: viaRowMenu('Release'),
    event: { type: 'network/rescheduled', sent: 'MESSAGE' },
    look: (page, message) => messageRowOf(page, message).getByText('released: arrives in'),
  },
  {
    name: 'hold a kind',
    ...forMessageKind('Hold every MsgHeartbeat'),
    wait: '1s',
    event: { type: 'network/held' },
    look: (page) => page.locator('.message-row[data-state=held]').first(),
  },
  { name: 'hold a kind of one store', ...forMessageKind('Hold every MsgHeartbeat from S3') },
  { name: 'hold a kind to one store', ...forMessageKind('Hold every MsgHeartbeat to S1') },
  {
    name: 'release a kind',
    ...forMessageKind('Release every MsgHeartbeat from S3'),
    event: { type: 'network/rescheduled' },
  },
  {
    name: 'hold all',
    button: async (page) => {
      await messageInList(page);
      await page.getByRole('button', { name: 'Hold all' }).click();
    },
    key: async (page) => {
      await messageInList(page);
      await page.getByRole('button', { name: 'Hold all' }).focus();
      await page.keyboard.press('Enter');
    },
  },
  {
    name: 'release all',
    button: (page) => sidePanel(page).getByRole('button', { name: 'Release all' }).click(),
    key: keys('Shift+H'),
  },
];

const DATA: readonly TestedAction[] = [
  {
    name: 'put',
    lines: ['put ann 43 --txn'],
    button: async (page) => {
      await card(page, 'c1').click();
      await page.getByRole('textbox', { name: 'key' }).fill('ann');
      await page.getByRole('textbox', { name: 'value' }).fill('43');
      await page.getByRole('button', { name: 'Send', exact: true }).click();
    },
    key: async (page) => {
      await press(page, 'w');
      await expect(page.getByRole('textbox', { name: 'key' })).toBeFocused();
      await page.keyboard.type('ann');
      await page.keyboard.press('Tab');
      await page.keyboard.press('ControlOrMeta+a');
      await page.keyboard.type('43');
      await page.keyboard.press('Enter');
    },
  },
];

const TABLES = { stores: NODES, links: LINKS, 'messages and data': [...DATA, ...MESSAGES] };
for (const [name, actions] of Object.entries(TABLES)) {
  test(`actions on ${name} work with one input method each @ci`, ({ page }) =>
    doEach(page, actions, 'one'));
  test(`actions on ${name} work with all other input methods`, ({ page }) =>
    doEach(page, actions, 'others'));
}

test('typed commands are recorded as the expected lines', async ({ page }) => {
  await openTableCluster(page);
  const message = await messageInList(page);
  const typed = ['put', 'cut a link, one way', 'slow disk', 'drop', 'hold a kind', 'kill PD'];
  for (const name of typed) {
    const row = SAME_LINES.find((each) => each.name === name);
    const here = (line = '') => line.replace('MESSAGE', message);
    const before = (await commands(page)).length;
    await type(page, here(row?.line));
    // Unlike the table's cluster in Node, a new cluster in the page has transactional keys.
    const recorded = name === 'put' ? 'put ann 43 --txn' : (row?.recorded ?? row?.line);
    expect(await linesSince(page, before)).toEqual([here(recorded)]);
  }
});

test('the toolbar shows an action’s cost, and handles shortcuts only while it is visible', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await openTableCluster(page);
  for (const line of ['put ann 1', 'put bob 2', 'wait 1s', 'kill s2']) await run(page, line);
  for (const node of ['s1', 's2', 'pd1', 's3']) {
    await card(page, node).click({ position: { x: 20, y: 20 } });
    await expect(entityToolbar(page)).toHaveAccessibleName(
      RegExp(`for ${node.replace('pd1', 'pd')}`, 'i'),
    );
  }
  await onBar(page, 'Kill').hover();
  await expect(sidePanel(page)).toContainText(
    'If you kill S3, Region 1 stops: 1 of 3 is not a majority.',
  );
  await onBar(page, 'More').click();
  await menuEntry(page, 'Remove').click();
  await menuEntry(page, 'Retire').hover({ force: true });
  await expect(page.getByRole('tooltip')).toContainText('Add a store first.');
  expect(await axeFindings(page, page.getByRole('menu'))).toEqual([]);
  await page.keyboard.press('Escape');
  expect(await axeFindings(page, sidePanel(page))).toEqual([]);
  await page.setViewportSize({ width: 1280, height: 720 });
  await expect(entityToolbar(page)).toBeInViewport({ ratio: 1 });

  await page.locator('.stage').click({ position: { x: 4, y: 90 } });
  await expect(entityToolbar(page)).toBeHidden();
  await card(page, 's1').dblclick({ position: { x: 20, y: 20 } });
  await expect(sidePanel(page)).toContainText('Store 1');

  // Once the “Why?” panel is open, nothing is selected, so pressing K prompts for a target.
  const before = (await commands(page)).length;
  await fromBar(card(page, 'c1'), 'Why?');
  await expect(entityToolbar(page)).toBeHidden();
  await press(page, 'k');
  await expect(noticeBar(page)).toContainText('Kill: choose a store, a client or PD.');
  await card(page, 's1').hover();
  await expect(page.locator('main')).toContainText('If you kill S1, Region 1 stops');
  await press(page, 'Escape');
  await page.getByRole('button', { name: 'Course', exact: true }).click();
  await press(page, 'r Shift+H');
  await page.goBack();
  expect(await commands(page)).toHaveLength(before);

  const region = page.locator('main [data-region="1"]').first();
  await fromBar(region, 'Split');
  await linesSince(page, before);
  await run(page, 'wait 3s');
  await fromBar(region, 'Merge into…');
  // Wait for the split animation to end, because the toolbar keeps moving until then.
  await settled(page);
  await menuEntry(page, 'Merge into Region').click();
  expect(await linesSince(page, before, 2)).toEqual([
    expect.stringMatching(/split.* bob/),
    expect.stringMatching(/merge/),
  ]);
});

test('a cluster created after the bank defaults to put instead of move', async ({ page }) => {
  await openTableCluster(page);
  const operation = page.getByRole('combobox', { name: 'Operation' });
  await byPalette(page, 'Open the bank');
  await expect(page.locator('main [data-key=ann]').first()).toBeVisible();
  await press(page, 'w');
  await expect(operation).toHaveText('move');
  await fromClusterMenu(page, 'New cluster');
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Create|^Start/ })
    .click();
  await expect(page.getByRole('dialog')).toBeHidden();
  await expect(card(page, 's1')).toBeVisible();
  await press(page, 'w');
  await expect(operation).toHaveText('put');
});

test('a key’s toolbar keeps the key raw or transactional when writing it, even if it is long and binary', async ({
  page,
}) => {
  await openTableCluster(page, '&api=raw');
  const key = `'\\x00\\xff${'k'.repeat(70)} '`;
  for (const line of [`put ${key} 1`, 'begin', `put ${key} 50`, 'put zoe 5', 'commit', 'wait 2s'])
    await run(page, line);
  await showView(page, 'Keys');
  const row = (space: string) => page.locator(`.keys-row[data-key*="kkk"][data-space="${space}"]`);
  for (const [space, action, field, lines] of [
    ['raw', 'Write', 'value', [`put ${key} 7`]],
    ['txn', 'Write', 'value', [`put ${key} 7 --txn`]],
    ['txn', 'Move money', 'amount', [`move 7 ${key} zoe`]],
  ] as const) {
    const before = (await commands(page)).length;
    await fromBar(row(space), action);
    await expect(page.getByRole('textbox', { name: field })).toBeFocused();
    await page.keyboard.type('7\n');
    await expect
      .poll(() => linesSince(page, before))
      .toEqual(lines.map((line) => expect.stringContaining(line)));
    await page.keyboard.press('Escape');
    await run(page, 'wait 2s');
  }
  await row('raw').click();
  await expect(sidePanel(page)).toContainText('Raw key');
  await onBar(page, 'Why?').click();
  await expect(sidePanel(page)).toContainText('have this value?');
  await page.keyboard.press('Escape');
  await fromMore(row('raw'), 'Look inside');
  await expect(page.locator('[data-cf=default] [aria-pressed=true] b')).toHaveText('7');
});
