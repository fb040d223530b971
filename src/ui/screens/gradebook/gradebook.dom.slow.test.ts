// Tests the gradebook in the page: grading hand-ins, matching them to the roster, and exporting the scores.
// @ci
import { expect, test } from 'vitest';
import { LEGACY_ROSTERS } from '../../../testing/fixtures/legacy-rosters.ts';
import { writeAssignmentText } from '../../../grading/assignment-text.ts';
import { writeHandIn } from '../../../grading/hand-in.ts';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { openPage, PHONE, reload } from '../../../testing/dom/open-page.ts';
import { assignmentWith, linkOf } from '../../../testing/fixtures/class.ts';
import {
  addFiles,
  teacherOptions,
  handIns,
  outageWork,
  QUIZ,
  quizWork,
  savedBy,
  WEEK,
} from '../../../testing/dom/teacher-fixtures.ts';
import { handInFile } from '../../../testing/fixtures/workshop-class.ts';

const ADDRESS = '?teachers=gradebook&storage=memory';
const ROSTER = 'Ann Lee\nBo Kim\nCy Diaz';
const FILES = await handIns();

async function graded(roster = ROSTER, files: Record<string, string> = FILES): Promise<DomPage> {
  const page = await openPage(ADDRESS, teacherOptions([WEEK], roster));
  await addFiles(page, files);
  return page;
}

const scores = (page: DomPage): number[] =>
  page.texts('.marks tbody td:last-child').map((text) => Number.parseInt(text, 10));

test('the table groups the tasks by kind, and weights each score by their points', async () => {
  const page = await graded();
  expect(page.texts('.marks tr')).toEqual([
    'Challenges Rules Experiments Lessons',
    'Student Outage 5 points Who gets a vote? 1 point Who votes? 2 points Quiz 2 points Score',
    'Ann Lee solved, 2 actions attempted, a mistake solved, right solved, 2 of 2 right 90% 3 solved',
    'Bo Kim attempted, 1 of 2 goals missing missing attempted, 1 of 2 right 10% 0 solved',
    'Cy Diaz missing missing missing missing 0% 0 solved',
    'Solved 1 of 3 0 of 3 1 of 3 1 of 3',
  ]);
  expect(page.text(page.css('.marks-legend'))).toMatch(/^3 solved 3 attempted 6 missing Click/);
  expect(page.text()).toMatch(/Roster: 3 students.* checked 2 hand-ins. Cy hasn’t/);

  page.find('Ann Lee').focus();
  for (const [key, row, column] of [
    ['ArrowRight', 1, 2],
    ['ArrowDown', 2, 2],
    ['End', 2, 5],
    ['ArrowLeft', 2, 4],
    ['ArrowUp', 1, 4],
    ['PageDown', 3, 4],
    ['Home', 3, 1],
    ['PageUp', 1, 1],
  ]) {
    await page.press(`{${key}}`);
    const cell = page.css(`tbody tr:nth-child(${row}) > :nth-child(${column})`);
    expect(cell.contains(page.document.activeElement), `${key}`).toBe(true);
  }
});

test('a heading, a name and each kind of cell open their own details', async () => {
  const page = await graded();
  for (const [button, details] of [
    [
      'Quiz',
      /stay\? Yes 1 No \(right\) 1 Show me the answer 0 No answer 1 .* Yes \(right\) 2 No 0/,
    ],
    ['Bo Kim', /Score: 10%.*From b.json/],
    [/1 of 2 right/, /stay\? Yes · The right answer: No .* Yes · Right/],
    [/a mistake/, /term > .* 4 tries/],
    [/^solved, right/, /All<\/b> · Right .*2.*7/],
  ] as const) {
    await page.click(button);
    expect(page.text(page.css('.book-dialog'))).toMatch(details);
    await page.press('{Escape}');
  }

  await page.click(/2 actions/);
  expect(await page.newCommands()).toEqual(['kill s2', 'kill s1']);
});

test('hand-ins count once, can be cleared and restored, and are saved with the roster’s separator', async () => {
  const page = await graded('Name;ID\nAnn Lee;1\nBo Kim;2\nCy Diaz;3');
  await addFiles(page, { 'b.json': FILES['b.json'] }, 'Choose a folder');
  expect(page.css('.inbox input').hasAttribute('webkitdirectory')).toBe(true);
  expect(page.text()).toContain('1 submission was in the table already');

  await page.click('Clear');
  expect(scores(page)).toEqual([0, 0, 0]);
  await page.click('Undo');
  await page.user.paste(
    linkOf({ assignment: WEEK.id, by: 'Cy Diaz', tasks: quizWork({ kill: 'no', restart: 'yes' }) }),
  );
  await page.settle();

  const { name, text } = await savedBy(page, 'Save as a table (CSV)');
  expect(name).toBe('week-1.csv');
  expect(text).toMatch(/Ann Lee;3;90;.*Bo Kim;0;10;.*Cy Diaz;1;20;.*paste 1/s);
});

test('an ambiguous name counts for nobody until its student is picked, and the pick is stored', async () => {
  const files = { 'a.json': FILES['a.json'] };
  let page = await graded('Ann Lee\nAnn Lee\nCy Diaz', files);
  expect(page.text('Not on the roster')).toMatch(/several students.* 3 of 4 tasks/);
  await page.click('Save as a table (CSV)');
  expect(page.text()).toContain('1 hand-in still counts for nobody');

  await page.fill('Who is Ann Lee?', 'Ann Lee');
  expect(scores(page)).toEqual([90, 0, 0]);
  await page.click('Undo');
  await page.click('This is Ann Lee (2)');
  page = await reload(page);
  await addFiles(page, files);
  expect(scores(page)).toEqual([0, 90, 0]);

  await page.click('Ann Lee (2)');
  await page.click('Undo my pick');
  expect(scores(page)).toEqual([0, 0, 0]);

  await page.click(page.css('.looks button'));
  await page.press('{Enter}');
  expect(scores(page)).toEqual([90, 0, 0]);
  await page.click('Change the roster');
  await page.click('Undo', { within: page.css('.book-dialog') });
  expect(scores(page)).toEqual([0, 0, 0]);
});

test('equal runs both earn credit, and are flagged', async () => {
  const page = await graded(ROSTER, {
    ...FILES,
    'c.json': FILES['a.json'].replace('Ann Lee', 'Cy Diaz'),
  });
  expect(scores(page)).toEqual([90, 10, 90]);
  expect(page.texts('td [data-state=flagged]')).toEqual(['1 same run as Cy', '1 same run as Ann']);

  expect(page.text(page.css('.marks-legend'))).toContain('2 same run as someone else');
  expect(page.has('Open Ann and Cy’s run')).toBe(true);

  await page.click(page.css('.looks button'));
  await page.click('Open the run');
  expect(await page.newCommands()).toEqual(['kill s2', 'kill s1']);
});

test('a roster takes the parts of a name in the order in which their columns are checked', async () => {
  const page = await openPage(ADDRESS, { size: PHONE });
  await addFiles(page, { 'week.yaml': writeAssignmentText(WEEK) });
  await page.click('Add the roster');
  await addFiles(page, { 'class.txt': 'Liu, Li\nLee, Ann' }, 'Open a table');
  expect(page.texts('.roster-names li')).toEqual(['Liu, Li', 'Lee, Ann']);

  for (const column of [2, 1])
    await page.click(page.css(`.roster-columns label:nth-of-type(${column}) input`));
  expect(page.texts('.roster-names li')).toEqual(['Li Liu', 'Ann Lee']);

  await page.click('The first row has headings');
  await page.click('Keep the roster');
  const reloaded = await reload(page);
  await addFiles(reloaded, { 'a.json': FILES['a.json'] });
  expect(reloaded.texts('.marks-list summary')).toEqual(['Ann Lee 3 of 4 · 90%']);

  await reloaded.click('Change the roster');
  await reloaded.click(reloaded.css('.roster-columns input'));
  expect(reloaded.texts('.roster-names li')).toEqual(['Ann']);
  await reloaded.fill(/^One name on each line/, ROSTER);
  expect(reloaded.texts('.roster-names li')).toEqual(ROSTER.split('\n'));
});

test('a roster that is not UTF-8 is refused, until the teacher picks the preview with the right names', async () => {
  const page = await openPage(ADDRESS);
  await addFiles(page, { 'week.yaml': writeAssignmentText(WEEK) });
  await page.click('Add the roster');
  await addFiles(page, { 'class.csv': LEGACY_ROSTERS[1]!.bytes }, 'Open a table');
  await page.click('None of these');
  expect(page.text(page.css('.book-dialog'))).toContain('Line 2 is not valid UTF-8');
  expect(page.texts('.roster-names li')).toEqual([]);

  const labels = ['Western European', 'Central European', 'Korean', 'Simplified Chinese'];
  for (const [i, { names, bytes }] of LEGACY_ROSTERS.entries()) {
    await addFiles(page, { 'class.csv': bytes }, 'Open a table');
    await page.click(`${labels[i]} ${names.join(', ')}`);
    expect(page.texts('.roster-names li')).toEqual(names);
  }
});

test('a table that is added again in the right encoding replaces its earlier reading', async () => {
  const page = await openPage('?teachers=hand-ins&storage=memory&host=one');
  const form = { 'form.csv': Buffer.from('Name,Link\n\xA3ucja,Sorry\nB\xB9k,Later', 'latin1') };
  const shownAfter = async (choice: string | RegExp) => {
    await addFiles(page, form);
    await page.click(choice);
    return page.texts('tbody tr').map((row) => row.replace(/ .*/s, ''));
  };
  expect(await shownAfter('None of these')).toEqual(['form']);
  expect(page.texts('h1')).toEqual(['Add the hand-ins.']);
  expect(page.texts('tbody tr')[0]).toContain('Or add it again and choose its encoding.');
  expect(await shownAfter(/^Western European £/)).toHaveLength(2);
  expect((await shownAfter(/^Central European/)).toSorted()).toEqual(['Bąk', 'Łucja']);
});

test('a platform’s table gets scaled grades in the chosen column, and keeps other grades unless told', async () => {
  const page = await graded(
    'Student,Week 1,Extra\nPoints Possible,20,50\nAnn Lee,,\nBo Kim,7,8\nCy Diaz,,',
  );
  const savedRows = async () => (await savedBy(page, 'Save')).text.trim().split(/\r?\n/).slice(2);

  await page.click('Save for my platform');
  expect(await savedRows()).toEqual(['Ann Lee,18,', 'Bo Kim,7,8', 'Cy Diaz,,']);
  expect(page.downloads[0]?.name).toBe('week-1-import.csv');

  await page.click('Save for my platform');
  await page.click('Replace the grades that differ');
  await page.fill('Maximum grade', '0');
  expect(page.find('Save')).toHaveProperty('disabled', true);
  await page.fill('Column for the grades', '2');
  expect(await savedRows()).toEqual(['Ann Lee,,45', 'Bo Kim,7,8', 'Cy Diaz,,']);

  await page.click('Save for my platform');
  await page.fill('Maximum grade', '30');
  await page.click('Replace the grades that differ');
  expect(await savedRows()).toEqual(['Ann Lee,,27', 'Bo Kim,7,3', 'Cy Diaz,,']);
});

test('the gradebook points to hand-ins for another assignment or a single challenge', async () => {
  const other = assignmentWith([{ lesson: QUIZ }], { id: 'week-2', title: 'Week 2' });
  const run = { ...(await outageWork('kill s1', 'kill s2'))['challenge:outage'], hints: 3 };
  const page = await openPage(ADDRESS, teacherOptions([other, WEEK]));
  await addFiles(page, { 'b.json': FILES['b.json'], 'c.json': handInFile(WEEK, 'Cy Diaz', {}) });
  await page.fill('Links', writeHandIn({ ...run, challenge: 'outage', by: 'Di Wu' }));
  await page.click('Check');

  await page.click('Show 1 hand-in for “Single challenges”');
  expect(page.parameter('teachers')).toBe('hand-ins');
  expect(page.texts('h1')).toContain('1 of 3 runs solved');
  expect(page.texts('[data-result=solved] > *').join('|')).toBe(
    'Di Wu paste 1|Outage|Solved|2 of 2||2|3|',
  );
  expect((await savedBy(page, 'Save as a table (CSV)')).text).toContain('Di Wu,Solved');

  await page.click('Show 2 hand-ins for “Week 1”');
  expect(scores(page)).toEqual([10, 0, 50]);

  await page.fill('Assignment', 'Single challenges');
  await page.click('Di Wu');
  expect(page.text(/^Handed in:/)).toMatch(/^Di Wu Solved/);
});

test('each revision gets its own table, and is graded by its own tasks', async () => {
  const revised = assignmentWith([{ lesson: QUIZ }], { revision: 2 });
  const page = await openPage(ADDRESS, teacherOptions([WEEK, revised]));
  const work = quizWork({ kill: 'no' });
  await page.dropFiles({
    'a.json': handInFile(WEEK, 'Ann Lee', work),
    'b.json': handInFile(revised, 'Bo Kim', work),
  });
  expect(page.text('Revision 1')).toMatch(/your copy.*Ann Lee.* 10% /);
  expect(page.text('Revision 2')).toMatch(/your copy.*Bo Kim.* 50% /);
});

test('more than four doubtful hand-ins are listed on request, and each opens its own work', async () => {
  const names = ['Di', 'Ed', 'Flo', 'Gus', 'Hal'];
  const files = names.map((name) => [`${name}.json`, handInFile(WEEK, name, {})] as const);
  const page = await graded(ROSTER, Object.fromEntries(files));
  expect(page.texts('.looks li')).toHaveLength(4);
  await page.click('Show all 5');
  expect(page.texts('.looks li')).toHaveLength(5);

  await page.click('Open', { within: page.css('#look-2') });
  expect(page.text(page.css('.book-dialog'))).toContain('From Ed.json');
});

test('a large class has every name and score, but marks only near the view and the focus', async () => {
  const names = Array.from({ length: 100 }, (_, i) => `Student ${100 + i}`);
  const page = await graded([ROSTER, ...names].join('\n'));
  const marksIn = (row: number): string[] => page.texts(`tbody tr:nth-child(${row}) .mark`);
  expect(page.texts('.marks tbody th').slice(3)).toEqual(names);
  expect(scores(page)).toHaveLength(103);
  expect(marksIn(1)).toHaveLength(4);
  expect(marksIn(60)).toEqual([]);

  page.find('Ann Lee').focus();
  await page.press('{ArrowRight}');
  for (let press = 0; press < 6; press++) await page.press('{PageDown}');
  expect(page.css('tbody tr:nth-child(61) .mark')).toBe(page.document.activeElement);
  expect(marksIn(40)).toEqual([]);
});
