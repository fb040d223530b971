// Tests that `try step` issues the requests that its mode needs and rejects bad input, and that its annotations survive
// in files and links.

import { expect, test } from 'vitest';
import { columnOf, nextHelp } from '../../projections/explanations/actions/step-column.ts';
import { byHand, stepLines, tableOf, stepsTextOf } from '../../testing/harness/drivers/by-hand.ts';
import { labOf, labOfRecording, runAll } from '../../testing/harness/drivers/lab-of.ts';
import { firstVisit } from '../../testing/harness/drivers/new-user.ts';
import { printCommand } from '../commands/print-command.ts';
import { printTry } from '../commands/print-try-request.ts';
import { linkToNow } from '../core/create-link.ts';
import { readLink } from '../recording/moment-link.ts';
import { writeRecording } from '../recording/recording-format.ts';

test.each([
  ['none', 'begin as A, txn-get ann, commit, begin as A, txn-put ann 110, commit'],
  ['read-committed', 'begin read-committed as A, txn-get ann, lock ann, txn-put ann 110'],
  ['optimistic', 'begin as A, txn-get ann, txn-put ann 110'],
  ['pessimistic', 'begin pessimistic as A, txn-get ann, lock ann, txn-put ann 110'],
  ['lock-reads', 'begin pessimistic as A, lock ann, lock ann, txn-put ann 110'],
] as const)('adding 10 in %s mode issues %s', async (mode, lines) => {
  const { commands } = (await byHand('1 write ann +10', mode)).conductor.recording();
  expect(
    commands.flatMap(({ mark, command }) => (mark?.step ? printCommand(command) : [])).join(', '),
  ).toBe(lines);
});

test.each([
  '',
  'jump',
  'read',
  "read ''",
  'read a b',
  'write a',
  'read a --mode',
  'read a --mode serial',
  'read a --step',
  'commit',
  'rollback',
])('`try step %s` is rejected and issues no commands', async (words) => {
  const lab = await labOf();
  expect(await lab.run(`try step ${words}`)).toMatchObject({ ok: false });
  expect(lab.conductor.recording().commands).toEqual([]);
});

test('unusual keys and values are passed through as typed', async () => {
  const lab = await byHand('1 read ann');
  for (const key of [
    '+10',
    '-30',
    '--mode',
    '--async',
    "it's",
    '# a &',
    '{1}',
    '\xff\0',
    'a\nb',
    '__proto__',
  ]) {
    await runAll(lab, [
      printTry({ type: 'step', client: 'c1', step: { does: 'write', key, value: key }, way: {} }),
    ]);
    expect(lab.conductor.recording().commands.at(-1)?.command).toMatchObject({
      request: { key, value: key },
    });
    expect(tableOf(lab).stacks.map((stack) => stack.key)).toContain(key);
  }
});

test('a saved file and a link preserve the mode and the expression', async () => {
  const lab = await byHand('1 write ann -30', 'none');
  const recording = lab.conductor.recording();
  expect(stepsTextOf(await labOfRecording(writeRecording(recording)))).toMatch(
    /A uses no transaction.*100 − 30/s,
  );
  const link = linkToNow(lab);
  expect(link.ok && readLink(link.fragment)).toMatchObject({
    moment: { recording: { commands: recording.commands } },
  });
});

test('a scan that returns too late to lock its keys is offered again', async () => {
  const lab = await byHand('1 write ann 5 --async, 1 write bob 5, 1 commit --step, continue');
  await runAll(lab, stepLines('2 scan, continue --all', 'lock-reads'));
  const help = nextHelp(lab.world);
  await runAll(lab, help && 'request' in help ? [printTry(help.request)] : []);
  expect(stepsTextOf(lab)).toMatch(/ann: .*locked by B/);
  expect(nextHelp(lab.world)).toBeNull();
});

test('a step without a transaction works while PD is down', async () => {
  const lab = await byHand('1 read ann, kill pd1, 1 write ann +10', 'none');
  expect(columnOf(lab.world, 'c1')).toMatchObject({
    state: 'stuck',
    help: { command: { type: 'restart' } },
  });
  await runAll(lab, stepLines('restart pd1'));
  expect(stepsTextOf(lab)).toMatch(/ann: 100 @\d+, 110 @/);
  expect(columnOf(lab.world, 'c1')).toMatchObject({ state: 'ready', name: 'A', isOpen: true });
});

test('one click waits for a dead client’s lock to expire', async () => {
  const lab = await byHand('1 write ann 5, 1 commit --step, continue, kill c1');
  const help = nextHelp(lab.world);
  await lab.pass(help && 'until' in help ? help.until - lab.conductor.now : 0);
  expect(nextHelp(lab.world)?.label).toBe('Have c2 read ann');
});

test('no read is suggested for a key whose lock does not block readers', async () => {
  const lab = await byHand('1 lock ann, 1 commit --step, continue, kill c1, wait 5s');
  expect(stepsTextOf(lab)).toContain('locked by A');
  expect(nextHelp(lab.world)).toBeNull();
});

test('the name of a transaction that got no timestamp is not reused', async () => {
  const lab = await byHand(
    '1 read ann, 1 commit, kill pd1, 1 read ann, settle, restart pd1, 2 read bob',
  );
  expect(stepsTextOf(lab)).toMatch(/B: Read ann \(gave up\)[^]*C: Read bob/);
});

test('a deadlock victim cannot commit its partial work', async () => {
  const lab = await byHand(
    '1 write ann 1, 2 write bob 2, 1 write bob 3, 2 write ann 4',
    'pessimistic',
  );
  expect(await lab.run('c2: try step commit')).toMatchObject({ ok: false, kind: 'cannot-try' });
  expect(['c1', 'c2'].map((client) => columnOf(lab.world, client).mustRollBack)).toEqual([
    false,
    true,
  ]);
});

test('transaction names skip I, which would read as a pronoun', async () => {
  expect(stepsTextOf(await byHand('begin as H, rollback, 1 read ann'))).toContain('J: Read ann');
});

test('an addition with a blocked read is offered once the read returns', async () => {
  const lab = await byHand('1 write ann +10', 'lock-reads');
  expect(await lab.run('c2: try step write ann -30 --mode lock-reads')).toMatchObject({
    ok: false,
  });
  expect(nextHelp(lab.world)).toBeNull();
  await runAll(lab, stepLines('1 commit'));
  const help = nextHelp(lab.world);
  expect(help?.label).toBe('Have c2 write ann = 80');
  await runAll(lab, help && 'request' in help ? [printTry(help.request)] : []);
  expect(stepsTextOf(lab)).toContain('B: Write ann = 110 − 30');
  expect(nextHelp(lab.world)).toBeNull();
});

test('the first step after a reload waits for the election, and then splits', async () => {
  const lab = await firstVisit(2);
  await lab.give({ type: 'power-cut', kept: [] });
  await runAll(lab, ['try step read ann']);
  expect(Object.keys(lab.world.regions)).toHaveLength(2);
});
