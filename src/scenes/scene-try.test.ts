// Tests how a custom lesson's “Try it” is parsed, validated, played and checked.

import { expect, test } from 'vitest';
import { checkScene } from './check-scene.ts';
import { forStudents } from './for-students.ts';
import { playScene } from './play-scene.ts';
import type { Scene, SceneSource, StepSource, TrySource } from './scene-format.ts';
import { readData } from './file-format.ts';
import { SCENE_FILE, writeScene } from './scene-reader.ts';
import { playMoves, tryOf, withMove } from './scene-try.ts';
import { markedText, renderSceneText } from './scene-words.ts';
import { startTry } from './try-player.ts';
import { sceneOf } from '../testing/harness/drivers/figure-runs.ts';

const WAIT = { name: '$wait', values: [1, 1.2, 1.8], start: 1.2, label: '{{$wait}} s' };
const REPLAYS: TrySource = {
  say: 'Drag it.',
  from: 'race',
  handles: [WAIT],
  do: ['set-timer s1 {{$wait}}s s2 1.5s s3 1.9s', "wait until {leader('r1') != null} within 5s"],
};

const source = (last: Partial<StepSource>): SceneSource => ({
  format: 'loom/1',
  id: 'timers',
  title: 'Timers',
  seed: 1,
  cluster: { stores: 3 },
  picture: 'election',
  script: [
    { id: 'start', until: '50ms', say: 'Three stores.' },
    {
      id: 'race',
      do: ['set-timer s1 1.2s s2 1.5s s3 1.9s'],
      until: "leader('r1') != null",
      bind: { $won: "leader('r1')" },
      say: 'One wins.',
      ...last,
    },
  ],
});

function read(last: Partial<StepSource>): Scene {
  return sceneOf(source(last));
}

test('a move from the checkpoint gives the journal of a run from the start', async () => {
  const scene = read({ try: REPLAYS });
  const player = await startTry(scene, 1);
  for (const [value, leader] of [
    [1.8, 's2'],
    [1, 's1'],
    [1.8, 's2'],
  ] as const) {
    const moves = [{ name: '$wait', value }];
    const { lab, tried } = await player.play(moves);
    const { lab: fromStart, run } = await playScene(scene, { steps: 1 });
    await playMoves(fromStart, tryOf(scene, 1), moves, run);
    expect(tried.hash).toBe(fromStart.hash());
    expect(lab.world).toEqual(fromStart.world);
    expect(lab.evaluate("leader('r1')")).toMatchObject({ value: leader });
  }
  expect((await player.play([])).tried.hash).toBe((await playScene(scene)).hash);
  expect(
    withMove(tryOf(scene, 1), [{ name: '$wait', value: 1 }], { name: '$wait', value: 1.2 }),
  ).toEqual([]);
});

test('moves without `from` add up, and a refusal ends them with its reason', async () => {
  const power = {
    name: '$power',
    values: ['kill', 'restart'],
    label: 'Power',
    do: ['{{$power}} {$won}'],
  };
  const waits = ["wait until {leader('r1') == 's3'} within 10ms"];
  const scene = read({ try: { say: 'Press it.', handles: [power], do: waits } });
  const player = await startTry(scene, 1);
  const refusalOf = async (...values: string[]) =>
    (await player.play(values.map((value) => ({ name: '$power', value })))).tried.refused;
  expect(await refusalOf('kill', 'restart')).toBeNull();
  expect(await refusalOf('kill', 'kill')).toMatch(/S1/);
  expect((await checkScene(scene)).at(-1)).toMatchObject({
    ok: true,
    says: expect.stringMatching(/\$power plays in 2 of 2 positions\.$/),
  });
});

test.each([
  ["leader('r1') == 's2'", /achieved with \$wait = 1\.8$/, undefined],
  ["leader('r1') == 's1'", /holds before any move/, true],
  ["leader('r1') == 's3'", /none of 3 runs/, true],
])('the check searches for moves that achieve %s', async (when, says, isAdvice) => {
  const scene = read({ try: { ...REPLAYS, goal: { when, say: 'At {{$wait}} s.' } } });
  const found = (await checkScene(scene)).at(-1);
  const path = ['script', expect.any(Number), 'try', 'goal'];
  expect(found).toEqual({ ok: true, says: expect.stringMatching(says), isAdvice, path });
});

test.each([
  ['timer:s1', [1200, 1800], 'ms', null],
  ['timer:s1', [1.2, 1.8], 's', /numbers of milliseconds.*`\{\{\$wait\}\}ms`/],
  ['timer:s1', ['1.2s', '1.8s'], '', /numbers of milliseconds/],
  ['timer:s5', [1200, 1800], 'ms', /has no node s5/],
  ['timer:s2', [1200, 1800], 'ms', /sets the timer of s1/],
] as const)(
  'the check knows whether a handle on %s with %j fits its figure',
  async (on, values, unit, advice) => {
    const handles = [{ ...WAIT, on, values: [...values], start: values[0] }];
    const lines = [`set-timer s1 {{$wait}}${unit} s2 1.5s`];
    const findings = await checkScene(read({ try: { ...REPLAYS, handles, do: lines } }));
    expect(findings.filter(({ isAdvice }) => isAdvice).map(({ says }) => says)).toEqual(
      advice === null ? [] : [expect.stringMatching(advice)],
    );
  },
);

test.each<[Partial<StepSource>, string, RegExp]>([
  [{ show: ['nothing'] }, 'show.0', /no part `nothing`/],
  [{ highlight: ['mark:nothing'] }, 'highlight.0', /no mark `nothing`/],
  [{ say: '[It](store:s7) wins.' }, 'say', /no node s7/],
  [{ picture: 'cards', try: REPLAYS }, 'try', /needs a figure/],
  [{ try: { ...REPLAYS, goal: { when: '$won', say: 'Yes.' } } }, 'try.goal.when', /\$won/],
  [{ try: { ...REPLAYS, from: 'rase' } }, 'try.from', /Did you mean `race`/],
  [{ try: { ...REPLAYS, do: ['kill {{$won}}'] } }, 'try.do.0', /\$won has no value yet/],
  [{ try: { ...REPLAYS, do: ['kil s1'] } }, 'try.do.0', /not a command/],
  [
    { try: { ...REPLAYS, handles: [{ ...WAIT, start: 3 }] } },
    'try.handles.0.start',
    /one of `values`/,
  ],
  [
    { try: { ...REPLAYS, handles: [{ ...WAIT, on: 'door' }] } },
    'try.handles.0.on',
    /no such place/,
  ],
  [
    { try: { ...REPLAYS, handles: [{ ...WAIT, label: ['a'] }] } },
    'try.handles.0.label',
    /each of the 3/,
  ],
  [{ try: { ...REPLAYS, handles: [WAIT, WAIT] } }, 'try.handles.1.name', /already has the name/],
])('%j is refused at %s', (last, path, message) => {
  const answer = readData(SCENE_FILE, source(last));
  expect(answer.ok ? null : answer.problem.path.join('.')).toBe(`script.1.${path}`);
  expect(answer.ok ? '' : answer.problem.message).toMatch(message);
});

test('mark links render as their text, and other brackets stay as they are', () => {
  const text = '[Entry {{$x}}](entry:{{$x}}) is [new](really).';
  expect(renderSceneText(text, { $x: 7 })).toBe('Entry 7 is [new](really).');
  expect(markedText(text, { $x: 7 })[0]).toEqual({ text: 'Entry 7', ref: 'entry:7' });
});

test('a scene without the new fields keeps its stored text, and a hidden answer hides its try', () => {
  expect(writeScene(read({}))).not.toMatch(/"(?:show|try)"|"picture":null/);
  const options = [
    { id: 's1', text: 'S1' },
    { id: 's2', text: 'S2' },
  ];
  const scene = read({ ask: { question: 'Who wins?', options, answer: '$won' }, try: REPLAYS });
  expect(forStudents(scene, 'hidden').script[1]?.try).toBeUndefined();
});
