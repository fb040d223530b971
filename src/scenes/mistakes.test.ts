// Tests that the mistakes of first-time scene authors each get a helpful message.

import { expect, test } from 'vitest';
import { checkScene } from './check-scene.ts';
import { readSceneText } from './scene-yaml.ts';

const scene = (step: string) => `format: loom/1
id: dead-client
title: A client dies between prewrite and commit
seed: 7
cluster: { stores: 3, clients: 2 }
script:
  - id: leads
    until: leader('r1') != null && quiet()
    say: There is a leader.
  - id: locks
    do: ['c1: begin as t', 'c1: put ann 4', 'c1: put bob 5', 'hold kv-commit', 'c1: commit']
    until: locks().length == 2
    say: Both keys are locked.
  - id: then
${step.replaceAll(/^/gm, '    ')}
    say: That is all.
`;

async function answer(step: string): Promise<string> {
  const read = readSceneText(scene(step));
  if (!read.ok) return read.reason;
  return (await checkScene(read.scene))
    .map(({ ok, says }) => `${ok ? '' : 'WRONG '}${says}`)
    .join('\n');
}

test.each([
  ['do: [hold commit]', 'kv-commit'],
  ["do: ['c2: begin as u']\nuntil: op(5).ended", 'op(5) is `begin`'],
  ['until: locks() > 0', 'add `.length`'],
  ["do: ['c2: get bob']\nuntil: client('c2').last.done\nwithin: 1s", 'Its fields are op, '],
  ['until: op(9).ended\nwithin: 1s', 'op(9) is nothing'],
  ["do: ['c2: get bob']\nuntil: client('c2').last.ended", 'as a raw key'],
  [
    `ask: { question: Which?, options: [{ id: a, text: A, why: Not A. }, { id: b, text: B }], answer: "'a'" }\nuntil: 10ms`,
    'the right answer is a, but its `why`',
  ],
  ['highlight: [keys:ann]', 'Did you mean `key`?'],
  ["until: not client('c1').up", 'Write `!` instead of `not`'],
  ['until: 1s\nexpect: ["count(\'mvcc/lock-written\') == 2"]', 'is 6'],
  ['do: [wait 3s]', 'Write until: 500ms'],
  [
    "do: ['c2: begin as w', 'c2: begin as x']\nuntil: 1s\nexpect: [client('c2').last.ok]",
    'transaction w is open',
  ],
  ["until: seen('txn/rolled-back')\nwithin: 1s", 'All that happened of txn/ is txn/'],
  ['say: "x"\ntitle: Now: an election', 'must be in quotes'],
  ['do: [c1: put x 1]', 'put it in quotes'],
  ['until: 100', 'a duration such as 500ms'],
  ['do: [write x 0]', 'Did you mean `put`?'],
  ['until: leader(r1)', "in quotes: 'r1'"],
  ['until: lock(ann)', "in quotes: 'ann'"],
  ['author: me', 'comment'],
  ["until: leader('r1') and quiet()", 'Write `&&` instead of `and`'],
  ["until: leader('r1') is 's1'", 'Write `==` instead of `is`'],
  ["until: leader('r1') == s1", "in quotes: 's1'"],
  ['title: "Two" leaders', 'in quotes as a whole'],
  ["expect: [leader('r1') == 's1', 'a' == 'a']", 'in quotes as a whole'],
  ['title: `push` it', 'starts with this sign must be in quotes'],
])('%s', async (step, remedy) => {
  expect(await answer(step)).toContain(remedy);
});
