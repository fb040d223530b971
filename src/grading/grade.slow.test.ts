// Tests replaying and grading submissions. Copied and edited runs are detected, as are runs of another challenge, but
// changed names are not.

// @ci
import { writeFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import { twoLeaders } from '../lessons/challenges/two-leaders.ts';
import { loseAWrite } from '../lessons/challenges/lose-a-write.ts';
import { assignmentOfChallenges } from './assignment.ts';
import { revisionOf } from './challenge-revision.ts';
import { goalWords, ruleOffWords } from './diagnosis-words.ts';
import { isRun } from './diagnosis.ts';
import { gradebookOf, type SubmissionResult } from './gradebook.ts';
import { equalRuns, listCsv, listedName, listedNote } from './hand-in-list.ts';
import { handInQuery, writeHandIn, type HandIn } from './hand-in.ts';
import { writeLink, type LinkedMoment } from '../lab/recording/moment-link.ts';
import { playScene, type PlayOptions } from '../scenes/play-scene.ts';
import type { Scene } from '../scenes/scene-format.ts';
import { LIBRARY } from '../lessons/library.ts';
import { challengesNamed, entriesOf, graded, markerOf } from '../testing/fixtures/graded.ts';
import { sceneOf } from '../testing/harness/drivers/figure-runs.ts';

const BUILD = __BUILD_ID__;
const scene = sceneOf(twoLeaders);

/** Runs these lines as a student, and returns what the page would submit. */
async function runOf(lines: readonly string[], options?: PlayOptions): Promise<LinkedMoment> {
  const { lab } = await playScene(scene, options);
  for (const line of lines) expect(await lab.run(line)).toMatchObject({ ok: true });
  return { recording: lab.conductor.recording(), hash: lab.hash(), build: BUILD };
}

const handIn = (by: string, moment: LinkedMoment, more: Partial<HandIn> = {}): HandIn => ({
  challenge: 'two-leaders',
  by,
  hints: 1,
  moment,
  ...more,
});
const addressOf = (from: HandIn): string => {
  const made = writeLink(from.moment);
  if (!made.ok) throw new Error(made.reason);
  return `https://loom.example/${handInQuery(from)}${made.fragment}`;
};
const grader = markerOf(challengesNamed('two-leaders'));

function summaryOf(outcome: SubmissionResult) {
  const { diagnosis, task } = outcome;
  const run = isRun(diagnosis) ? diagnosis : null;
  return {
    by: listedName(outcome),
    challenge: task?.id,
    result: diagnosis.kind,
    note: listedNote(outcome),
    goals: goalWords(diagnosis),
    rule: run && ruleOffWords(run),
    hints: run?.hints,
    actions: run?.attempt?.actions,
    run: run?.run,
  };
}

const gradeText = async (text: string, name = 'a file', workGrader = grader) =>
  (await graded(workGrader, { [name]: text })).outcomes.map(summaryOf);

const SOLUTION = [...(twoLeaders.challenge?.solution?.[0] ?? []), 'wait 5s'];

let solved: LinkedMoment;
let idle: LinkedMoment;

beforeAll(async () => {
  solved = await runOf(SOLUTION);
  idle = await runOf(['wait 1s']);
});

test('a link is read with its name, replayed and judged', async () => {
  const [grade] = await gradeText(`Here it is: ${addressOf(handIn('Mia  Park & co', solved))}`);
  expect(grade).toMatchObject({ by: 'Mia Park & co', result: 'solved', hints: 1, note: '' });
  expect(grade?.goals).toBe('1 of 1');
  expect(grade?.actions).toBeGreaterThan(0);
});

test('a file gets the same grade as a link, and a plain recording is named after its file', async () => {
  const [link] = await gradeText(addressOf(handIn('Mia', solved)));
  expect(await gradeText(writeHandIn(handIn('Mia', solved)))).toEqual([link]);
  const [plain] = await gradeText(JSON.stringify(solved.recording), 'ben-kim');
  expect(plain).toMatchObject({ by: 'ben-kim', result: 'solved', hints: null });
});

test('links are found in what a learning platform exports, each once', async () => {
  const one = addressOf(handIn('Ann', solved)).replaceAll('&', '&amp;');
  const two = addressOf(handIn('Bob', idle));
  const found = await gradeText(`"1","<a href=""${one}"">${one}</a>"\n"2","${two}"\n`, 'all.csv');
  expect(found.map(({ result, by }) => [result, by])).toEqual([
    ['solved', 'Ann'],
    ['not-solved', 'Bob'],
  ]);
});

test('the name on a hand-in completes a form’s first name or mail address', async () => {
  const link = (by: string) => addressOf(handIn(by, idle));
  const form = `Name,Email,Link\nZoe,,${link('Zoë Park')}\n,bo@example.org,${link('Bo Kim')}`;
  expect(await gradeText(form, 'form.csv')).toMatchObject([{ by: 'Zoë Park' }, { by: 'Bo Kim' }]);
});

test('the note lists the goals that were not reached', async () => {
  const [grade] = await gradeText(addressOf(handIn('Bob', idle)));
  expect(grade).toMatchObject({ result: 'not-solved', run: null });
  expect(grade?.note).toMatch(/^Not reached: /);
});

test('tampering with a run is detected', async () => {
  const { recording } = solved;
  const grades = async (moment: LinkedMoment, more: Partial<HandIn> = {}) =>
    (await gradeText(addressOf(handIn('Eve', moment, more))))[0]?.result;
  // Put the hash of a solved run on a run in which nothing was done.
  expect(await grades({ ...idle, hash: solved.hash })).toBe('edited');
  // Leave out a command.
  expect(
    await grades({
      ...solved,
      recording: { ...recording, commands: recording.commands.slice(0, -1) },
    }),
  ).toBe('edited');
  // Use an easier cluster.
  const cluster = { ...recording.cluster, broken: ['mut:M01'] };
  expect(await grades({ ...solved, recording: { ...recording, cluster } })).toBe('other-start');
  expect(await grades({ ...solved, recording: { ...recording, seed: 9 } })).toBe('other-start');
  expect(await grades(solved, { challenge: 'lose-a-write' })).toBe('other-challenge');
});

test('an edited run is found whichever release made it; a build from before editions gets the benefit of the doubt', async () => {
  const resultOf = async (moment: LinkedMoment) =>
    (await gradeText(addressOf(handIn('Ann', moment))))[0];
  const other = { ...solved, build: 'older' };
  const forged = { ...other, hash: '0'.repeat(16) };
  expect(await resultOf(other)).toMatchObject({ result: 'solved' });
  expect(await resultOf(forged)).toMatchObject({ result: 'edited' });
  const early = { ...forged, recording: { ...forged.recording, edition: 1 } };
  expect(await resultOf(early)).toMatchObject({
    result: 'other-version',
    goals: '1 of 1',
    note: expect.stringContaining('its commands solve the challenge'),
  });
});

test('a changed challenge grades each run by the revision that it was made with', async () => {
  const challenge = { ...must(scene.challenge, 'a challenge'), allow: ['put'] };
  const stricter = { ...scene, challenge };
  const reseeded = { ...scene, seed: scene.seed + 1 };
  const gradeOf = async (present: Scene, moment: LinkedMoment, revision: string | null) => {
    const text = addressOf(handIn('Ann', moment, { revision }));
    const assignment = assignmentOfChallenges([{ scene: present, isOwn: false }]);
    const library = { ...LIBRARY, revisions: () => [scene, present] };
    return must((await gradeText(text, 'a file', markerOf(assignment, library)))[0], 'a grade');
  };
  const byOld = await gradeOf(stricter, solved, revisionOf(scene));
  expect(byOld.result).toBe('solved');
  expect(byOld.note).toBe('It was made with an earlier revision of the challenge.');
  expect(await gradeOf(stricter, solved, revisionOf(stricter))).toMatchObject({
    result: 'not-solved',
    note: expect.not.stringContaining('earlier revision'),
  });
  // Submissions from the first release do not record a revision.
  const early = await runOf(SOLUTION, { edition: 1 });
  expect(await gradeOf(stricter, early, null)).toMatchObject({ result: 'solved' });
  expect(await gradeOf(reseeded, solved, null)).toMatchObject({ result: 'solved' });
});

test('a damaged link says so, and does not stop the others', async () => {
  const whole = addressOf(handIn('Ann', solved));
  const grades = await gradeText(`${whole.slice(0, -20)}\n${whole}`);
  expect(grades.map(({ by, result }) => [by, result])).toEqual([
    ['Ann', 'cut'],
    ['Ann', 'solved'],
  ]);
  const [none] = await gradeText('I did it!', 'carl.txt');
  expect(none).toMatchObject({ by: 'carl', result: 'nothing' });
});

test('equal runs are marked, and the table is safe to open', async () => {
  const links = ['Ann', '=cmd()', 'Bob, jr.'].map((by) => addressOf(handIn(by, solved)));
  const book = await graded(grader, { links: links.join('\n') });
  expect(equalRuns(book.outcomes)[0]).toBe('=cmd() and Bob, jr.');
  const csv = listCsv(book).split('\r\n');
  expect(csv[0]).toBe('name,result,goals,rule,actions,hints,same run as,note,file');
  expect(csv[2]).toMatch(/^'=cmd\(\),Solved,/);
  expect(csv[3]).toMatch(/^"Bob, jr\.",Solved,/);
});

test('many equal runs name a few others and count the rest', async () => {
  const [entry] = await entriesOf(grader, { link: addressOf(handIn('Ann', solved)) });
  const entries = Array.from({ length: 1100 }, (_, i) => ({
    ...must(entry, 'an entry'),
    by: `n${i}`,
  }));
  const { outcomes } = gradebookOf(grader.assignment, entries, []);
  expect(equalRuns(outcomes)[0]).toMatch(/, n50 and 1,049 more$/);
});

test('a plain recording finds its challenge among several with its seed', async () => {
  const decoy = { ...scene, id: 'decoy', cluster: { ...scene.cluster, stores: 4 } };
  const both = assignmentOfChallenges([decoy, scene].map((each) => ({ scene: each, isOwn: true })));
  expect(await gradeText(JSON.stringify(solved.recording), 'ann', markerOf(both))).toMatchObject([
    { challenge: 'two-leaders', result: 'solved' },
  ]);
});

test('a rule that was switched off is named as the challenge names it', async () => {
  const attack = sceneOf(loseAWrite);
  const { lab } = await playScene(attack);
  for (const line of loseAWrite.challenge?.solution[0] ?? []) await lab.run(line);
  const moment = { recording: lab.conductor.recording(), hash: lab.hash(), build: BUILD };
  const file = writeHandIn(handIn('Mia', moment, { challenge: null }));
  const [grade] = await gradeText(
    file,
    'a file',
    markerOf(challengesNamed('two-leaders', 'lose-a-write')),
  );
  expect(grade).toMatchObject({ challenge: 'lose-a-write', rule: 'Never vote for an older log' });
});

/** `LOOM_HAND_INS=200` tries a whole year of students; `LOOM_SAVE=FILE` keeps their links. */
const COUNT = Number(process.env['LOOM_HAND_INS'] ?? 12);

test(
  'in a class, forged and copied runs are found',
  async () => {
    const [solution = []] = twoLeaders.challenge?.solution ?? [];
    const links: string[] = [];
    const expected: string[] = [];
    let last = solved;
    for (let i = 0; i < COUNT; i++) {
      const by = `Learner ${i + 1}`;
      const kind = (['solved', 'solved', 'copied', 'solved', 'edited', 'not-solved'] as const)[
        i % 6
      ];
      // Stagger the students, so that no two act at the same microsecond.
      const begins = `wait ${101 + i}ms`;
      if (kind === 'solved') last = await runOf([begins, ...solution, 'wait 5s']);
      const other = kind === 'copied' ? last : await runOf([begins, solution[0] ?? '', 'wait 1s']);
      const moment =
        kind === 'solved' ? last : kind === 'edited' ? { ...other, hash: last.hash } : other;
      links.push(addressOf(handIn(by, moment)));
      expected.push(kind === 'copied' ? 'solved' : (kind ?? ''));
    }
    if (process.env['LOOM_SAVE'] !== undefined)
      writeFileSync(process.env['LOOM_SAVE'], links.join('\n'));
    const began = performance.now();
    const { outcomes } = await graded(grader, { links: links.join('\n') });
    if (COUNT > 12)
      console.log(`${COUNT} graded in ${((performance.now() - began) / 1000).toFixed(1)} s`);
    expect(outcomes.map(({ diagnosis }) => diagnosis.kind)).toEqual(expected);
    const copies = equalRuns(outcomes).flatMap((names, i) => (names.length > 0 ? [i % 6] : []));
    expect(new Set(copies)).toEqual(new Set([1, 2]));
    expect(copies).toHaveLength(2 * Math.floor((COUNT + 3) / 6));
  },
  60_000 + COUNT * 2000,
);
