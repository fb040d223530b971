// Tests finding a line's command, and the part of its usage that remains to be typed.

import { expect, test } from 'vitest';
import { usageLeft, verbIn } from './line-verb.ts';

test.each([
  ['kill', 'NODE [at STEP] | kill zone=ZONE'],
  ['kill zone=west', ''],
  ['KILL s1 ', '[at STEP]'],
  ['kill s1 at', ''],
  ['c2: set "first name"', 'VALUE [--raw|--txn]'],
  ['pd-ctl tso', '[TIMESTAMP]'],
  ['histories name', 'NUMBER NAME'],
  ['wait until', '{EXPRESSION} [within DURATION]'],
  ['wait 2s', ''],
  ['transfer-leader s1', ''],
  ['kil s1', null],
  ['', null],
])('after `%s` the usage still has `%s`', (line, left) => {
  const found = verbIn(line);
  expect(found && usageLeft(found)).toBe(left);
});
