// Tests that a run with manual steps keeps their modes, expressions and held commits when saved as a lesson or a demo.

import { expect, test } from 'vitest';
import type { ClusterLab } from '../../lab/lab.ts';
import { MODES } from '../../sim/mark.ts';
import { runAll } from '../../testing/harness/drivers/lab-of.ts';
import { savedLesson, tableOf } from '../../testing/harness/drivers/saved-lesson.ts';
import { firstVisit } from '../../testing/harness/drivers/new-user.ts';
import { demoFromRun } from './demo-from-run.ts';

const RUNS = Object.entries({
  'a lost update without transactions': [
    'try step read ann --mode none',
    'c2: try step read ann --mode none',
    'try step write ann +10 --mode none',
    'c2: try step write ann -30 --mode none',
    'try step commit --mode none',
    'c2: try step rollback --mode none',
  ],
  'a held commit': [
    'try step write ann 70 --mode optimistic',
    'try step write bob 130',
    'try step commit --step',
    ...Array.from({ length: 4 }, () => 'continue'),
    'kill c1',
    'c2: try step read bob --mode read-committed',
  ],
  'a deadlock': [
    'try step scan a b --mode lock-reads --async',
    'c2: try step delete bob --mode pessimistic',
    'try step lock bob',
    'c2: try step write ann 100',
    'c2: try step rollback',
    'try step insert eve 1',
    'try step commit',
  ],
});

async function labAfterSteps(lines: readonly string[]): Promise<ClusterLab> {
  const lab = await firstVisit(5);
  for (const line of lines) await runAll(lab, [line, 'settle']);
  return lab;
}

/** Strips the timestamps, which are numbered in order of issue and so differ between two runs. */
const withoutTimestamps = (table: string): string => table.replace(/(?<=@|at )\d+/g, '');

test.each(RUNS)('a lesson repeats %s', async (_, lines) => {
  const run = await labAfterSteps(lines);
  const { scene, table } = await savedLesson(run);
  expect(scene.script.slice(1).map((step) => step.do.join())).toEqual(lines);
  expect(scene.picture).toBe('steps');
  expect(withoutTimestamps(table)).toBe(withoutTimestamps(tableOf(run)));
});

test.each(MODES)('in the mode %s, each step is a button and a slide', async (mode) => {
  const run = await labAfterSteps([
    `try step read ann --mode ${mode}`,
    `c2: try step write bob +20 --mode ${mode}`,
    `try step write joe 31 --mode ${mode}`,
    `c2: try step commit --mode ${mode}`,
    `try step read bob --mode ${mode}`,
    `try step write ann -30 --mode ${mode}`,
    `try step rollback --mode ${mode}`,
  ]);
  const { buttons, slides, table } = await savedLesson(run);
  expect(buttons).toEqual([
    'c1 reads ann',
    'c2 adds 20 to bob',
    'c1 writes joe = 31',
    'c2 commits',
    'c1 reads bob',
    'c1 writes ann = 70',
    'c1 rolls back',
  ]);
  expect(slides).toHaveLength(buttons.length + 1);
  expect(slides[0]).toContain('ann = 100, bob = 70');
  expect([slides[2], slides[3], slides[6]].join()).toMatch(/wrote.* 90.*wrote.* 31.*wrote.* 70/);
  expect(withoutTimestamps(table)).toBe(withoutTimestamps(tableOf(run)));
});

test('the end of a wait is reported once, and the last slide has the verdict', async () => {
  const { slides } = await savedLesson(
    await labAfterSteps([
      'try step read ann --mode pessimistic',
      'c2: try step write ann 5 --mode pessimistic',
      'try step write ann +10',
      'c2: try step commit',
      'try step commit',
    ]),
  );
  expect(slides[4]?.match(/110/g), slides[4]).toHaveLength(1);
  expect(slides[5]).toContain('Lost update: A overwrote B’s change.');
});

test('a deadlock’s victim has no value on its button, because it never sent one', async () => {
  const { buttons, slides } = await savedLesson(
    await labAfterSteps([
      'try step write ann 1 --mode pessimistic',
      'c2: try step write bob 2 --mode pessimistic',
      'try step write bob 3',
      'c2: try step write ann 4',
      'c2: try step rollback',
    ]),
  );
  expect(buttons.slice(2)).toEqual(['c1 writes bob = 3', 'c2 writes ann', 'c2 rolls back']);
  expect(slides.at(-1)).toContain('wrote 3');
});

test.each(['optimistic', 'pessimistic'])(
  'letting a dead %s lock expire is a step',
  async (mode) => {
    const run = await labAfterSteps([
      `try step write ann 70 --mode ${mode}`,
      'try step write bob 130',
      'try step commit --step',
      'continue',
      'continue',
      'kill c1',
      'wait until locks().every(l => l.expired)',
      'wait 1s',
      'c2: try step write bob +1 --mode lock-reads',
    ]);
    const { scene, slides, table } = await savedLesson(run);
    expect(
      scene.script.slice(6).map((step) => step.until),
      slides.join('\n'),
    ).toEqual([null, expect.stringContaining('expired'), null]);
    expect(slides[7]).toContain('expired');
    expect(withoutTimestamps(table)).toBe(withoutTimestamps(tableOf(run)));
  },
);

test('requests that were typed at once are not described as uncommitted after their commit', async () => {
  const run = await firstVisit(5);
  await runAll(run, ['begin', 'put eve 1', 'commit', 'wait 1s']);
  expect((await savedLesson(run)).slides.at(-1)).toMatch(/is committed(?!.*only c1 knows)/);
});

/** Simulates a page reload, and waits until every Region has a leader. */
async function reload(run: ClusterLab): Promise<void> {
  await run.conductor.give({ type: 'power-cut', kept: [] });
  await runAll(run, ['wait until regions().every(r => r.leader != null)']);
}

const OVERLAP = [
  'try step read bob',
  'c2: try step write ann 55',
  'c2: try step commit',
  'try step read ann',
];

// With this seed, PD moves a leader during the commit.
test.each([1, 3, 4])('PD’s balancing gets no slide in a table of %i steps', async (count) => {
  const run = await firstVisit(2209070368);
  await reload(run);
  await runAll(run, ['wait until quiet()', 'wait 300ms', ...OVERLAP.slice(0, count)]);
  const { slides, table } = await savedLesson(run);
  expect(slides).toHaveLength(count + 1);
  expect(slides.join()).not.toMatch(/leader|Region/);
  const undisturbed = await labAfterSteps(OVERLAP.slice(0, count));
  expect(withoutTimestamps(table)).toBe(withoutTimestamps(tableOf(undisturbed)));
});

test('a reload between steps is one slide, without its elections', async () => {
  const run = await labAfterSteps(OVERLAP.slice(0, 3));
  await reload(run);
  await runAll(run, ['wait 8s', ...OVERLAP.slice(3)]);
  const { buttons, slides, table } = await savedLesson(run);
  expect(buttons[3]).toBe('Cut the power');
  expect(slides).toHaveLength(buttons.length + 1);
  expect(table).toContain('C: Read ann → 55');
});

test('a write’s title has one name for its author', async () => {
  const { scene } = await savedLesson(await labAfterSteps(OVERLAP.slice(0, 2)));
  expect(scene.script[2]?.title).toBe('B wrote ann = 55.');
});

test('a lesson keeps the picture that its author was looking at', async () => {
  const run = await labAfterSteps(['try step write ann 1', 'try step commit']);
  const pictures = {
    race: 'race',
    versions: 'versions',
    steps: 'steps',
    weave: 'cluster',
  } as const;
  for (const [view, picture] of Object.entries(pictures)) {
    const { scene } = await savedLesson(run, { view: view as keyof typeof pictures });
    expect(scene.picture).toBe(picture);
  }
});

test('a figure keeps the Region that its author chose', async () => {
  const run = await labAfterSteps(['wait 1s', 'put ann 1', 'split bob', 'wait 3s', 'put ann 2']);
  const found = run.evaluate("key('ann').region");
  const region = Number(found.ok && found.value);
  const { scene } = await savedLesson(run, { view: 'logs', region });
  expect(region).not.toBe(1);
  expect(scene.script[0]?.highlight).toEqual([]);
  expect(scene.script.at(-1)?.highlight).toEqual([`region:r${region}`]);
});

test.each(RUNS)('a demo repeats %s', async (_, lines) => {
  const lab = await labAfterSteps(lines);
  const made = await demoFromRun({ recording: lab.conductor.recording(), hash: lab.hash() }, '');
  if (!made.ok) expect.fail(made.reason);
  expect(made.text.match(/(?<=demo\.run\(').*(?='\))/g)).toEqual(lines);
  expect(made.text).toContain("await demo.view('steps');");
});
