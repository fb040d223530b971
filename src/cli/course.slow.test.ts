// Tests homework from a teacher's file to the gradebook: what students can read, whose work counts, and who is flagged.

// @ci
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { strFromU8, strToU8, unzipSync } from 'fflate';
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import { must } from '../base/assert.ts';
import { checkTask, judgesOf } from '../grading/task-judges.ts';
import { readTable } from '../grading/files/table.ts';
import { readBody } from '../lab/recording/link-body.ts';
import { caseLostWrite } from '../lessons/challenges/case-lost-write.ts';
import { twoLeaders } from '../lessons/challenges/two-leaders.ts';
import { LIBRARY } from '../lessons/library.ts';
import { revisionOf } from '../grading/challenge-revision.ts';
import { attemptWith } from '../scenes/play-attempt.ts';
import { readAssignmentBody, writeAssignmentLink } from '../grading/assignment-link.ts';
import { readText } from '../scenes/format-text.ts';
import { writeAssignmentText } from '../grading/assignment-text.ts';
import {
  assignmentFormat,
  fileNameOf,
  withheldProblem,
  type Assignment,
  type ChallengeTask,
} from '../grading/assignment.ts';
import { reviewWords } from '../grading/review-notes.ts';
import { diagnosisLabel } from '../grading/diagnosis-words.ts';
import { gradebookOf, type Gradebook } from '../grading/gradebook.ts';
import {
  WorkGrader,
  questionsOf,
  wordedQuestions,
  type TaskJudges,
} from '../grading/work-grader.ts';
import { nameKey, seedFor } from '../grading/names.ts';
import { readRoster } from '../grading/roster.ts';
import { scormPackage } from '../grading/scorm.ts';
import { emptySheet, packSheet, scoreOf, unpackSheet, withWork } from '../grading/score-sheet.ts';
import { gradebookCsv } from '../grading/tables.ts';
import { tallyOf } from '../grading/tally.ts';
import { readWork, type StudentWork } from '../grading/work.ts';
import { playScene } from '../scenes/play-scene.ts';
import { readSceneLink, writeSceneLink } from '../scenes/scene-link.ts';
import {
  assignmentWith,
  classZip,
  generateClass,
  linkOf,
  misjudged,
  type GeneratedStudent,
} from '../testing/fixtures/class.ts';
import { entriesOf, markerOf } from '../testing/fixtures/graded.ts';
import { gradeAnything, gradeClass } from './course.ts';

const folder = mkdtempSync(join(tmpdir(), 'loom-course-'));
const saveFile = (name: string, content: string | Uint8Array): string => {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
};
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => vi.restoreAllMocks());

const week = assignmentWith([{ challenge: 'two-leaders' }, { lesson: 'case-lost-write' }]);
const customAssignment = assignmentWith([
  { challenge: { ...twoLeaders, id: 'mine' } },
  { lesson: { ...caseLostWrite, id: 'my-case' } },
]);
const challengeOf = ({ tasks }: Assignment) => tasks[0] as ChallengeTask;

let students: GeneratedStudent[];
let zoe: StudentWork;

beforeAll(async () => {
  students = await generateClass(week, { size: 12, every: 1 });
  const read = readWork(JSON.parse(strFromU8(must(students[3]?.file, 'a file').bytes)));
  if (!read.ok) throw new Error(read.reason());
  zoe = read.work;
});

/** One grader for all tests, so that the assignment's lesson is played only once. */
const weekGrader = markerOf(week);

const gradeTexts = (
  assignment: Assignment,
  texts: Record<string, string>,
  judges = judgesOf(__BUILD_ID__),
) =>
  entriesOf(assignment === week ? weekGrader : new WorkGrader(assignment, LIBRARY, judges), texts);

const reviewNotesIn = ({ reviewItems, short }: Gradebook) =>
  reviewItems.map(({ concern }) => reviewWords(concern, short));
const titlesIn = (book: Gradebook) => reviewNotesIn(book).map(({ title }) => title);

test('a link for students omits solutions, wrong attempts, explanations and hidden answers, and still plays', async () => {
  const { scene } = challengeOf(customAssignment);
  const { solution, because } = must(scene.challenge, 'a challenge');
  const ask = must(caseLostWrite.script.at(-1), 'a step');
  const secrets = [
    '"solution"',
    '"wrong"',
    ...solution.flat(),
    ...because.map(({ text }) => text),
    ask.ask?.answer,
    ask.ask?.rule,
    ask.title,
    ask.say,
    ask.expect?.[0],
    ask.ask?.options[0]?.why,
  ].map((secret) => must(secret as string, 'a secret'));
  const links = [writeAssignmentLink(customAssignment), writeSceneLink(scene)].map((made) =>
    made.ok ? made.fragment : '',
  );
  for (const link of links) {
    const text = JSON.stringify(readBody(link.slice(3), 'lesson'));
    expect(text).toContain(scene.challenge?.task);
    expect(secrets.filter((secret) => text.includes(secret))).toEqual([]);
  }
  const single = readSceneLink(links[1] ?? '');
  expect(single.ok && revisionOf(single.scene)).toBe(revisionOf(scene));
  const read = readAssignmentBody(`${links[0]?.slice(3)}.`, LIBRARY);
  if (!read.ok || read.assignment.tasks[1]?.kind !== 'lesson')
    throw new Error('The link does not open.');
  expect(withheldProblem(read.assignment.tasks)).toMatch(/a copy for students/);
  const { steps } = await playScene(read.assignment.tasks[1].scene);
  expect(steps.at(-1)).toMatchObject({ ok: true, id: 'who', answer: null });
});

test('the teacher’s file round-trips, and errors in it are reported with line numbers', () => {
  expect(readText(assignmentFormat(LIBRARY), writeAssignmentText(customAssignment))).toEqual({
    cuts: [],
    ok: true,
    assignment: customAssignment,
  });
  const reasonOf = (rest: string) => {
    const read = readText(assignmentFormat(LIBRARY), `format: loom-assignment/1\nid: a\n${rest}`);
    return read.ok ? '' : read.reason;
  };
  expect(reasonOf('title: A\ntasks:\n  - challenge: stop-write')).toMatch(
    /^Line 5, .*Did you mean stop-writes\?/,
  );
  expect(reasonOf('title: A\ntask: []')).toMatch(/^Line 4, .*Did you mean `tasks`\?/);
  expect(reasonOf('title: Week 1: votes')).toMatch(/^Line 3, .*must be in quotes/);
  expect(reasonOf('title: Week #1\ntasks: [{ rule: 1 }]')).toMatch(/`#` starts a comment/);
  expect(reasonOf('title:\u00A0“Week 1: votes”\ntasks:\n\u00A0 - rule: 1\u200B')).toBe('');
  expect(reasonOf('title: A\ntasks: [{ challenge: read-old, seed: Fixed }]')).toBe('');
  expect(reasonOf('title: A\ntasks:\n  – rule: 1\n  – rule: 2\n    seed: x')).toMatch(
    /^Line 5, .*hyphen/,
  );
  expect(reasonOf('title: A\ntasks: [{ rule: 1 }, { rule: 1 }]')).toMatch(/twice/);
  expect(reasonOf('title: A\ntasks: [{ lesson: elect, seed: fixed }]')).toMatch(/Remove `seed`/);
});

test('a seed follows from the name, however it is spelled, and never changes', () => {
  const seedOf = (name: string) => seedFor(week, challengeOf(week), name);
  expect(nameKey(' O’BRIEN,  Zoë ')).toBe('obrien zoe');
  expect(seedOf("Zoe O'Brien")).toBe(seedOf('O’Brien, Zoë'));
  expect(new Set(['李明', '王芳', 'कमल', 'कमला', '!', '?'].map(seedOf)).size).toBe(6);
  expect(seedOf('Ann Lee')).toBe(882_078_777);
});

test('a challenge that is won before the solution’s last line counts as solved', async () => {
  const { scene } = challengeOf(week);
  const lines = [
    ...(scene.challenge?.solution[0] ?? []),
    'wait 5s',
    'wait until {false} within 1s',
  ];
  expect(await attemptWith(scene, lines)).toMatchObject({ solved: true });
});

test('a built-in challenge that fails with some seeds needs a fixed one, whatever the sample says', async () => {
  const unlucky = { 'lose-a-write': 'student 5', 'read-old': 'student 3' };
  // `full-disk` fails with the seed for `student 56`, but is not played here because that takes several seconds.
  expect(LIBRARY.needFixedSeed).toEqual([...Object.keys(unlucky), 'full-disk']);
  for (const [challenge, name] of Object.entries(unlucky)) {
    const task = challengeOf(assignmentWith([{ challenge }]));
    const says = async (...roster: string[]) =>
      (await checkTask({ id: 'w1' }, task, roster))[0]?.says;
    expect(await says(name)).toContain(`with the seed of ${name} its solution fails`);
    expect(await says()).toContain('with some seeds its solution fails');
  }
});

test('the check asks for a fixed seed if a challenge’s solution depends on the seed', async () => {
  expect(await checkTask(week, challengeOf(week), ['Ann Lee'])).toEqual([
    { ok: true, says: 'solved with each of 1 seed' },
  ]);
  const task = challengeOf(week);
  const lucky = { ...task, scene: { ...task.scene, steer: [] } };
  const [finding] = await checkTask(week, lucky);
  expect(finding).toMatchObject({ ok: false, says: expect.stringContaining('needs a fixed seed') });
  expect(await checkTask(week, { ...lucky, seed: 'fixed' })).toMatchObject([{ ok: true }]);
});

test.each(['moodle', 'canvas'] as const)(
  'every planted problem in a %s download is found',
  async (platform) => {
    const roster = readRoster(students.map(({ name }) => name).join('\r\n'));
    const book = await gradeClass(
      week,
      saveFile('class.zip', classZip(students, platform)),
      roster,
    );
    expect(misjudged(book, students)).toEqual([]);
    expect(titlesIn(book)).toEqual([
      'Elena handed in Zoë’s work',
      'Femi’s run was made under Zoë’s name',
      'Grace’s run was edited',
      'Hugo’s link is cut off',
      'Ines’s hand-in is damaged',
      'Jonah sent a picture',
      'Kavya signed as “nick10”',
    ]);
  },
);

test('`grade` prints plain CSV, and writes one for Excel in which names stay text', async () => {
  let printed = '';
  vi.spyOn(process.stdout, 'write').mockImplementation((text) =>
    Boolean((printed += String(text))),
  );
  vi.spyOn(process.stderr, 'write').mockImplementation(() => true);
  const zip = saveFile('four.zip', classZip(students.slice(0, 4), 'moodle'));
  await gradeAnything([
    saveFile('week.yaml', writeAssignmentText(week)),
    zip,
    '--out',
    join(folder, 'out.csv'),
  ]);
  expect(printed).toMatch(/^name,result,goals,rule,actions,hints,same run as,note,file,task\r\n/);
  const csv = readFileSync(join(folder, 'out.csv'), 'utf8');
  expect(csv).toMatch(/^\uFEFFname,solved,score \(%\),/);
  expect(
    readTable(csv)
      .slice(1)
      .map(({ cells }) => cells.slice(0, 3)),
  ).toEqual(['<b>', "'=1+1", 'O\'Brien, "Bo"', 'Zoë 李'].map((name) => [name, '2', '100']));
});

test('identical runs, unknown names and duplicate names are flagged for the teacher to resolve', async () => {
  const fixed = assignmentWith([{ challenge: 'two-leaders', seed: 'fixed' }]);
  const [first] = await generateClass(fixed, { size: 2, every: 1 }).then((all) => all.slice(1));
  const text = strFromU8(must(first?.file, 'a file').bytes);
  const signed = (by: string) => text.replace('"<b>"', JSON.stringify(by));
  const empty = (by: string) => linkOf({ assignment: fixed.id, by, tasks: {} });
  const entries = await gradeTexts(fixed, {
    'a.json': signed('Chloe Dubois'),
    'b.json': signed('martin, hugo'),
    'c.txt': empty('benji'),
    'd.txt': empty('Ann Lee'),
    'Max Roth_7_assignsubmission_file/e.txt': empty('Chloe Dubois'),
    'f.txt': linkOf({ ...zoe, assignment: 'week-2' }),
  });
  const roster = readRoster(
    'Class of 2026\nFirst name;Last name\nChloe;Dubois\nHugo;Martin\nBen;Sato\nAnn;Lee\nAnn;Lee',
  );
  const book = gradebookOf(fixed, entries, roster);
  expect(titlesIn(book)).toEqual([
    'Chloe and Hugo have the same run',
    'Who is “benji”?',
    'Which “Ann Lee” is this?',
    'Who is “Max Roth”?',
    'Who is “Zoë 李”?',
  ]);
  expect(gradebookCsv(book)).toMatch(
    /Chloe Dubois,1,100,100,Solved: \d actions?; same run as Hugo Martin/,
  );
  expect(gradebookCsv(book)).toContain('This is a hand-in for the assignment week-2.');
  const { key, suggestion } = must(book.waiting[0]?.unknown, 'an unknown name');
  expect(suggestion).toBe('Ben Sato');
  const decided = gradebookOf(fixed, entries, roster, new Map([[key, 'Ben Sato']]));
  expect(decided.rows.map((row) => row.entries.length)).toEqual([1, 1, 1, 0, 0]);
});

test('a copy is detected from its link or file name when no platform identifies the sender', async () => {
  const link = linkOf({
    ...zoe,
    tasks: { 'lesson:case-lost-write': { kind: 'lesson', answers: {} } },
  });
  const asCy = link.replace(/by=[^#]*/, 'by=Cy');
  const reviewTitlesFor = async (
    texts: Record<string, string>,
    roster = 'Zoë 李\nCy\nDee A Novak\nZoë Week\nAl Zo',
  ) => titlesIn(gradebookOf(week, await gradeTexts(week, texts), readRoster(roster)));
  const copied = ['Cy handed in Zoë 李’s work'];
  expect(await reviewTitlesFor({ pasted: `${link}\n${asCy}` })).toEqual(copied);
  expect(await reviewTitlesFor({ pasted: `${link}\n${asCy}` }, '')).toEqual([
    'Cy handed in Zoë’s work',
  ]);
  expect(await reviewTitlesFor({ 'all/cy.txt': link })).toEqual(copied);
  expect(await reviewTitlesFor({ 'Cy-homework-1.txt': link })).toEqual(copied);
  expect(await reviewTitlesFor({ 'dee2.txt': link })).toEqual(['Dee handed in Zoë 李’s work']);
  for (const name of [
    'a.txt',
    'zo.txt',
    'zoe.txt',
    'Zoë-李-week-1.txt',
    'for-dee.txt',
    'Cy/work.txt',
  ])
    expect([name, await reviewTitlesFor({ [name]: link })]).toEqual([name, []]);
  const empty = linkOf({ ...zoe, by: 'Dee A Novak', tasks: {} });
  expect(await reviewTitlesFor({ 'cy.txt': `${link}\n${empty}` })).toEqual([]);
  expect(gradebookCsv(gradebookOf(week, await gradeTexts(week, { link }), []))).toContain(
    '0 of 1 right, 1 unanswered',
  );
});

test('a run under a classmate’s name is explained, with what still counts', async () => {
  const unsure = {
    ...zoe.tasks,
    'lesson:case-lost-write': { kind: 'lesson', answers: { who: null } },
  } as const;
  const links = [zoe, { ...zoe, by: 'Cy' }, { ...zoe, by: 'Dee', tasks: unsure }].map(linkOf);
  const notes = reviewNotesIn(
    gradebookOf(week, await gradeTexts(week, { pasted: links.join('\n') }), []),
  );
  const text =
    'In “Two leaders at once”. That run does not count. The answers still count, because Loom cannot tell whose they are.';
  expect(notes).toMatchObject([
    { title: 'Cy’s run was made under Zoë’s name', text: `${text} They are identical to Zoë’s.` },
    { title: 'Dee’s run was made under Zoë’s name', text },
  ]);
});

test('files are named after the title', () => {
  const titles = ['Week 2: Élections', '../O’Brien’s 李', '?!', 'a'.repeat(49) + ' b'];
  expect(titles.map((title) => fileNameOf({ ...week, title }))).toEqual([
    'week-2-élections',
    'obriens-李',
    'week-1',
    'a'.repeat(49),
  ]);
});

test('equal rules are judged once, and answers are counted for each question', async () => {
  const mixed = assignmentWith([{ rule: 1 }, { lesson: 'case-lost-write' }]);
  const rule = vi.fn<TaskJudges['rule']>(async (task, text) =>
    text.includes('myindex') ? judgesOf('').rule(task, text) : { verdict: 'unsafe', note: '' },
  );
  const linkWith = (by: string, text: string, who: string | null) =>
    linkOf({
      assignment: mixed.id,
      by,
      tasks: {
        [`rule:${mixed.tasks[0]?.id}`]: { kind: 'rule', text, tries: 1 },
        'lesson:case-lost-write': { kind: 'lesson', answers: { who } },
      },
    });
  const links = [
    linkWith('A', 'index >= myIndex', 'disk'),
    linkWith('B', 'index>=myIndex', '=1+1'),
    linkWith('C', 'myindex > 1', null),
  ];
  const book = gradebookOf(
    mixed,
    await gradeTexts(mixed, { pasted: links.join('\n') }, { ...judgesOf(''), rule }),
    [],
  );
  expect(rule).toHaveBeenCalledTimes(2);
  expect(
    book.rows.map(({ cells }) =>
      cells.map(({ best }) => best && diagnosisLabel(best.diagnosis, book.short)).join(),
    ),
  ).toEqual(['unsafe,1 of 1 right', 'unsafe,0 of 1 right', 'a mistake,0 of 1 right']);
  const lesson = mixed.tasks[1] as ChallengeTask;
  const [question] = wordedQuestions(lesson.scene, await questionsOf(lesson.scene));
  expect(tallyOf(book, lesson, must(question, 'a question')).map(({ count }) => count)).toEqual([
    ...(question?.options ?? []).map(({ id }) => Number(id === 'disk')),
    1,
    1,
  ]);
});

test('a sheet that is too long for a platform loses runs, but never the score', () => {
  const run = must(zoe.tasks['challenge:two-leaders'], 'a run');
  const sheet = withWork(emptySheet(week, zoe.by), 'challenge:two-leaders', run, [2, 2]);
  expect(withWork(sheet, 'challenge:two-leaders', run, [1, 2])).toBe(sheet);
  expect(unpackSheet(packSheet(sheet, 4096), null)).toEqual(sheet);
  const packed = packSheet(sheet, 300);
  expect(packed.length).toBeLessThanOrEqual(300);
  const elsewhere = must(unpackSheet(packed, null), 'a sheet');
  expect([elsewhere.work.tasks, scoreOf(week, elsewhere)]).toEqual([{}, 50]);
  expect(unpackSheet(packed, sheet)).toEqual(sheet);
});

test('a SCORM package lists its files, keeps a title as text, and has no solution', async () => {
  const page: Record<string, string> = {
    'files.json': '["assets/a.js"]',
    'index.html': '<head></head>',
  };
  const title = '=1+1 <b> O\'Brien, "Bo" & Zoë 李';
  const files = unzipSync(
    await scormPackage({ ...customAssignment, title }, (path) => strToU8(page[path] ?? '')),
  );
  const textOf = (path: string) => strFromU8(must(files[path], path));
  const manifest = textOf('imsmanifest.xml');
  expect(manifest).toContain(
    '<title>=1+1 &#60;b&#62; O&#39;Brien, &#34;Bo&#34; &#38; Zoë 李</title>',
  );
  expect([
    'imsmanifest.xml',
    ...[...manifest.matchAll(/<file href="(.*?)"/g)].map(([, path]) => path),
  ]).toEqual(Object.keys(files));
  const body = /content="(.*?)"/.exec(textOf('index.html'))?.[1] ?? '';
  expect(readAssignmentBody(body, LIBRARY)).toMatchObject({ assignment: { title } });
  expect(JSON.stringify(readBody(body, 'lesson'))).not.toContain('"solution"');
});

test.each([
  '1. Ann Lee\n2) Li, Bo',
  '• Ann Le\u00ADe\u200B\n- Li,\u00A0Bo',
  'Ann Lee <ann@example.org>; "Li, Bo" <bo@example.org>',
  'Ann Lee <ann@example.org>, "Li, Bo" <bo@example.org>,\n',
  'Ann Lee; Li, Bo',
  'Ann Lee;;\nLi, Bo;;',
  '101;Ann Lee\n102;Li, Bo',
  '| Name |\n| --- |\n| Ann Lee |\n| Li, Bo |',
])('the roster %j has two students', (text) => {
  expect(readRoster(text).map(({ name }) => name)).toEqual(['Ann Lee', 'Li, Bo']);
});
