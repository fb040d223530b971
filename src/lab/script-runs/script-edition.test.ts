// Tests how a script names an edition (engine version), and that this leaves the console's grammar alone.
import { expect, test } from 'vitest';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import { replay } from '../../sim/replay.ts';
import { NEWEST_EDITION } from '../../tikv/editions.ts';
import { readLine } from '../console/console.ts';
import { startInMemory } from '../in-memory/in-memory.ts';
import { KEY_BYTES_MAX } from '../recording/limits.ts';
import { readRecording } from '../recording/recording-format.ts';
import { readScript } from './script.ts';

const NAMES = { nodes: ['pd1', 's1', 's2', 's3', 'c1'], regions: [1] };

test('edition 1 has the same grammar as the others', async () => {
  const lab = await startInMemory({ edition: 1 });
  expect(await lab.run('scan a --reverse')).toMatchObject({
    command: { request: { reverse: true } },
  });
  expect(await lab.run("scan a '--reverse'")).toMatchObject({
    command: { request: { to: '--reverse' } },
  });
});

test.each([
  'history --x',
  'locks --x --y',
  'region key --txn',
  'region keys a --x',
  'scan a --x',
  'txn-get --path',
  'lock a --nowait --wait 1s',
  'lock a --path lease',
  'split --txn',
  'split r1 --txn',
  'split-at-leader r1 --space txn at s1',
  'operator add split-region r1 --policy scan --keys m',
  'operator add split-region r1 --txn',
  'config placement-rules set g voter=3 --txn',
  'config region-label set g schedule=deny --txn',
])('`%s` is refused, because an option would be ignored or taken for a key', (line) => {
  expect(readLine(line, NAMES)).toMatchObject({ kind: 'bad-line' });
});

test('a key that is too long is refused in edition 1, but a recording that has one replays', async () => {
  const lab = await startInMemory({ edition: 1 });
  const key = 'k'.repeat(KEY_BYTES_MAX + 1);
  expect(await lab.run(`put ${key} 1`)).toMatchObject({ kind: 'key-too-long' });
  const request = { type: 'put', key, value: '1' } as const;
  await lab.conductor.give({ type: 'request', client: 'c1', request });
  const read = readRecording(lab.export());
  if (!read.ok) throw new Error(read.reason);
  const replayed = await replay(read.recording, { hosts: memoryHosts() });
  expect(replayed.commands).toMatchObject([{ command: { request } }]);
});

test('the header names an edition, and a caller can override it', () => {
  expect(readScript('wait 1s')).toMatchObject({ script: { edition: null, warnings: [] } });
  expect(readScript('seed 2\nEdition 1 # old\nwait 1s')).toMatchObject({ script: { edition: 1 } });
  expect(readScript('edition 1\nwait 1s', { edition: 2 })).toMatchObject({
    script: { edition: 2 },
  });
  expect(readScript('edition 1\nStores 2\nwait 1s')).toMatchObject({
    script: { cluster: { stores: 2 } },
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
