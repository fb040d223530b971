// Tests which writes a custom challenge's toolbar offers.

import { expect, test } from 'vitest';
import { zoneChallenge } from '../../../testing/fixtures/zone-challenge.ts';
import { ownWrites } from './own-keys.ts';

test.each([
  ['Save it.', "key('cart').value == '2'", 'cart=2'],
  ['Save it.', 'key("购物车").value == 7 && key(\'hat\').exists', '购物车=7 hat=1'],
  ['Save it.', "ops().some(o => o.key == 'hat' && o.value == 'red')", 'hat=red'],
  ['Kill zone=east, and write cart = 9.', "client('c1').last.ok", 'cart=9'],
  ['Change it.', "key('cart').value != '1'", 'cart=2'],
  ['Write anything.', "client('c1').last.ok", 'cart=2'],
])('the task “%s” with the goal %s offers %s', (task, when, expected) => {
  const scene = zoneChallenge({
    task,
    goals: [{ text: 'Done', when }],
    solution: [['put secret 5']],
  });
  expect(
    ownWrites(scene)
      .map(({ key, value }) => `${key}=${value}`)
      .join(' '),
  ).toBe(expected);
});
