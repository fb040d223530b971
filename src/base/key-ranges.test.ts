// Tests deleting key ranges from a Map, with and without an index.

import { expect, test } from 'vitest';
import { deleteKey, deleteKeyRange, setKey } from './key-ranges.ts';

test.each([10, 1000])('deletes a range from %i keys, including keys added later', (count) => {
  const map = new Map<string, number>();
  for (let i = 0; i < count; i++) setKey(map, `k${1000 + i}`, i);
  deleteKeyRange(map, 'k1001', 'k1003');
  deleteKey(map, 'k1004');
  for (const key of ['a', 'z']) setKey(map, key, 0);
  deleteKeyRange(map, 'k1005', null);
  expect([...map.keys()]).toEqual(['k1000', 'k1003', 'a']);
});
