// Tests that a failure found by playing a lesson draft is reported on the right line.

import { assert, expect, test } from 'vitest';
import { checkDraft } from './draft-check.ts';
import { onLines, readSceneText } from './scene-yaml.ts';

const LESSON = `format: loom/1
id: mine
title: Mine
seed: 1
cluster: { stores: 1 }
script:
  - id: write-first
    do: put bob 1
    say: One.
  - say: Two.
    id: write
    do:
      - put ann 1
      - put ann 2
    until: op(3).ended
    bind:
      $store: leader('r1')
      $up: store('s1').up
    expect: op(3).ok
challenge:
  task: Stop it.
  solved: It stopped.
  goals: [{ text: Down, when: "!store('s1').up" }]
  allow: [kill]
  solution:
    - [kill s1]
`;

test.each([
  ['put ann 2', 'put ann 3', true, []],
  ['put ann 2', 'restart s1', false, [14]],
  ['op(3).ended', 'op(4).ended', false, [15]],
  ["store('s1').up", "store('s9').up", false, [18]],
  ['op(3).ok', 'op(3).okay', false, [19]],
  ['[kill s1]', '[wait 1s]', true, [26]],
])(
  'with %s changed to %s, the check reports the right line',
  async (was, becomes, plays, lines) => {
    const text = LESSON.replace(was, becomes);
    const read = readSceneText(text);
    assert(read.ok);
    const found = await checkDraft(read.scene);
    expect([found.plays, onLines(found.mistakes, text).map(({ line }) => line)]).toEqual([
      plays,
      lines,
    ]);
  },
);
