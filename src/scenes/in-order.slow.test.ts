// Tests what each line of a script waits for, and what Loom says if it waits in vain.
import { expect, test } from 'vitest';
import { recordingOfScript } from './script-recording.ts';
import { startInMemory } from '../lab/in-memory/in-memory.ts';
import { ScriptRun } from '../lab/script-runs/script-run.ts';
import { readScript } from '../lab/script-runs/script.ts';

const textOf = (lines: string): string => lines.replaceAll('; ', '\n');

const LOCKED = 'clients 2; begin pessimistic; lock a; c2: begin pessimistic; c2: lock a';

test.each([
  ['put a 1; kill leader; get a', "op(2).value == '1'"],
  ['stores 1; put a 1; kill s1; restart s1; get a', "op(2).value == '1'"],
  ['kill leader; kill leader', "leader('r1') == null"],
  ['kill leader; kill leader; undo', "leader('r1') != null"],
  ['isolate leader; put a 1; heal; pause leader; get a', "op(2).value == '1'"],
  ['kill s3; put a 1; restart s3; kill s1; get a', "op(2).value == '1'"],
  ['kill s3; restart s3; remove-peer s3; add-learner s3', "peer('s3', 'r1').applied > 7"],
  ['split m; split t', 'regions().length == 3'],
  ['split m; merge r1 r1001', 'regions().length == 1'],
  ['split-at-leader r1 m', 'regions().length == 2'],
  ['kill s2; restart s2; transfer-leader s2', "leader('r1') == 's2'"],
  ['kill s2; restart s2; operator add transfer-leader r1 s2', "leader('r1') == 's2'"],
  ['join s4; operator add transfer-peer r1 s1 s4', "region('r1').stores.includes('s4')"],
  ['kill pd1; kill leader; restart pd1; split m', 'regions().length == 2'],
  ['pds 3; kill pd1; split m; restart pd1; member leader resign; split t', 'regions().length == 3'],
  ['kill s2; kill s3; wait 10s; unsafe remove-failed-stores s2,s3', "leader('r1') == 's1'"],
  [
    'disk s2 full; put a 1; disk s2 ok; disk s3 stuck; disk s3 ok; cut s1 s2; get a',
    "op(2).value == '1'",
  ],
  ['try move 10 ann bob', "key('bob').value == '110'"],
  ['load uniform; kill leader; put a 1', 'op(1).ended && now < 12000'],
  ['kill s1; kill s2; get a &; lag s3 50ms', '!op(1).ended && now < 12000'],
  [LOCKED, '!op(4).ended && settled()'],
  [`${LOCKED}; commit`, 'op(4).ended'],
])('`%s` ends with %s', async (lines, condition) => {
  for (const seed of [1, 2, 3]) {
    const read = readScript(textOf(`seed ${seed}; ${lines}`));
    if (!read.ok) throw new Error(read.reason);
    const lab = await startInMemory(read.script);
    for await (const { answer, warnings } of new ScriptRun(lab, read.script).lines())
      expect(answer.ok ? warnings : answer.reason).toEqual([]);
    const found = lab.evaluate(condition);
    expect(found.ok && found.value, JSON.stringify(found)).toBe(true);
  }
});

async function messagesFor(lines: string): Promise<string> {
  const made = await recordingOfScript(textOf(lines));
  return made.ok ? made.notes.join('\n') : made.reason;
}

test('a line that cannot take effect says why, and holds up no later line', async () => {
  expect(await messagesFor('pause pd1; begin; kill s1')).toMatch(
    /^Line 2: This line did not take effect within 30\.0.s.*PD.*&\./,
  );
});
