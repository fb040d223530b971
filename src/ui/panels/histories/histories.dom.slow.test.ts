// Tests branching, switching, undoing and sharing a cluster's histories in the page.
// @ci
import { expect, test } from 'vitest';
import { readLink } from '../../../lab/recording/moment-link.ts';
import type { Recording } from '../../../sim/recording.ts';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { openPage } from '../../../testing/dom/open-page.ts';
import { lostLeader } from '../../../testing/dom/lost-leader.ts';

async function openRun(): Promise<DomPage> {
  const page = await openPage('?bench&seed=1&storage=memory');
  await page.run(...lostLeader(await page.lab.now()));
  return page;
}

const liveNumber = (page: DomPage) => page.lab.status().histories.find(({ live }) => live)?.number;
const typesIn = (recording: string): string[] =>
  (JSON.parse(recording) as Recording).commands.map(({ command }) => command.type);

async function copiedRun(page: DomPage): Promise<Recording> {
  const read = readLink(/#m=[^"]*/.exec(await page.clipboard())?.[0] ?? '');
  if (!read.ok) throw new Error(read.reason);
  return read.moment.recording;
}

test('acting in the past starts a history, and the notice and the menu switch between the two', async () => {
  const page = await openRun();
  expect(page.has(/^Histories:/)).toBe(false);

  await page.press('{ArrowLeft}');
  await page.press('2k');
  expect(page.text('Notices')).toContain('History 2 begins at 3.90 s. History 1 is kept.');

  await page.click('Back to History 1');
  expect([liveNumber(page), await page.lab.now()]).toEqual([1, 4000]);

  await page.click('Histories: you are in History 1');
  expect(page.texts('.histories-menu [aria-current]')).toEqual(['History 1 from the beginning']);
  await page.click('History 2 from 3.900 s: kill s2');
  expect([liveNumber(page), await page.lab.now()]).toEqual([2, 3900]);
});

test('each button of a row in the list acts on that row’s history', async () => {
  const page = await openRun();
  await page.run('back to 3200ms', 'back to 2500ms');
  await page.click(/^Histories:/);
  await page.click(/^Name, share or delete/);
  expect(page.find('Delete History 3')).toHaveProperty('disabled', true);

  await page.click('Rename: History 2');
  await page.fill('Name of history 2', 'No bob');
  await page.click('OK');
  await page.click('Save: No bob');
  expect(typesIn(await page.downloads[0]!.text())).toEqual(['request', 'kill']);

  await page.click('Copy link: No bob');
  expect((await copiedRun(page)).end?.at).toBe(3_200_000);

  await page.click('Delete No bob');
  await page.click('Cancel');
  await page.click('Delete History 1');
  await page.click('Delete for good');
  expect(page.texts('.history-row strong')).toEqual(['No bob', 'History 3']);

  await page.click('Open: No bob');
  expect(liveNumber(page)).toBe(2);
  expect(page.texts('.history-row')).toEqual([]);
});

test('Undo takes out the newest action without moving the clock, and keeps the undone history', async () => {
  const page = await openRun();

  await page.press('{Control>}z{/Control}');
  expect(page.text('Notices')).toContain('Undone: put bob 2.');
  await page.click('The one before, too');
  expect(typesIn(await page.lab.export())).toEqual(['request']);
  await page.click('Redo');
  expect(typesIn(await page.lab.export())).toEqual(['request', 'kill']);
  expect(await page.lab.now()).toBe(4000);

  await page.click(/^Histories:/);
  await page.click('Name, share or delete 1 undone');
  await page.click('Delete all undone histories');
  await page.click('Delete them for good');
  expect(page.lab.status().histories.map(({ undone }) => undone)).toEqual([undefined, undefined]);
});

test('Undo names a step as the table of steps does', async () => {
  const page = await openPage('?bench=transactions&seed=1&storage=memory');
  await page.run('wait 2s', 'try step write ann 70 --mode pessimistic', 'try step commit');

  await page.press('{Control>}z{/Control}');
  const first = page.text('Notices');
  await page.click('The one before, too');
  expect([first, page.text('Notices')]).toEqual([
    expect.stringContaining('Undone: commit.'),
    expect.stringMatching(/Undone: write ann\s=\s70\./),
  ]);
});

test('a link and the embed code hold the history up to the moment on the screen', async () => {
  const page = await openRun();

  await page.press('{ArrowLeft}');
  await page.press('c');
  const link = await page.clipboard();
  expect(page.text('Notices')).toContain(`3.900 s (${link.length} characters)`);

  await page.click('Share');
  await page.click(/^Copy embed code/);
  expect(await page.clipboard()).toMatch(/^<iframe.*src="https:\/\/loom.example\/\?embed/s);
  expect((await copiedRun(page)).end?.at).toBe(3_900_000);

  const other = await openPage(link);
  expect(await other.lab.now()).toBe(3900);
  expect(await other.newCommands()).toEqual(['put ann 1 --txn', 'kill s1', 'put bob 2 --txn']);
});

test('Share saves the history in the chosen format', async () => {
  const page = await openRun();
  const hash = await page.lab.hash();

  for (const [entries, name, content] of [
    [[/^Save the recording/], 'cluster-1.loom.json', await page.lab.export()],
    [[/^Save as a Playwright demo/], `loom-${hash.slice(0, 6)}.spec.ts`, hash],
    [[/^Export/, /Mermaid/], 'loom.mmd', 'sequenceDiagram'],
    [[/^Export/, /Perfetto/], 'loom-trace.json', '"at":3500000'],
  ] as const) {
    for (const entry of ['Share', ...entries]) await page.click(entry);
    expect(page.downloads.at(-1)?.name).toBe(name);
    expect((await page.downloads.at(-1)!.text()).includes(content), name).toBe(true);
  }
});

async function startOver(page: DomPage): Promise<void> {
  await page.click('Cluster 1');
  await page.click(/^Start over/, { role: 'menuitem' });
}

const commandCounts = (page: DomPage): unknown[] =>
  page.lab.status().histories.map((history) => 'commands' in history && history.commands);

test('Start over lists the stored run at once, and only once', async () => {
  const page = await openPage('?bench&seed=1');
  await page.run('kill s1', 'wait 1s');
  await startOver(page);
  expect(commandCounts(page)).toEqual([1, 0]);

  await page.click('Histories: you are in History 2');
  await page.click(/^History 1/);
  expect(typesIn(await page.lab.export())).toEqual(['kill']);
  await startOver(page);
  expect(commandCounts(page)).toEqual([1, 0, 0]);
});

test('Undo start over lists the newer run, and a deleted run does not come back', async () => {
  const page = await openPage('?bench&seed=1');
  await page.run('kill s1');
  await startOver(page);
  await page.run('kill s2', 'kill s3');
  await page.lab.clusters.undoStartOver();
  expect([liveNumber(page), commandCounts(page)[1]]).toEqual([1, 2]);
  // A second undo would swap the runs again.
  expect(page.lab.status().cluster?.canUndo).toBe(false);

  await page.lab.histories.remove(2);
  await page.lab.histories.list();
  expect(page.lab.status().cluster?.canUndo).toBe(false);
  await startOver(page);
  expect(page.lab.status().histories).toHaveLength(2);
});

test('no two histories get the same name', async () => {
  const page = await openRun();
  const { histories } = page.lab;
  await page.run('back to 3200ms');
  await histories.rename(1, 'No bob');

  expect(await histories.rename(2, ' no BOB ')).toMatchObject({
    reason: 'History 1 is already called “No bob”. Choose another name.',
  });
  expect(await histories.rename(2, 'History 7')).toMatchObject({ ok: false });
  expect(await histories.rename(1, 'no Bob')).toEqual({ ok: true });
  await histories.adopt(JSON.parse(await page.lab.export()), 'No bob');
  expect((await histories.list()).map(({ name }) => name)).toEqual([
    'no Bob',
    undefined,
    'No bob (2)',
  ]);
});
