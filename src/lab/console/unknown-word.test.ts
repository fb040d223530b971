// Tests the console's answer to a word that is not one of its commands.

import { expect, test } from 'vitest';
import { unknownWord, verbOf } from './all.ts';

test.each(['say', 'expect', 'title', 'view', 'point', 'hide', 'Show'])(
  '`%s` is called a line of a script, and no verb is guessed',
  (word) => {
    expect(verbOf(word.toLowerCase())).toBeNull();
    expect(unknownWord(word)).toMatch(/a line of a script.*manual\.$/);
  },
);

test.each(['replicas', 'Delay', 'timeout', 'region-size'])('`%s` leads to `tune`', (word) => {
  expect(unknownWord(word)).toContain(`Did you mean \`tune ${word.toLowerCase()}\`?`);
});
