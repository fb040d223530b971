// Tests that a script has one journal, whether it is run or played as a lesson, and that both fail at the same line.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { examplesOf } from '../testing/manual.ts';
import { checkScene } from './check-scene.ts';
import { playScene } from './play-scene.ts';
import type { Scene } from './scene-format.ts';
import { stepWords } from './scene-words.ts';
import { readSceneText, writeSceneText } from './scene-yaml.ts';
import { recordingOfScript } from './script-recording.ts';

function lessonOf(text: string): Scene {
  const read = readSceneText(text);
  if (!read.ok) throw new Error(read.reason);
  return read.scene;
}

const HEADERS = [
  '',
  'stores 5',
  'seed 9',
  'api txn',
  'pds 3',
  'set network.zones 3',
  'edition 6\nin-order',
];
const PASSAGES = [
  'put a 1',
  'c2: get a',
  'put b 2 &',
  'split m\nregions',
  'kill leader\nget a\nrestart all',
  'pause s2\nwait 700ms\nresume s2',
  'isolate leader\nheal',
  'kill s3\nundo',
  'pause zone=west\nget a\nresume zone=west',
  'begin\nput x 1\nc2: get x\ncommit',
  'load 20\nwait 1s\nload stop\nsettle',
  'wait until now > 5000',
  'hide\nput h 1\nwait 3s\nshow',
  'expect now > 0',
  'say A sentence.',
  'point s1',
  'title A chapter',
];

test('a script and its lesson, also as YAML, have one journal', async () => {
  let compared = 0;
  const passages = fc.uniqueArray(fc.constantFrom(...PASSAGES), { minLength: 2, maxLength: 7 });
  const property = fc.asyncProperty(fc.constantFrom(...HEADERS), passages, async (head, lines) => {
    const text = [head, ...lines, 'get a'].join('\n');
    const run = await recordingOfScript(text);
    if (!run.ok) return;
    const scene = lessonOf(text);
    for (const lesson of [scene, lessonOf(writeSceneText(scene))]) {
      const { hash, steps } = await playScene(lesson);
      expect(steps.at(-1)).toMatchObject({ ok: true });
      expect(hash).toBe(JSON.parse(run.recording).hash);
    }
    compared += 1;
  });
  await fc.assert(property, { seed: 1, numRuns: 25 });
  expect(compared).toBeGreaterThan(15);
});

test('with manual time, the lesson begins at time zero too', async () => {
  const text = 'manual-time\nwait 3s\nput a 1\nkill leader\nwait 4s\nsay Later.';
  const run = await recordingOfScript(text);
  expect(run.ok && JSON.parse(run.recording).hash).toBe((await playScene(lessonOf(text))).hash);
});

test.each([
  ['before its sentence', "put a 1\nexpect key('a').value == 2\nsay A."],
  ['between two commands', "put a 1\nexpect key('a').value == 2\nput a 2\nsay A."],
  ['in hidden lines', "hide\nexpect key('a').value != null\nshow\nsay A."],
  ['after the last sentence', 'say A.\nexpect now < 0'],
])('a false expect %s fails the run and the check at its line', async (_, text) => {
  const quoted = `${text.split('\n')[1]} — This is false.`;
  const run = await recordingOfScript(text);
  expect(!run.ok && run.reason).toContain(`Line 2 of the script: ${quoted}`);
  const wrong = (await checkScene(lessonOf(text))).filter(({ ok }) => !ok);
  expect(wrong.map(({ says }) => says)).toEqual([expect.stringContaining(`Line 2: ${quoted}`)]);
});

test('a step without a sentence has Loom’s headline, in which a key stays text', async () => {
  const scene = lessonOf('put "{{$a}}" 1\nget "{{$a}}"');
  const { steps } = await playScene(scene);
  const last = steps.at(-1);
  expect(last?.ok && stepWords(scene, last).title).toContain('c1 read {{$a}} = 1');
});

test('the manual’s challenge can be appended to the manual’s story', async () => {
  const examples = examplesOf('scripts.md');
  const story = examples.find(({ language }) => language === 'loom')?.code ?? '';
  const challenge = examples.find(({ code }) => code.startsWith('challenge:'))?.code;
  const findings = await checkScene(lessonOf(`${writeSceneText(lessonOf(story))}${challenge}`));
  expect(findings.filter(({ ok, isAdvice }) => !ok || isAdvice)).toEqual([]);
  expect(findings.map(({ says }) => says)).toContain('solution 1: solved in 3 actions');
});

test('point marks what its expression named at its own line', async () => {
  const { steps, lab } = await playScene(lessonOf('point leader\nkill leader\nsay Gone.'));
  expect(steps.at(-1)).toMatchObject({ highlight: ['store:s1'], lines: ['kill s1'] });
  expect(lab.evaluate('leader()')).not.toMatchObject({ value: 's1' });
});
