import { expect, test } from 'vitest';
import { BUILT_IN } from './catalogue.ts';
import { readBuiltIn } from './read-built-in.ts';

test('every built-in scene survives the JSON file from which an embed plays it', () => {
  const scenes = readBuiltIn();
  expect(scenes).toHaveLength(BUILT_IN.length);
  expect(JSON.parse(JSON.stringify(scenes))).toEqual(scenes);
});
