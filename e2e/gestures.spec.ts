// Each thing that a hand can do to a store, a link, a message or the data, in every way that the page has for it.

import { expect, test, type Page } from './support/test.ts';
import { SAME_LINES } from '../src/testing/fixtures/same-line.ts';
import { doEach, openStand, type Act, type Action, type Ways } from './support/action-table.ts';
import {
  card,
  choose,
  chooseByKey,
  commands,
  lane,
  linesSince,
  messageInList,
  press,
  rowOf,
  square,
  takeTool,
  type,
} from './support/gestures.ts';

test.describe.configure({ timeout: 480_000 });

const strip = (page: Page, words: string) => page.getByTestId('broken').getByText(words).first();

const tool =
  (word: string, node: string): Act =>
  async (page) => {
    await takeTool(page, word);
    await card(page, node).click();
  };
const entry =
  (node: string, ...words: (string | RegExp)[]): Act =>
  (page) =>
    choose(page, card(page, node), ...words);
const keys =
  (pressed: string): Act =>
  (page) =>
    press(page, pressed);
const button =
  (name: string | RegExp): Act =>
  (page) =>
    page.getByRole('button', { name }).click();

const NODES: readonly Action[] = [
  {
    name: 'kill a store',
    button: tool('Kill', 's2'),
    menu: entry('s2', /^Kill/),
    key: keys('k 2'),
    event: { type: 'node/killed', node: 's2', why: 'command' },
    look: (page) => page.getByRole('button', { name: /^S2, down/ }),
  },
  {
    name: 'restart',
    button: tool('Restart', 's2'),
    menu: entry('s2', /^Restart/),
    key: keys('2 r'),
    event: { type: 'node/booted', node: 's2', incarnation: 2 },
    look: (page) => page.getByRole('button', { name: /^S2, follower/ }),
  },
  {
    name: 'pause',
    button: tool('Pause', 's2'),
    menu: entry('s2', /^Pause/),
    key: keys('f 2'),
    event: { type: 'node/paused', node: 's2' },
    look: (page) => page.locator('.card[data-node=s2] [data-mark=paused]'),
  },
  {
    name: 'resume',
    button: tool('Pause', 's2'),
    menu: entry('s2', /^Resume/),
    key: keys('f 2'),
    event: { type: 'node/resumed', node: 's2' },
    look: (page) => page.getByRole('button', { name: /^S2, follower/ }),
  },
  {
    name: 'destroy',
    menu: entry('s2', /^Destroy/),
    event: { type: 'node/destroyed', node: 's2' },
    look: (page) => strip(page, 'S2 lost its disk'),
  },
  { name: 'campaign', menu: entry('s2', /^Start an election/), key: keys('2 e') },
  {
    name: 'slow disk',
    button: tool('Slow disk', 's2'),
    menu: entry('s2', 'Disk', /^Slow disk/),
    key: keys('u 2'),
    event: { type: 'disk/fault-set', node: 's2' },
    look: (page) => strip(page, 'disk of S2 is 200'),
  },
  ...(['full', 'stuck', 'lying'] as const).map((fault): Action => {
    const state = fault === 'lying' ? 'lies' : `is ${fault}`;
    const words = `${fault[0]?.toUpperCase()}${fault.slice(1)} disk`;
    return {
      name: `${fault} disk`,
      button: tool(words, 's2'),
      menu: entry('s2', 'Disk', new RegExp(`^${words}`)),
      event: { type: 'disk/fault-set', fault: { type: fault } },
      look: (page) => strip(page, `disk of S2 ${state}`),
    };
  }),
  {
    name: 'mend a disk',
    button: button(/^disk of S2 is stuck/),
    menu: entry('s2', 'Disk', /^Repair the disk/),
    key: keys('Shift+H'),
    look: (page) => strip(page, 'Nothing is broken.'),
  },
  { name: 'clock that drifts', menu: entry('s3', 'Clock', /^Clock gains 10 ms/) },
  {
    name: 'clock ahead',
    button: tool('Skew clock', 's3'),
    menu: entry('s3', 'Clock', /ahead/),
    key: keys('j 3'),
    event: { type: 'node/clock-set', node: 's3', offset: 250_000 },
    look: (page) => strip(page, 'clock of S3'),
  },
];

/** On a square of the table of links. */
const onSquare =
  (key: string): Act =>
  async (page) => {
    await square(page, 's1>s2').focus();
    await page.keyboard.press(key);
  };

/** A tool for links: at the line between two stores, on the link's menu, at their numbers. */
function onLink(word: string, key: string, named: RegExp): Ways {
  return {
    button: async (page) => {
      await takeTool(page, word);
      await lane(page, 's1-s2').dispatchEvent('click');
    },
    menu: (page) => choose(page, lane(page, 's1-s2'), named),
    key: keys(`${key} 1 2`),
  };
}

/** In the settings of a link that are open. */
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

const LINKS: readonly Action[] = [
  {
    name: 'cut a link, both ways',
    ...onLink('Cut', '', /^Cut both ways/),
    key: onSquare('Shift+Enter'),
    event: { type: 'network/cut', from: 's2', to: 's1' },
    look: isCut,
  },
  {
    name: 'cut a link, one way',
    button: (page) => square(page, 's1>s2').click(),
    menu: (page) => choose(page, square(page, 's1>s2'), /^Cut S1 to S2/),
    key: onSquare('Enter'),
    event: { type: 'network/cut', from: 's1', to: 's2' },
    look: isCut,
  },
  {
    name: 'open a link, one way',
    button: button(/^S1 to S2 cut/),
    menu: (page) => choose(page, square(page, 's1>s2'), /^Reconnect S1 to S2/),
    key: onSquare('Enter'),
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
    button: tool('Cut', 's1'),
    menu: entry('s1', /^Cut off/),
    key: keys('x 1'),
    event: { type: 'network/cut', from: 's1', to: 's2' },
    look: (page) => strip(page, 'S1 is cut off'),
  },
  {
    name: 'slow link',
    ...onLink('Slow link', 's', /^Slow: 400 ms/),
    event: { type: 'network/link-set', from: 's1', to: 's2', latency: 400_000 },
    look: (page) => page.locator('.link-square[data-way="s1>s2"][data-slow=true]'),
  },
  { name: 'normal latency', ...onLink('Slow link', 's', /^Normal latency/) },
  {
    name: 'lossy link',
    ...onLink('Lossy link', 'o', /^Lossy: 20%/),
    event: { type: 'network/link-set', from: 's2', to: 's1', lossPerMillion: 200_000 },
    look: (page) => page.locator('.link-square[data-way="s1>s2"][data-lossy=true]'),
  },
  { name: 'lose nothing', ...onLink('Lossy link', 'o', /^Stop losing messages/) },
  {
    name: 'everything about a link',
    button: async (page) => {
      await square(page, 's1>s2').focus();
      await page.getByRole('button', { name: 'Set S1 to S2' }).click();
      await setLink(page);
    },
    menu: async (page) => {
      await choose(page, square(page, 's1>s2'), 'Latency, jitter, loss …');
      await setLink(page);
    },
    key: async (page) => {
      await chooseByKey(page, square(page, 's1>s2'), 'Latency, jitter, loss …');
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
      await page.getByRole('button', { name: 'Set S1 to S2' }).click();
      await page.getByRole('button', { name: /^Lossy Wi-Fi/ }).click();
      await page.getByRole('spinbutton', { name: 'Latency, ms' }).fill('40');
      await page.getByRole('button', { name: 'both ways' }).click();
      await page.getByRole('button', { name: 'Set', exact: true }).click();
    },
    event: { type: 'network/link-set', from: 's2', to: 's1', duplicatePerMillion: 10_000 },
    look: (page) => strip(page, 'S1–S2 40'),
  },
  {
    name: 'heal all',
    button: button('Heal everything'),
    key: keys('h'),
    event: { type: 'network/healed', from: 's1', to: 's2' },
    look: (page) => strip(page, 'Nothing is broken.'),
  },
  {
    name: 'heal one',
    button: button(/^S1 is cut off/),
    menu: entry('s1', /^Heal its links/),
    key: keys('x 1'),
  },
];

/** Chooses the message in the list, and presses a button beside its fields. */
const beside =
  (word: string | RegExp): Act =>
  async (page, message) => {
    await rowOf(page, message).click();
    await besideFields(page, word);
  };

const besideFields = (page: Page, word: string | RegExp) =>
  page
    .getByRole('group', { name: 'Actions for this message' })
    .getByRole('button', { name: word, exact: typeof word === 'string' })
    .click();

/** The same on the menu of its row. */
const ofRow =
  (word: string | RegExp): Act =>
  (page, message) =>
    choose(page, rowOf(page, message), word);

/** At a heartbeat from the leader to S1: what holds or releases its kind. */
function ofAKind(word: string): Required<Ways> {
  const row = async (page: Page) => {
    await messageInList(page, word.startsWith('Release') ? 'held' : 'flying');
    return page
      .locator('.message-row')
      .filter({ hasText: /MsgHeartbeat.*S3.*S1/ })
      .first();
  };
  return {
    button: async (page) => {
      await (await row(page)).click();
      await besideFields(page, word);
    },
    menu: async (page) => choose(page, await row(page), word),
    key: async (page) => chooseByKey(page, await row(page), word),
  };
}

const toS1 = ofAKind('Hold MsgHeartbeat to S1');

const MESSAGES: readonly Action[] = [
  {
    name: 'drop',
    button: async (page, message) => {
      await takeTool(page, 'Drop');
      await rowOf(page, message).click();
    },
    menu: ofRow(/^Drop/),
    key: async (page, message) => {
      await rowOf(page, message).click();
      await press(page, 'd');
    },
    event: { type: 'network/lost', sent: 'MESSAGE', reason: 'dropped' },
    look: (page, message) =>
      page
        .locator(`[data-message="${message}"][data-state=lost]`)
        .getByText('it was dropped on purpose'),
  },
  {
    name: 'duplicate',
    button: beside('Duplicate'),
    menu: ofRow('Duplicate'),
    event: { type: 'network/duplicated', sent: 'MESSAGE' },
    look: (page, message) => page.locator(`.message-row[data-message="${message}/2"]`),
  },
  {
    name: 'delay',
    button: beside(/^Delay/),
    menu: ofRow(/^Delay/),
    event: { type: 'network/rescheduled', sent: 'MESSAGE' },
    look: (page, message) => rowOf(page, message).getByText('delayed: arrives in'),
  },
  {
    name: 'deliver now',
    button: beside('Deliver now'),
    wait: '1ms',
    event: { type: 'network/delivered', sent: 'MESSAGE' },
    look: (page) => page.getByText('It is not in flight at this moment.'),
  },
  { name: 'deliver now', menu: ofRow('Deliver now') },
  {
    name: 'hold',
    button: beside('Hold'),
    menu: ofRow('Hold'),
    wait: '100ms',
    event: { type: 'network/held', sent: 'MESSAGE' },
    look: (page, message) => page.locator(`.ring [data-message="${message}"][data-mark=held]`),
  },
  {
    name: 'release',
    button: beside('Release'),
    menu: ofRow('Release'),
    event: { type: 'network/rescheduled', sent: 'MESSAGE' },
    look: (page, message) => rowOf(page, message).getByText('released: arrives in'),
  },
  {
    name: 'hold a kind',
    ...ofAKind('Hold every MsgHeartbeat'),
    wait: '1s',
    event: { type: 'network/held' },
    look: (page) => strip(page, 'hold: MsgHeartbeat'),
  },
  { name: 'hold a kind of one store', ...ofAKind('Hold MsgHeartbeat from S3') },
  { name: 'hold a kind to one store', menu: toS1.menu, key: toS1.key },
  {
    name: 'release a kind',
    ...ofAKind('Release MsgHeartbeat from S3'),
    event: { type: 'network/rescheduled' },
    look: (page) => strip(page, 'Nothing is broken.'),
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
  { name: 'release all', button: button(/^hold: every message/), key: keys('Shift+H') },
];

const DATA: readonly Action[] = [
  {
    name: 'put',
    button: async (page) => {
      await page.getByRole('textbox', { name: 'Key', exact: true }).fill('ann');
      await page.getByRole('textbox', { name: 'Value' }).fill('43');
      await page.getByRole('button', { name: 'Send', exact: true }).click();
    },
    key: async (page) => {
      await press(page, 'w');
      await page.keyboard.press('Control+a');
      await page.keyboard.type('ann');
      await page.keyboard.press('Tab');
      await page.keyboard.press('Control+a');
      await page.keyboard.type('43');
      await page.keyboard.press('Enter');
    },
  },
];

const TABLES = { stores: NODES, links: LINKS, 'messages and data': [...DATA, ...MESSAGES] };
for (const [name, actions] of Object.entries(TABLES)) {
  test(`${name} by hand, in one way each`, ({ page }) => doEach(page, actions, 'one'));
  test(`${name} by hand, in all other ways`, ({ page }) => doEach(page, actions, 'others'));
}

test('what is typed is recorded as the table has it', async ({ page }) => {
  await openStand(page);
  const message = await messageInList(page);
  const typed = ['put', 'cut a link, one way', 'slow disk', 'drop', 'hold a kind', 'kill PD'];
  for (const name of typed) {
    const row = SAME_LINES.find((each) => each.name === name);
    const here = (line = '') => line.replace('MESSAGE', message);
    const before = (await commands(page)).length;
    await type(page, here(row?.line));
    expect(await linesSince(page, before)).toEqual([here(row?.recorded ?? row?.line)]);
  }
});
