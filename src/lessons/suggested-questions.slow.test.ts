// Adds the editor's suggested questions to lessons, and runs the result through `loom check` and the grader.

import * as fc from 'fast-check';
import { assert, expect, test } from 'vitest';
import { bytesOf } from '../base/bytes.ts';
import { questionsOf, wordedQuestions } from '../grading/work-grader.ts';
import { printCommand } from '../lab/commands/print-command.ts';
import { checkScene } from '../scenes/check-scene.ts';
import { withEdits } from '../scenes/draft-steps.ts';
import { sceneFromRun } from '../scenes/from-run/scene-from-run.ts';
import { addSuggestion } from '../scenes/questions/add-suggestion.ts';
import {
  suggestQuestions,
  type QuestionSuggestion,
} from '../scenes/questions/suggest-questions.ts';
import type { Scene, StepSource } from '../scenes/scene-format.ts';
import { readSceneText, writeSceneText } from '../scenes/scene-yaml.ts';
import { sceneOf } from '../testing/harness/drivers/figure-runs.ts';
import { runAll } from '../testing/harness/drivers/lab-of.ts';
import { firstVisit } from '../testing/harness/drivers/new-user.ts';
import { everyNth, sampled } from '../testing/harness/whole-matrix.ts';
import { SCRIPTED } from './catalogue.ts';

/** Adds the question to the lesson's text, and returns the new lesson once it has passed every check. */
async function withQuestion(
  scene: Scene,
  index: number,
  suggestion: QuestionSuggestion,
): Promise<Scene> {
  const { fields, right } = suggestion;
  const text = writeSceneText(scene);
  const read = readSceneText(withEdits(text, addSuggestion(text, index, suggestion) ?? []));
  assert(read.ok);
  expect(read.cuts).toEqual([]);
  expect((await checkScene(read.scene)).filter(({ ok, isAdvice }) => !ok || isAdvice)).toEqual([]);
  expect(wordedQuestions(read.scene, await questionsOf(read.scene))).toContainEqual({
    id: scene.script[index]?.id,
    text: fields.ask.question,
    options: fields.ask.options.map((option) => ({ id: option.id, text: option.text })),
    right,
  });
  return read.scene;
}

const summaryOf = ({ fields: { ask }, right }: QuestionSuggestion): string =>
  `${ask.question} ${ask.options.map(({ id, text }) => (id === right ? `[${text}]` : text)).join(' / ')}`.replaceAll(
    '\u00A0',
    ' ',
  );

/** Tests each suggested question separately, and returns their summaries by step. */
async function tryAll(scene: Scene): Promise<string[][]> {
  const steps = await suggestQuestions(scene);
  for (const [index, { questions }] of steps.entries())
    for (const question of questions) await withQuestion(scene, index, question);
  return steps.map(({ questions }) => questions.map(summaryOf));
}

const lessonOf = (...steps: Partial<StepSource>[]): Scene =>
  sceneOf({
    format: 'loom/1',
    id: 'mine',
    title: 'Mine',
    seed: 3,
    cluster: { stores: 3 },
    steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
    script: [{ do: ['put ann 1'], until: 'quiet()' }, ...steps].map((step, i) => ({
      id: `step-${i}`,
      say: 'Look.',
      ...step,
    })),
  });

const FAILURES = lessonOf(
  { do: ['kill s1', 'set-timer s2 1900ms s3 1200ms'], until: 'quiet()' },
  { do: ['put ann 2'], until: 'quiet()', title: 'A write' },
  { do: ['restart s1'], until: '2s' },
  { do: ['get ann'], until: 'quiet()' },
  { until: '1s' },
  { do: ['split bob'], until: 'regions().length == 2 && quiet()' },
  { do: ['kill s1', 'kill s2', 'put ann 3'], until: '5s' },
);

test('each step gets the questions that its run can answer, most interesting first', async () => {
  expect(await tryAll(FAILURES)).toMatchInlineSnapshot(`
    [
      [],
      [
        "Suppose we killed S1. Who will lead afterward? S2 / [S3] / Nobody",
      ],
      [
        "Suppose c1 asked to write ann = 2. What reply will c1 get within 1.0 s? [Success] / An error / No reply",
        "Suppose c1 asked to write ann = 2. What will ann hold afterward? 1 / [2] / No value",
      ],
      [
        "Suppose we started S1. Who will lead after 2.0 s? S1 / S2 / [S3] / Nobody",
        "Suppose we started S1. What role will S1 have in Region 1 after 2.0 s? Leader / [Follower] / Candidate",
      ],
      [
        "Suppose c1 asked to read ann. What will c1 read for ann? 1 / [2] / No value",
        "Suppose c1 asked to read ann. What reply will c1 get within 1.0 s? [Success] / An error / No reply",
      ],
      [],
      [
        "Suppose we asked PD to split the Region at bob. How many Regions will there be afterward? 1 / [2] / 3",
      ],
      [
        "Suppose we killed S1, then we killed S2, then c1 asked to write ann = 3. What reply will c1 get within 5.0 s? Success / [An error] / No reply",
        "Suppose we killed S1, then we killed S2, then c1 asked to write ann = 3. What will ann hold after 5.0 s? 1 / [2] / 3 / No value",
        "Suppose we killed S1, then we killed S2, then c1 asked to write ann = 3. Who will lead Region 1 after 5.0 s? S3 / [Nobody]",
      ],
    ]
  `);
});

test('a question about five stores leaves none out, and puts a partition in words', async () => {
  const offered = await tryAll(
    lessonOf(
      { do: ['tune replicas 5'], until: "region('r1').voters.length == 5 && quiet()" },
      { do: ['partition s1 | s2 s3 s4 s5'], until: '4s' },
    ),
  );
  expect(offered.flat()).toContain(
    'Suppose we cut S1 off from S2, S3, S4 and S5. Who will lead after 4.0 s? S1 / [S2, S3, S4 or S5] / Nobody',
  );
});

test('consecutively added questions put their answers in different positions', async () => {
  let scene = lessonOf(...[2, 3, 4, 5].map((n) => ({ do: [`put ann ${n}`], until: 'quiet()' })));
  for (const index of [1, 2, 3, 4]) {
    const steps = await suggestQuestions(scene);
    expect(steps.slice(0, index).flatMap(({ questions }) => questions)).toEqual([]);
    const question = steps[index]?.questions.find(({ right }) => right === 'success');
    assert(question);
    scene = await withQuestion(scene, index, question);
  }
});

test('no question asks who will lead if the picture or the command reveals the winner', async () => {
  const scene = lessonOf(
    { do: ['transfer-leader r1 s2'], until: "leader('r1') == 's2' && quiet()" },
    { do: ['kill s2'], until: "region('r1').candidates.length == 1" },
    { until: 'quiet()' },
  );
  const asked = expect.stringMatching(/Will Region 1 have a new leader.*\[Yes\]/);
  expect(await tryAll(scene)).toEqual([[], [asked], [], [asked]]);
});

test('no question asks which value a random load will write', async () => {
  const steps = await tryAll(
    lessonOf({ do: ['load names'], until: "key('ann').value != '1'", within: '5m' }),
  );
  expect(steps).toEqual([[], []]);
});

test('a lesson that fails or times out gets questions for its earlier steps', async () => {
  const write = { do: ['put ann 2'], until: 'quiet()' };
  let records = 0;
  for (const last of [{ do: ['restart s1'] }, { until: '60m' }]) {
    const steps = await suggestQuestions(lessonOf(write, last), () => ++records > 5000);
    expect(steps.map(({ questions }) => questions.length)).toEqual([0, 2]);
  }
});

test('unusual keys and values are treated as plain text', async () => {
  const pieces = ["'", '"', '\\', '\n', '{{$a}}', '[a](pd)', ': ', ' #', ',', '007', 'null', '键'];
  const odd = fc.string({ unit: fc.constantFrom(...pieces), minLength: 1, maxLength: 2 });
  const staysText = fc.property(odd, odd, async (key, value) => {
    const [first, second] = ['1', '2'].map((end) => {
      const request = { type: 'put', key: bytesOf(key), value: bytesOf(value + end) } as const;
      return { do: [printCommand({ type: 'request', client: 'c1', request })], until: 'quiet()' };
    });
    expect((await tryAll(lessonOf(first!, second!))).at(-1)).toHaveLength(2);
  });
  await fc.assert(staysText, {
    seed: 1,
    numRuns: sampled(8, 100),
    examples: [['{{$a}}', '[a](pd)']],
  });
});

test('a lesson created from a run gets questions about its actions, but not its setup', async () => {
  const lab = await firstVisit(5);
  for (const action of ['write', 'split', 'move', 'kill'])
    await runAll(lab, [`try ${action}`, 'wait 5s']);
  const made = await sceneFromRun(lab.conductor.recording(), { id: 'mine' });
  assert(made.ok);
  const offered = (await tryAll(made.scene)).flat().join('\n');
  expect(offered).toMatch(
    /What will zoe hold.*How many Regions.*What will ann hold.*Who will lead/s,
  );
  expect(offered).not.toMatch(/delete|transaction/);
});

test.each(everyNth(20, SCRIPTED))('every question for $id passes the check', async (source) => {
  const scene = sceneOf(source);
  const script = scene.script.map(({ try: _try, ...step }) => ({ ...step, ask: null }));
  expect(await tryAll({ ...scene, script, challenge: null })).toHaveLength(script.length);
});
