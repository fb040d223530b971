// Tests what each lesson figure draws, and how it responds to its handles. Titles begin with the figure's name.
// @ci
import { expect, test } from 'vitest';
import { afterKeys, openStep, openView } from '../../../testing/dom/view-pages.ts';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { openPage } from '../../../testing/dom/open-page.ts';

const verdict = (page: DomPage): string => page.text(page.css('.figure figcaption'));

/** Lists the labels that are missing from the drawing, ignoring the figure's screen reader text. */
function missing(page: DomPage, ...labels: string[]): string[] {
  const drawn = page.texts('.picture-scroll > :not(.unseen)').join(' ');
  return labels.filter((label) => !drawn.includes(label));
}

async function pressOn(page: DomPage, handle: string, keys: string): Promise<void> {
  page.find(handle, { role: 'slider' }).focus();
  await page.press(keys);
}

test('Election draws each round, and the timer that ends first wins', async () => {
  const page = await openStep('split-vote', 7);
  const timers = () => page.texts('[data-handle]').join(' ');
  expect(
    missing(page, 'Term 6: nobody wins', 'Term 7: S2 wins', '2 votes to win', '500 ms before S1'),
  ).toEqual([]);

  await pressOn(page, 'S2’s timer', '{End}');
  expect(missing(page, 'Term 7: S1 wins')).toEqual([]);
  expect(await afterKeys(page, 'ArrowLeft Home ArrowRight', timers)).toEqual([
    '1.5 s 1.8 s 1.9 s',
    '1.5 s 1.0 s 1.9 s',
    '1.5 s 1.1 s 1.9 s',
  ]);
});

test('Logs counts disks and votes, and Enter drops a copy on the chosen store', async () => {
  const page = await openStep('figure-8', 6);
  expect(
    missing(
      page,
      'Entry 10 on 5 disks committed',
      'on 4 disks but from an old term',
      'Entry 12 on 1 disk needs 3',
      '3 votes to win',
      'S2 would keep ann = 1',
      'S5 S2 S3 S4 S5 would erase ann = 1',
    ),
  ).toEqual([]);

  await pressOn(page, 'Copy entry 12', '{ArrowDown}');
  await page.press('{ArrowDown}');
  await page.press('{Enter}');
  expect(page.texts('.figure .unseen li')[0]).toMatch(/^S1 \(leader\) and S4 /);

  await page.click(page.css('.logs-drop-place'));
  expect(missing(page, 'S5 cannot win')).toEqual([]);
});

test('Logs shows what a follower’s read waits for', async () => {
  const page = await openStep('follower-read', 3);

  expect(
    missing(
      page,
      'ann = 2 held back',
      'read index, and gets 8',
      'Its data ann 2 ann 2 ann 1 waiting',
    ),
  ).toEqual([]);
});

test('Majority counts the failures to spare, and a card’s button switches its own store', async () => {
  const page = await openStep('two-stores', 6);
  const cards = () => page.texts('.majority-card .store-card-head');
  expect(
    missing(page, 'two of three', 'S1 leader ann 70', '4 is only as good as 3', '0 0 1 1 2'),
  ).toEqual([]);

  await page.click('Switch off S2');
  expect(cards()).toEqual(['S1 leader', 'S2 down', 'S3 follower']);

  await page.click('Restart S2');
  expect(cards()).toEqual(['S1 leader', 'S2 follower', 'S3 follower']);

  await page.click(page.document.querySelectorAll('.majority-stop')[1]!);
  expect(verdict(page)).toMatch(/^Both are up/);

  page.css('[data-handle="$replicas"]').focus();
  await page.press('{ArrowRight}');
  expect(verdict(page)).toMatch(/^All three are up/);
});

test('Race shows the loser starting over', async () => {
  const page = await openStep('txn-same-key', 6);

  expect(
    missing(
      page,
      'ann 100 110 160',
      'locked by A locked by C',
      'Fails',
      'Throws away 0.80 s',
      'starts over',
    ),
  ).toEqual([]);
});

test('Timestamps shows a slow clock jumping just above the saved bound', async () => {
  const page = await openStep('lose-pd-leader', 5);

  expect(
    missing(
      page,
      'PD1 down PD2 leader',
      'Saved bound: 3,253',
      'PD2 jumps above it',
      '3,254 to c2',
      '2,103 to c2',
      'clock says 1,537',
    ),
  ).toEqual([]);
});

test('Freshness shows that a replica answers alone only for a moment that is old enough', async () => {
  const page = await openStep('read-nearby', 4);
  expect(missing(page, 'old version: 100')).toEqual([]);
  expect(verdict(page)).toContain('S3 answered alone');

  await pressOn(page, 'Read 3 s ago', '{End}');
  expect(verdict(page)).toContain('S3 was not ready. S1 answered');

  await pressOn(page, 'Link works', '{Enter}');
  expect(page.texts('[data-handle]')).toEqual(['Read 0 s ago', 'Link cut']);

  await page.click('Link cut', { role: 'slider' });
  expect(page.texts('[data-handle]')).toEqual(['Read 0 s ago', 'Link works']);
});

test('Merge draws the Regions of the visitor’s own merge', async () => {
  const page = await openView('merge', 'split m', 'wait 2s', 'merge r1001 r1', 'wait 3s');

  expect(
    missing(
      page,
      'before m Region 1001 from m on Region 1 all keys Region 1',
      'the source the target',
      'Freeze 115 ms Merge 219 ms',
      'Frozen for 103 ms',
    ),
  ).toEqual([]);
  expect(verdict(page)).toContain('went through');
});

test('an open question hides the verdict and the handles', async () => {
  const page = await openPage('?storage=memory&scene=split-vote&question=2');

  expect(verdict(page)).toBe('');
  expect(page.texts('[data-handle]')).toEqual([]);
});

test('Merge draws a rollback, and the merge goes through once the split is dragged far enough', async () => {
  const page = await openStep('merge-fails', 6);
  expect(
    missing(
      page,
      'ann bob eve joe kim pam tom',
      'Writes bob = 71, and tries again',
      'frozen old epoch accepted',
      'Frozen for 340 ms',
      'epoch 3, not 2',
    ),
  ).toEqual([]);

  await page.drag(page.css('[data-handle]'), [100, 0], [900, 0]);
  expect(page.css('[data-handle]').getAttribute('aria-valuenow')).toBe('8');
  expect(verdict(page)).toContain('went through');
});

test('Race compares wasted work with a wait', async () => {
  const page = await openStep('txn-lock-first', 5);

  expect(page.texts('[data-round]')).toEqual([
    expect.stringMatching(/optimistic.*Throws away 0\.70 s.*done at 1\.44 s/),
    expect.stringMatching(/pessimistic.*C has the lock on ann.*Waits 0\.38 s/),
  ]);
});

test('Majority shows that a removed store keeps its replica while it is cut off', async () => {
  const page = await openStep('removed', 5);
  expect(missing(page, 'on every list', 'S3 tombstone')).toEqual([]);

  await page.click('Cut off S3');
  expect(missing(page, 'according to S1, S2 and S4', 'according to S3', 'cut off')).toEqual([]);
  expect(page.has('Reconnect S3')).toBe(true);
});

test('Freshness times a leader read and a follower read across an 80 ms link', async () => {
  const page = await openStep('read-nearby', 2);

  expect(
    missing(page, 'Leader read Follower read 162 ms: c2 → S1 and back 162 ms: c2 → S3 → leader'),
  ).toEqual([]);
  expect(page.text(page.css('.stage'))).toContain('S3 asks S1');
});
