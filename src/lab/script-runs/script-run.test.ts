// Tests what a script's header means, and how a script ends if a request has no answer.
import { expect, test } from 'vitest';
import { startInMemory } from '../in-memory/in-memory.ts';
import { readScript, type ScriptChoices } from './script.ts';
import { ScriptRun } from './script-run.ts';

const read = (lines: string, choices?: ScriptChoices) =>
  readScript(lines.replaceAll('; ', '\n'), choices);

async function run(lines: string) {
  const parsed = read(lines);
  if (!parsed.ok) throw new Error(parsed.reason);
  const lab = await startInMemory(parsed.script);
  const script = new ScriptRun(lab, parsed.script);
  for await (const { answer } of script.lines()) if (!answer.ok) throw new Error(answer.reason);
  const unanswered = await script.finish();
  const value = (condition: string) => {
    const found = lab.evaluate(condition);
    return found.ok ? found.value : found.reason;
  };
  return { lab, unanswered, value };
}

test.each([
  ['put a 1', { api: null, firstKind: 'raw' }, true],
  ['put a 1; c1: BEGIN', { api: null, firstKind: 'txn' }, true],
  ['put a 1; try move', { api: null, firstKind: 'txn' }, true],
  ['put begin 1 # --txn', { api: null, firstKind: 'raw' }, true],
  ['api raw; begin', { api: 'raw', convertsSamples: false }, true],
  ['API txn; manual-time; put a 1', { api: 'txn' }, false],
  ['edition 6; begin', { api: 'raw', convertsSamples: true, readsNumbers: false }, false],
  ['edition 6; api raw; in-order; begin', { api: 'raw' }, true],
])('`%s` has the dialect %j, and waits: %s', (lines, dialect, waits) => {
  expect(read(lines)).toMatchObject({ script: { dialect, waits } });
});

test.each([
  ['put a 1; api raw', 'Line 2: api belongs in the header.'],
  ['api; put a 1', 'Line 1: Write api raw or api txn.'],
  ['manual-time false; put a 1', 'Line 1: Write manual-time alone on its line.'],
  ['manual-time; in-order; put a 1', 'Line 2: An earlier line says the opposite.'],
  ['edition 6; api txn; put a 1', 'Edition 6 always has api raw.'],
])('`%s` is refused', (lines, reason) => {
  expect(read(lines)).toMatchObject({ ok: false, reason: expect.stringContaining(reason) });
});

test('an edition that a flag names has the same meaning as one in the header', () => {
  expect(read('begin', { edition: 6, api: 'raw', waits: false })).toMatchObject({
    script: { dialect: { api: 'raw', convertsSamples: true }, waits: false },
  });
});

const BLOCKED = 'clients 2; begin pessimistic; lock a; c2: put a 1';

test.each([
  [BLOCKED, /^Line 4: The script ended before.*A’s lock on a.*&\.$/],
  ['in-order; begin; put a 1; commit --step', /^Line 4/],
  ['begin; put a 1; commit --step', /^Line 3: .*continue --all/],
])('`%s` fails for lack of an answer', async (lines, problem) => {
  expect((await run(lines)).unanswered).toMatch(problem);
});

test.each([
  `${BLOCKED} &`,
  `in-order; ${BLOCKED}`,
  'manual-time; put a 1',
  'load uniform 50/s; wait 200ms',
  'edition 6; in-order; begin; put a 1; commit --step',
])('`%s` may end without an answer', async (lines) => {
  const { unanswered, value } = await run(lines);
  expect([unanswered, value('ops().some(o => !o.ended)')]).toEqual([null, true]);
});

test('a plain line waits for its client’s earlier one, and the last for a dead client’s lock', async () => {
  const abandoned = 'clients 2; begin; put a 1; put b 1; kill c1 at before-primary-commit; commit';
  const { value } = await run(`${abandoned}; c2: put a 2; c2: get a`);
  expect(value("client('c2').last.value")).toBe('2');
  const last = await run(`${abandoned}; c2: get b`);
  expect([last.unanswered, last.value("client('c2').last.ok")]).toEqual([null, true]);
});

test('a script may use a second client, a key’s leader, `store 3` and `restart all`', async () => {
  const { value } = await run(
    'put ann 1; scheduler remove balance-leader-scheduler; split m; c2: get ann; transfer-leader r1001 s2; kill leader of ann; kill pd; restart all; kill store 3',
  );
  expect(value("ev('node/killed').map(e => e.node)")).toEqual(['s2', 'pd1', 's3']);
  expect(value("[op(2).value, node('pd1').up, store('s2').up]")).toEqual(['1', true, true]);
  expect(read('edition 6; c2: get a')).toMatchObject({ script: { cluster: { clients: 1 } } });
});

test('no request overtakes one that only waits for a dead client’s lock', async () => {
  const { value } = await run(
    'put job 1; c2: begin pessimistic; c2: lock job; kill c2; c3: begin pessimistic; c3: lock job; c3: put job 2; c3: commit; get job',
  );
  expect(value("client('c1').last.value")).toBe('2');
});

test('a split waits until a restarted PD knows the leaders', async () => {
  const { value } = await run(
    'seed 7310138; put bob 200; get joe; batch-get bob bob; delete joe; kill s2; get joe; split ann; split n; restart s2; kill pd1; restart pd1; put ann 300; split zoe',
  );
  expect(value('regions().length')).toBe(4);
});

test('the recording marks the commands between hide and show, and its journal is the same', async () => {
  const { lab } = await run('hide; put a 1; split m; show; put b 2');
  const marks = lab.conductor.commands.map(({ mark }) => mark?.role);
  expect(marks).toEqual(['setup', 'setup', undefined]);
  const shown = await run('put a 1; split m; put b 2');
  expect(lab.conductor.hash()).toBe(shown.lab.conductor.hash());
});

test.each(['!op(1).success', 'op(1).success'])(
  '`expect %s` fails, because there is no such field',
  async (condition) => {
    await expect(run(`put a 1; expect ${condition}`)).rejects.toThrow('has no field `success`');
  },
);
