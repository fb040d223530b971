// Tests the semantic checks on a challenge's fields and on `steer`, without playing the scene.

import { expect, test } from 'vitest';
import { QUIZ } from '../testing/fixtures/quiz.ts';
import { readSceneText } from './scene-yaml.ts';
import { steerLines } from './steer-lines.ts';

const read = (fields: object) =>
  readSceneText(JSON.stringify({ ...QUIZ, cluster: { stores: 3 }, ...fields }));

test.each([
  [{ latency: { from: 's3', to: 's1', ms: 40 } }, 'link s3 s1 40ms'],
  [{ drop: { from: 's3', to: 's1' } }, 'cut s3 s1'],
  [{ hold: { kind: 'all', from: 's3' } }, 'hold all from s3'],
  [{ hold: { kind: 'MsgAppend', to: 's2' } }, 'hold MsgAppend to s2'],
])('the steering %j gives: %s', (entry, line) => {
  const found = read({ steer: [entry] });
  expect(found.ok && found.scene.steer.flatMap(steerLines)).toEqual([line]);
});

test.each([
  ['allow[0]', { allow: ['kil'] }],
  ['rules[0].rule', { rules: [{ rule: 'M999', text: 'None' }] }],
  ['never[0].when', { never: [{ text: 'None', when: 'leeder()' }] }],
  ['moment.before', { moment: { before: 'leeder()' } }],
  ['wrong[0][1]', { wrong: [['wait 1s', 'kil s2']] }],
])('a challenge is refused for a mistake at %s', (place, fields) => {
  const goals = [{ text: 'S2 is down', when: "!store('s2').up" }];
  const valid = {
    task: 'Kill S2.',
    solved: 'Done.',
    goals,
    allow: ['kill'],
    solution: [['kill s2']],
  };
  const found = read({ challenge: { ...valid, ...fields } });
  expect(found.ok ? '' : found.reason).toContain(`challenge.${place}`);
});
