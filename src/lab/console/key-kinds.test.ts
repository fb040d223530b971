// Tests that lines act on a key as the kind that it is, refuse twins, and print as lines that read back as themselves.
import { expect, test } from 'vitest';
import { dialectOf, MEANINGS, type KeyChoice } from '../dialects/meanings.ts';
import { startInMemory } from '../in-memory/in-memory.ts';
import type { ClusterLab } from '../lab.ts';
import { printCommand, printCommandIn } from '../commands/print-command.ts';
import { readLine } from './console.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { runAll } from '../../testing/harness/drivers/lab-of.ts';

async function labAfter(lines: string, choice: KeyChoice = {}): Promise<ClusterLab> {
  const lab = await startInMemory({ dialect: dialectOf(MEANINGS.current, choice) });
  await runAll(lab, ['wait 2s', ...lines.split('; ').flatMap((line) => [line, 'settle'])]);
  return lab;
}

const valueOf = (lab: ClusterLab, condition: string) => {
  const found = lab.evaluate(condition);
  return found.ok ? found.value : found.reason;
};

const TXN = { isTransactional: true };
const BOTH = 'put r 1; put t 1 --txn';

test('a plain write on a transactional key is one operation and one log entry, without a lock', async () => {
  const lab = await labAfter('put ann 55; get ann', TXN);
  expect(valueOf(lab, "[op(2).value, ops().length, txns().length, region('r1').keys]")).toEqual([
    '55',
    2,
    0,
    1,
  ]);
  expect(valueOf(lab, "entry('s1', 'r1', region('r1').commit)")).toMatchObject({
    index: 7,
    type: 'put',
    key: 'ann',
    value: '55',
  });
  expect(valueOf(lab, "count('mvcc/lock-written')")).toBe(0);
  const isTimestampCall = ({ event }: JournalRecord) =>
    event.type === 'network/sent' &&
    event.from === 'c1' &&
    event.message.type === 'pd-request' &&
    event.message.call.type === 'tso';
  expect(lab.events().records.filter(isTimestampCall)).toHaveLength(1);
});

test('a long value and a delete are shown in their entries too', async () => {
  const long = 'x'.repeat(300);
  const lab = await labAfter(`put a ${long}; delete a`, TXN);
  expect(valueOf(lab, "[entry('s1', 'r1', 7).value, entry('s1', 'r1', 8).type]")).toEqual([
    long,
    'delete',
  ]);
});

test('a plain write that loses a race starts over', async () => {
  const lab = await labAfter('join c2; link c2 s1 1s; c2: get a', TXN);
  await runAll(lab, ['c2: put a 1', 'wait 300ms', 'put a 2', 'settle']);
  expect(valueOf(lab, "[ops().every(o => o.ok), key('a').value]")).toEqual([true, '1']);
  expect(valueOf(lab, "count('client/autocommit-ended', e => e.status == 'failed')")).toBe(1);
});

test('in the library, new keys are raw until a transaction writes', async () => {
  const lab = await labAfter('put a 1; begin; put b 1; commit; put c 1; put a 2');
  expect(valueOf(lab, "['a', 'b', 'c'].map(k => versions(k).length)")).toEqual([0, 1, 1]);
});

test.each([
  [BOTH, 'put t 2 --raw', /second t, a raw one\. Leave out --raw\./],
  [BOTH, 'put r 2 --txn', /second r, a transactional one/],
  [BOTH, 'cas t 1 2', /only on raw keys.*Use a transaction/],
  [BOTH, 'batch-put r 2 t 2', /only on raw keys/],
  [BOTH, 'batch-get r t', /r is a raw key/],
  [BOTH, 'scan a --reverse', /Use a plain scan/],
  [BOTH, 'scan', /would leave out r\. Use --raw or --txn/],
  [BOTH, 'delete-range a z', /would leave out r/],
  [BOTH, 'move 1 r t', /r is a raw key, which a transaction does not see/],
  [`${BOTH}; begin`, 'put r 2', /r is a raw key/],
  [`${BOTH}; begin`, 'get r', /r is a raw key/],
  [`${BOTH}; begin`, 'put n 2 --raw', /Commit or roll back first/],
  ['put r 1; begin', 'scan a', /r is a raw key/],
  ['put ann 1 --txn', 'load traffic', /second ann/],
  ['load uniform 1/s', 'put key0007 1 --txn', /second key0007/],
])('after `%s`, `%s` is refused', async (lines, line, reason) => {
  const answer = await (await labAfter(lines)).run(line);
  expect(answer).toMatchObject({ ok: false, reason: expect.stringMatching(reason) });
});

test.each([
  ['raw', ['1', '2']],
  ['txn', ['2', '2']],
] as const)('api %s allows twins, and decides what plain lines mean', async (api, values) => {
  const lab = await labAfter('put a 1 --raw; put a 2 --txn; get a; get a --txn', { api });
  expect(valueOf(lab, '[op(3).value, op(4).value]')).toEqual(values);
  expect(valueOf(lab, "key('a').value")).toBe(values[0]);
});

const LINES = [
  'put r 2',
  'put t 2',
  'put n 2',
  'put n 2 --raw',
  'get t --raw',
  'get r --txn --path lease',
  'delete t',
  'scan a z --raw --reverse',
  'scan a --txn',
  'cas n --absent 1 --raw',
  'batch-put n 1 r 2 --raw',
  'delete-range a b --txn',
  'delete-range a b --raw',
  'split r',
  'split n',
  'split n --raw',
  'operator add split-region r1 --keys n',
  'operator add split-region r1 --keys n --raw',
  'split-at-leader r1 n at s1',
  'split-at-leader r1 n --space raw at s1',
  'load names --txn',
  'load names --raw',
];

test('every command prints as a line that reads back as itself', async () => {
  const lab = await labAfter(BOTH);
  const commandOf = (line: string, names = lab.names()) => {
    const read = readLine(line, names);
    if (!read.ok || read.action.type !== 'command') throw new Error(JSON.stringify([line, read]));
    return read.action.command;
  };
  const rawNames = { nodes: lab.names().nodes, regions: [1] };
  for (const line of LINES) {
    const command = commandOf(line);
    const printed = printCommandIn(lab.world, command);
    expect(commandOf(printed), line).toEqual(command);
    expect(printed.includes('--txn'), line).toBe(line.includes('--txn'));
    expect(commandOf(printCommand(command), rawNames), line).toEqual(command);
  }
});

const numbers = labAfter('put a 9; put b 10');

test.each([
  ["key('a').value == 9", true, false],
  ["key('a').value != 9", false, true],
  ["key('a').value < key('b').value", true, false],
  ["key('a').value + key('b').value", 19, '910'],
  ["[key('a').value].includes(9)", true, false],
  ["'01' == '1'", false, false],
  ["'' == 0", false, false],
  ["'r' + key('a').value", 'r9', 'r9'],
])('%s is %j, and was %j up to edition 6', async (condition, current, early) => {
  const lab = await numbers;
  lab.dialect = MEANINGS.current.dialect;
  expect(valueOf(lab, condition)).toBe(current);
  expect(valueOf(lab, "sum([key('a').value, key('b').value])")).toBe(19);
  lab.dialect = MEANINGS.early.dialect;
  expect(valueOf(lab, condition)).toBe(early);
});
