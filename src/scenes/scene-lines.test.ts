// Tests what the lines of a lesson in loom/2 mean: when they wait, and which kind of key they use.

import { expect, test } from 'vitest';
import { accepted } from '../testing/release/testdata.ts';
import { checkScene } from './check-scene.ts';
import { forStudents } from './for-students.ts';
import { playScene } from './play-scene.ts';
import { dialectOfScene } from './scene-dialect.ts';
import type { Scene } from './scene-format.ts';
import { SCENE_FILE } from './scene-reader.ts';
import { readData } from './file-format.ts';
import { startTry } from './try-player.ts';

const dataOf = (steps: readonly object[], more: object = {}) => ({
  format: 'loom/2',
  id: 'mine',
  title: 'Mine',
  seed: 1,
  cluster: { stores: 3, clients: 2 },
  script: steps.map((step, i) => ({ id: `step-${i}`, say: 'Look.', ...step })),
  ...more,
});

const lesson = (steps: readonly object[], more?: object): Scene =>
  accepted(readData(SCENE_FILE, dataOf(steps, more))).scene;

const complaints = async (scene: Scene): Promise<string[]> =>
  (await checkScene(scene)).filter(({ ok, isAdvice }) => !ok || isAdvice).map(({ says }) => says);

const READS = (value: number): string => `client('c1').last.value == ${value}`;

test('steps and setup lines take effect in turn', async () => {
  const steps = [
    { do: 'kill s1', expect: "key('order').value == 42 && leader('r1') != null" },
    { do: ['put order 43', 'get order'], expect: READS(43) },
  ];
  expect(await complaints(lesson(steps, { setup: ['put order 42'] }))).toEqual([]);
});

test('`steer` decides the first election, which only a first step with `until` shows', async () => {
  const steer = [{ electionTimeout: { s1: '1900ms', s2: '1100ms', s3: '1900ms' } }];
  expect(await complaints(lesson([{ expect: "leader('r1') == 's2'" }], { steer }))).toEqual([]);
  expect(await complaints(lesson([{ until: '1ms', expect: "leader('r1') == null" }]))).toEqual([]);
});

test.each([
  ['a line that ends in &', { do: 'put a 1 &' }, {}],
  ['a step with `until`', { do: 'put a 1', until: '1ms' }, {}],
  ['manual time', { do: 'put a 1' }, { manualTime: true }],
  ['loom/1', { do: 'put a 1' }, { format: 'loom/1' }],
])('nothing waits for %s', async (_, step, more) => {
  expect(await complaints(lesson([step, { expect: '!op(1).ended' }], more))).toEqual([]);
});

test('a value that spells a number equals it, except in loom/1', async () => {
  const steps = [{ do: 'put stock 1', until: 'op(1).ended', expect: "key('stock').value != 1" }];
  expect(await complaints(lesson(steps))).toEqual([expect.stringContaining('This is false.')]);
  expect(await complaints(lesson(steps, { format: 'loom/1' }))).toEqual([]);
});

test('a line that has no effect in time fails its step', async () => {
  const steps = [{ do: ['hold MsgAppend', 'put a 1'], within: '200ms' }];
  expect(await complaints(lesson(steps))).toEqual([
    expect.stringMatching(/do\[1\]: put a 1 — This line did not take effect.*end the line with &/),
  ]);
});

test('a request may stay blocked across steps, but not past the end in silence', async () => {
  const blocked = [
    { do: ['put a 1', 'begin pessimistic', 'lock a'] },
    { do: 'c2: put a 3', expect: "!client('c2').last.ended" },
  ];
  const freed = { do: ['commit', 'get a'], expect: READS(3) };
  expect(await complaints(lesson([...blocked, freed]))).toEqual([]);
  expect(await complaints(lesson(blocked))).toEqual([
    expect.stringMatching(/c2: put a 3 — The lesson ends before this line gets its answer.*lock/),
  ]);
  const held = [{ do: ['begin', 'put a 1', 'commit --step'] }];
  expect(await complaints(lesson(held))).toEqual([]);
});

test('the lines of a try wait too', async () => {
  const tried = {
    say: 'Choose a value.',
    handles: [{ name: '$value', values: [1, 2], label: 'Value' }],
    do: ['put a {{$value}}', 'get a'],
    goal: { when: READS(2), say: 'It is 2.' },
  };
  const player = await startTry(lesson([{ try: tried }], { picture: 'logs' }), 0);
  expect((await player.play([{ name: '$value', value: 2 }])).tried.meetsGoal).toBe(true);
});

const challenge = (allow: readonly string[], solution: readonly string[]) => ({
  challenge: {
    task: 'Read 2.',
    solved: 'You read 2.',
    goals: [{ text: 'C1 reads 2', when: READS(2) }],
    allow,
    solution: [solution],
  },
});

test('a challenge’s `allow` decides the kind of keys, and its solutions wait but do not count', async () => {
  const lines = ['begin', 'put a 2', 'commit', 'get a'];
  const first = [{ do: 'put a 1' }];
  const scene = lesson(first, challenge(['begin', 'put', 'commit', 'get'], lines));
  expect(dialectOfScene(scene).firstKind).toBe('txn');
  expect(dialectOfScene(lesson(first, challenge(['put'], lines))).firstKind).toBe('raw');
  expect((await checkScene(scene)).filter(({ ok }) => !ok)).toEqual([]);
  expect(dialectOfScene(forStudents(scene, 'hidden'))).toEqual(dialectOfScene(scene));
});

test.each([
  [['put a 1'], 'txn'],
  [['put a 1', 'put b 1 --raw', 'get b'], undefined],
])('a student’s copy of %j runs as the teacher’s without its worlds', async (lines, api) => {
  const world = { name: 'it begins', script: [{ id: 'other', do: 'begin', say: 'Look.' }] };
  const options = [
    { id: 'yes', text: 'Yes' },
    { id: 'no', text: 'No', world },
  ];
  const scene = lesson([{ do: lines }, { ask: { question: 'Well?', options, answer: 'yes' } }]);
  const copy = forStudents(scene, 'hidden');
  expect([copy.api, copy.manualTime]).toEqual([api, false]);
  expect((await playScene(copy)).hash).toBe((await playScene(scene)).hash);
});

test.each([{ api: 'txn' }, { manualTime: true }])('loom/1 refuses %j with a remedy', (field) => {
  expect(readData(SCENE_FILE, dataOf([{}], { ...field, format: 'loom/1' }))).toMatchObject({
    reason: expect.stringContaining('write format: loom/2'),
  });
});
