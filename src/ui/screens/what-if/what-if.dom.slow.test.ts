// Tests the What if dialog, which compares the user's run with one in which a command is moved or left out.
// @ci
import { expect, test } from 'vitest';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { openPage } from '../../../testing/dom/open-page.ts';
import { lostLeader } from '../../../testing/dom/lost-leader.ts';

async function openRun(): Promise<DomPage> {
  const page = await openPage('?bench&seed=1&storage=memory');
  await page.run(...lostLeader(await page.lab.now()));
  return page;
}

const TIME = 'Move it to this time, in seconds';
const title = (page: DomPage): string => page.text(page.css('.what-if .dialog-title'));
const pictures = (page: DomPage): string[] => page.texts('.what-if-pictures h3');

test('the I key asks about the last fault, and the dialog shows either history or plays both', async () => {
  const page = await openRun();
  await page.run('wait 2s');
  const hash = await page.lab.hash();
  await page.lab.play();

  await page.press('i');
  expect(page.window.location.search).toContain('what-if=2&');
  expect(page.lab.status().playing).toBe(false);
  expect(pictures(page)).toEqual(['Without the kill 6.00 s']);
  expect(page.text(page.css('.what-if-pictures'))).toMatch(
    /S1 is the leader\. The data is the same.*your run: down/,
  );

  await page.press('{Alt>}{ArrowLeft}{/Alt}');
  await page.fill('Playhead of both histories', '400');
  expect(pictures(page)).toEqual(['Your run 4.00 s']);
  expect(page.text(page.css('.what-if-state'))).toMatch(/^No leader.* 1 key differs/);

  await page.click('Without the kill');
  expect(page.texts('.what-if-names [aria-pressed=true]')).toEqual([
    'Without the kill shown above',
  ]);

  // The first click on the upper timeline only selects that run, and the second seeks within it.
  await page.drag(page.css('.what-if-drawing svg'), [999, 60]);
  expect(pictures(page)).toEqual(['Your run 4.00 s']);
  await page.drag(page.css('.what-if-drawing svg'), [999, 60]);
  expect(pictures(page)).toEqual(['Your run 6.00 s']);

  await page.click('Play both from the kill');
  await page.wait(100);
  await page.press(' ');
  await page.wait(100);
  expect(pictures(page)).toEqual(['Your run 3.05 s', 'Without the kill 3.05 s']);

  await page.click('Back to your run');
  expect(pictures(page)).toEqual([]);
  expect([await page.lab.hash(), page.lab.status().playing]).toEqual([hash, true]);
});

test('the form moves a command or leaves it out, and the changed run can be kept', async () => {
  const page = await openRun();
  await page.click(page.css('.timeline-word[data-kind=fault]'));

  await page.click('Earlier');
  expect(page.find(TIME)).toHaveProperty('value', '2.95');

  // Disable step validation, because happy-dom uses a floating-point remainder and would reject 3.2 as a multiple of
  // 0.001.
  page.find(TIME).setAttribute('step', 'any');
  await page.fill(TIME, '3.2');
  await page.press('{Enter}');
  await page.click('Later');
  expect(page.find(TIME)).toHaveProperty('value', '3.25');
  expect(page.find('Leave it out').getAttribute('aria-pressed')).toBe('false');

  await page.click('Leave it out');
  expect(title(page)).toBe('What if you had not killed S1?');

  await page.fill('Command', '2');
  expect(page.texts('.what-if option')[2]).toBe('3. put bob 2 (3.50 s)');

  await page.click('Keep this history');
  expect(await page.newCommands()).toEqual(['put ann 1 --txn', 'kill s1']);
  expect(await page.lab.now()).toBe(4000);
  expect(page.lab.status().histories).toHaveLength(2);
});

test('a store of the other history can be killed at the playhead', async () => {
  const page = await openRun();
  await page.press('i');

  await page.fill('Playhead of both histories', '325');
  await page.click(/^S2,/, { within: page.css('.what-if-pictures') });
  await page.click('Keep it and kill S2 at 3.25 s');
  expect(await page.newCommands()).toEqual(['put ann 1 --txn', 'kill s2']);
  expect(await page.lab.now()).toBe(3250);
});

test('an address that switches a rule off compares five more seconds', async () => {
  const page = await openPage('?bench&what-if=raft/vote-log@500000&seed=1&storage=memory');
  const now = (await page.lab.now()) / 1000;

  expect(page.text(page.css('.what-if-form'))).toContain('from 0.50 s on');
  expect(page.texts('.what-if-note')).toContain(`Both histories end at ${(now + 5).toFixed(2)} s.`);

  await page.click('Run both 5 s longer');
  expect(page.texts('.what-if-note')).toContain(
    `Both histories end at ${(now + 10).toFixed(2)} s.`,
  );
});

test('What if says so when there is no command to change', async () => {
  const page = await openPage('?bench&what-if=6&seed=1&storage=memory');
  expect(page.text('Notices')).toContain('no command 6');
  expect(page.window.location.search).not.toContain('what-if');

  await page.press('i');
  expect(page.text('What if', { role: 'dialog' })).toContain('nothing to change yet');
});
