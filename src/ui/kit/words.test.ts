import { expect, test } from 'vitest';
import type { EntryContent } from '../../tikv/raftstore/event.ts';
import { entryWord } from './words.ts';

test('only an entry that removes old versions is called gc', () => {
  expect(entryWord({ type: 'txn', does: 'collect' } as EntryContent)).toBe('gc');
  expect(entryWord({ type: 'admin', command: 'compact-log' })).toBe('trim');
});
