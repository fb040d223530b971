// Tests the screen on which a learner writes a rule, tries it on a picture, and tests it.
// @ci
import { expect, test } from 'vitest';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { openPage, PHONE, reload } from '../../../testing/dom/open-page.ts';
import { lastCommands, queryOf } from '../../../testing/dom/learner-page.ts';

const openRule = (name: string, answer: string, work: object = {}): Promise<DomPage> =>
  openPage(`?rule=${name}&answer=${encodeURIComponent(answer)}&storage=memory`, {
    localStorage: { [`loom.rule.${name}`]: JSON.stringify(work) },
  });
const ruleOf = (page: DomPage): string | null => page.css('.cm-content').textContent;
const factsOf = (page: DomPage): string => page.texts('.rule-picture .rule-tag').join(', ');

async function slide(page: DomPage, fact: string, key: string): Promise<void> {
  page.find(fact, { role: 'slider' }).focus();
  await page.press(key);
}

test('the logs and the table of cases show what the rule says', async () => {
  const page = await openRule('1', 'term >= myTerm && index > myIndex');
  expect(queryOf(page)).toBe('rule=vote');
  expect(page.texts('.rule-cases tbody tr')).toEqual([
    'newer term no no yes',
    'same term no no yes',
    'older term no no no',
  ]);
  expect(page.text('Your rule, part by part')).toMatch(/1 >= 2 false and .* 5 > 4 true$/);

  await page.click(/^term 1, entry 5/, { within: 'Candidate' });
  expect(page.texts('.rule-answer > p, [data-up]')).toEqual(['Your rule says yes.', 'Yes']);

  await slide(page, 'myIndex', '{End}');
  await slide(page, 'index', '{ArrowRight}');
  expect(factsOf(page)).toBe('index = 6, term = 2, myIndex = 7, myTerm = 2');
  expect(page.texts('.rule-answer > p, [data-up]')).toEqual(['Your rule says no.', 'No']);

  const newerAndLonger = page.css('.rule-cases tbody td:last-child button');
  await page.click(newerAndLonger);
  expect(newerAndLonger.getAttribute('aria-pressed')).toBe('true');
});

test.each([
  [
    'vote-again',
    [/^nobody/, /^longerLog/, 'Increase candidate'],
    'candidate = 3, longerLog = false, votedFor = null',
  ],
  [
    'commit',
    ['voter 3', 'Decrease entryTerm'],
    'copies = 2, voters = 5, entryTerm = 1, myTerm = 3',
  ],
])('each control in the picture of %s sets its own fact', async (name, controls, facts) => {
  const page = await openRule(name, 'true');
  for (const control of controls) await page.click(control);
  expect(factsOf(page)).toBe(facts);
});

test('a marker hops over a timestamp that is taken', async () => {
  const page = await openRule('conflict', 'true');
  await slide(page, 'theirCommit', '{ArrowLeft}');
  await slide(page, 'myStart', '{ArrowUp}');
  await slide(page, 'theirStart', '{Home}');
  expect(factsOf(page)).toBe('theirStart = 1, theirCommit = 5, myStart = 6');
});

test('a draft and its hints survive a link’s rule and a reload', async () => {
  const first = await openRule('accept', 'true', { text: 'senderTerm >', solved: 'false' });
  await first.click('Keep mine');
  expect(first.find('Test my rule')).toHaveProperty('disabled', true);

  await first.click('Insert myTerm');
  await first.click('Show a hint');
  const page = await reload(first);
  expect(page.texts('.rule-hints strong, .rule-offer')).toEqual(['Hint 1.']);

  await page.click('Share');
  expect(new URL(await page.clipboard()).searchParams.get('answer')).toBe('senderTerm > myTerm');

  await page.click('Back to my right rule');
  expect(ruleOf(page)).toBe('false');

  await page.click('Run it in a cluster');
  expect(await lastCommands(page)).toEqual(['rule accept {false}']);
});

test('a wrong rule opens its reproduction at the wrong decision, and solves nothing', async () => {
  const page = await openRule('commit-key', 'true', { text: 'false', tries: 2 });
  const step = (): string => page.text(page.css('[aria-current=step] strong'));
  await page.click('Use it instead');
  page.css('.cm-content').focus();
  await page.press('{Control>}{Enter}{/Control}');
  expect(page.texts('[aria-current=step] .rule-step-head')).toEqual(['4 Your rule says yes']);
  expect(page.text(page.css('.rule-score'))).toMatch(/Cases 3 of 4 differ.*failed Storms skipped/);
  const versions = Object.entries(page.window.localStorage)
    .filter(([key]) => key.startsWith('loom.rule.commit-key~'))
    .map(([, text]) => JSON.parse(text as string) as object);
  const work: unknown = Object.assign({ solved: null }, ...versions);
  expect(work).toMatchObject({ tries: 3, tested: { verdict: 'unsafe' }, solved: null });

  for (const [name, shown] of [
    ['Next step', '5'],
    ['Next step', '5'],
    [/^3 /, '3'],
    ['Previous step', '2'],
    ['Play the reproduction', '1'],
  ] as const) {
    await page.click(name);
    expect(step()).toBe(shown);
  }
  await page.wait(8000, 2000);
  expect(step()).toBe('4');

  await page.click('Fix the rule');
  expect(factsOf(page)).toContain('lockStart = null');

  await page.click('See the reproduction again');
  await page.click('Open it in a cluster, and ask why');
  expect(queryOf(page)).toMatch(/^bench/);
  expect(await lastCommands(page, Infinity)).toContain('rule commit-key {true}');
});

test('a phone writes a rule and moves the ends of the logs with buttons', async () => {
  const page = await openPage('?rule=vote&storage=memory', { size: PHONE });
  for (const word of ['index', '>=', 'myIndex']) await page.click(`Insert ${word}`);
  expect(ruleOf(page)).toBe('index >= myIndex');

  for (const name of ['Decrease index', 'Increase myIndex']) await page.click(name);
  expect(factsOf(page)).toMatch(/^index = 4, .*myIndex = 5/);
});
