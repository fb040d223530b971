// Tests the lesson editor's autocompletion.

import { expect, test } from 'vitest';
import { newWorld } from '../projections/state/world.ts';
import { sceneCompletions } from './scene-completions.ts';

const START = `format: loom/1
cluster: { stores: 3 }
script:
  - id: leads
    ask:
      question: Who?
      options:
        - id: s1
`;

test.each([
  ['ti', 'title: '],
  ['    unt', 'until: '],
  ['      ans', 'answer: '],
  ['      dec', 'decidedBy: '],
  ['      decidedBy: raft/vote-l', 'raft/vote-log'],
  ['      decidedBy: { rule: txn/dead', 'txn/deadlock'],
  ['      decidedBy:\n        rule: pd/store-d', 'pd/store-down'],
  ['      decidedBy:\n        ho', 'holds: '],
  ['          no', 'note: '],
  ['    until: lead', 'leader('],
  ["    expect: [\"leader('r1') == 's1' && qui", 'quiet()'],
  ['    bind: { $term: reg', 'region('],
  ["    do: ['put ann 1', 'ki", 'kill'],
  ['    do:\n      - rest', 'restart'],
  ['    highlight: [store:s1, mess', 'message:vote'],
  ['    act', 'action: '],
  ['    action:\n      la', 'label: '],
  ['    action:\n      on: sto', 'store:s1'],
  ['    action: { label: Go, on: "cli', 'client:c1'],
  ['challenge:\n  so', 'solved: '],
  ['challenge:\n  goals:\n    - te', 'text: '],
  ['challenge:\n  solution: [[ca', 'campaign'],
])('%s → %s', (typed, wanted) => {
  const text = START + typed;
  const { options, from, to } = sceneCompletions(text, text.length, newWorld());
  expect(options.map((option) => option.text)).toContain(wanted);
  expect(wanted.startsWith(text.slice(from, to))).toBe(true);
});

test('nothing is offered inside free text', () => {
  const text = `${START}    say: Now`;
  expect(sceneCompletions(text, text.length, newWorld()).options).toEqual([]);
});
