// Tests that the built-in lessons and challenges can be serialized as JSON for embedded players.
import { expect, test } from 'vitest';
import { BUILT_IN } from './catalogue.ts';
import { readBuiltIn } from './read-built-in.ts';

test('every built-in scene round-trips through the JSON that embeds load', () => {
  const scenes = readBuiltIn();
  expect(scenes).toHaveLength(BUILT_IN.length);
  expect(JSON.parse(JSON.stringify(scenes))).toEqual(scenes);
});
