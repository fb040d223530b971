// Tests the text beside the commit traces, using real measurements from the engine.

import { beforeAll, expect, test } from 'vitest';
import { compareTransfer, type ProtocolRun } from '../../../lab/compare/compare.ts';
import { settingsFrom } from '../../../tikv/config.ts';
import { readerWords, protocolWords } from './compare-words.ts';

const MOVE = { amount: 30, from: 'ann', to: 'bob' } as const;
let lived: readonly ProtocolRun[];
let died: readonly ProtocolRun[];

async function play(kill: boolean): Promise<readonly ProtocolRun[]> {
  const comparison = await compareTransfer(settingsFrom({}), { ...MOVE, kill });
  if (typeof comparison === 'string') throw new Error(comparison);
  return comparison.ways;
}

beforeAll(async () => {
  lived = await play(false);
  died = await play(true);
});

test('the words say whom a reader asks, and what it found', () => {
  expect(lived.map((way) => protocolWords(way).checkedKeys)).toEqual([['ann'], ['ann', 'bob'], []]);
  expect(lived.map(readerWords)).toEqual([null, null, null]);
  for (const way of died) expect(readerWords(way)?.found).toBe('It found ann = 70 and bob = 130.');
});
