// Tests the YAML that Loom writes for a lesson: its layout, and that unusual text survives a round trip.

import * as fc from 'fast-check';
import { assert, expect, test } from 'vitest';
import { bytesOf } from '../base/bytes.ts';
import { printCommand } from '../lab/commands/print-command.ts';
import { sampled } from '../testing/harness/whole-matrix.ts';
import { readData } from './file-format.ts';
import { SCENE_FILE, writeScene } from './scene-reader.ts';
import { readSceneText, writeSceneText } from './scene-yaml.ts';

const WRITTEN = `format: loom/1
id: depose
title: Who leads?
seed: 3
cluster: { stores: 3 }
steer:
  - electionTimeout: { s2: 1900ms, s1: 1100ms }

script:
  - id: leads
    do: [put ann 100, put bob 5]
    until: leader('r1') == 's1'
    bind:
      $term: region('r1').term
    say: "Look: S1 leads."

  - id: alone
    ask:
      question: { en: Does S1 stay?, zh: S1 会留任吗？ }
      options:
        - { id: yes, text: Yes }
        - { id: no, text: No }
      answer: yes
    action: Cut off S3
    do: isolate s3
    until: 3s
    highlight: store:s1
    say: S1 still leads term {{$term}}.

challenge:
  task: Depose S1.
  solved: S1 follows.
  because: Two of three can elect a leader.
  goals:
    - text: S1 follows
      when: peer('s1').role == 'follower'
  allow: [cut, mend]
  hints:
    - cut
    - wait
  solution:
    - [heal, isolate s1, wait 3s]
`;

test('a lesson’s canonical JSON is written as a teacher would write it', () => {
  const read = readSceneText(WRITTEN);
  assert(read.ok);
  const sorted = readSceneText(writeScene(read.scene));
  assert(sorted.ok);
  expect(writeSceneText(sorted.scene)).toBe(WRITTEN);
});

const PIECES = [
  ...'#:,-?!&*|>%@`"\'\\[]{}()~ \t\n\r\0“”’\u00A0\u0085\u2028\uFEFF\u001A'.split(''),
  ...'null/true/no/007/1e3/0x1F/1,000/.inf/---/: / #/键/🙂'.split('/'),
];

const oddText = fc
  .string({ unit: fc.constantFrom(...PIECES), minLength: 1, maxLength: 6 })
  .filter((text) => text.trim() !== '' && !/\{\{|\}\}/.test(text));

test('odd texts, keys and values are read back as they were', async () => {
  const survives = fc.property(oddText, oddText, (one, other) => {
    const request = { type: 'put', key: bytesOf(one), value: bytesOf(other) } as const;
    const put = printCommand({ type: 'request', client: 'c1', request });
    const options = [
      { id: '007', text: one },
      { id: 'null', text: other },
    ];
    const read = readData(SCENE_FILE, {
      format: 'loom/1',
      id: 'null',
      title: { en: one, no: other },
      seed: 1,
      cluster: { stores: 1 },
      script: [
        { id: 'true', do: [put, put], say: one },
        {
          id: 'no',
          ask: { question: one, options, answer: '007' },
          action: one,
          do: put,
          say: other,
        },
      ],
    });
    assert(read.ok, JSON.stringify(read));
    expect(readSceneText(writeSceneText(read.scene))).toEqual({ ...read, cuts: [] });
  });
  await fc.assert(survives, { seed: 1, numRuns: sampled(60, 2000) });
});
