// Tests that a script that pins an edition (engine version) runs as it did in that release.
import { expect, test } from 'vitest';
import { NEWEST_EDITION } from '../../tikv/editions.ts';
import { printCommand } from '../commands/print-command.ts';
import { readLine } from '../console/console.ts';
import { startInMemory } from '../in-memory/in-memory.ts';
import { KEY_BYTES_MAX } from '../recording/limits.ts';
import { readScript } from './script.ts';

const NAMES = { nodes: ['pd1', 's1', 's2', 's3', 'c1'], regions: [1] };

test.each([
  ['history --x', null],
  ['locks --x --y', null],
  ['region key --txn', null],
  ['region keys a --x', null],
  ['scan a --x', "scan a '--x' limit 100"],
  ['scan a --reverse', "scan a '--reverse' limit 100"],
  ['scan --keys-only z', "scan '--keys-only' z limit 100"],
  ['txn-get --path', "txn-get '--path'"],
  ['txn-scan --store s1', "txn-scan '--store' s1 limit 100"],
  ['lock a --nowait --wait 1s', 'lock a --nowait'],
  ['lock a --path lease', "lock a '--path' lease"],
  ['read a --store s1', "read a '--store' s1"],
  ['split --txn', "split '--txn'"],
  ['split r1 --txn', 'operator add split-region r1 --policy approximate'],
  ['split-at-leader r1 --space txn at s1', 'split-at-leader r1 at s1'],
  ['operator add split-region r1 --policy scan --keys m', 'operator add split-region r1 --keys m'],
  ['operator add split-region r1 --txn', 'operator add split-region r1 --policy approximate'],
  ['config placement-rules set g voter=3 --txn', 'config placement-rules set g voter=3'],
  ['config region-label set g schedule=deny --txn', 'config region-label set g schedule=deny'],
])('edition 1 reads `%s` as it did then, with a warning', (line, meant) => {
  const read = readLine(line, NAMES, 1);
  if (!read.ok) throw new Error(read.reason);
  expect(read.action.type === 'command' ? printCommand(read.action.command) : null).toBe(meant);
  expect(read.warning).toMatch(/^Edition 1 .* Later editions /);
  expect(readLine(line, NAMES, 2)).not.toHaveProperty('warning');
});

test('edition 1 reads every other line as today, without a warning', () => {
  for (const line of ['put a 1', 'scan a z --reverse', 'wait 5 s', 'split --txn m', 'kill s9'])
    expect(readLine(line, NAMES, 1)).toEqual(readLine(line, NAMES));
});

test('edition 1 has no limit on keys', async () => {
  const lab = await startInMemory({ edition: 1 });
  expect(await lab.run(`put ${'k'.repeat(KEY_BYTES_MAX + 1)} 1`)).toMatchObject({
    ok: true,
    warning: expect.stringContaining('8,192 bytes'),
  });
});

test('the header names an edition, and a caller can override it', () => {
  expect(readScript('wait 1s')).toMatchObject({ script: { edition: null, warnings: [] } });
  expect(readScript('seed 2\nEdition 1 # old\nwait 1s')).toMatchObject({ script: { edition: 1 } });
  expect(readScript('edition 1\nwait 1s', { edition: 2 })).toMatchObject({
    script: { edition: 2 },
  });
  expect(readScript('edition 1\nSet ann 1')).toMatchObject({
    script: { lines: [{ text: 'Set ann 1' }], warnings: [expect.stringMatching(/^Line 2: /)] },
  });
});

test.each([
  ['edition 0', `Line 1: \`0\` is not an edition. Use a whole number from 1 to ${NEWEST_EDITION}.`],
  ['edition x', 'Line 1: `x` is not an edition.'],
  ['edition 1 2', 'Line 1: `1 2` is not an edition.'],
  ['edition 99', 'Line 1: This version of Loom has no edition 99.'],
  ['edition: 2', 'Line 1: Write edition without a colon'],
  ['edition', 'Line 1: edition needs a number'],
  ['edition 1\nedition 2', 'Line 2: The script already names edition 1.'],
  ['wait 1s\nedition 1', 'Line 2: edition belongs in the header.'],
])('%j is refused', (text, reason) => {
  expect(readScript(text)).toEqual({
    ok: false,
    kind: 'bad-input',
    reason: expect.stringContaining(reason),
  });
});

test('the console says where an edition belongs', () => {
  expect(readLine('edition 1', NAMES)).toMatchObject({ reason: expect.stringContaining('header') });
});

test.each(['', '# nothing yet\n', 'stores 5\nedition 1'])('%j gets a warning', (text) => {
  expect(readScript(text)).toMatchObject({
    script: { warnings: [expect.stringContaining('no commands')] },
  });
});
