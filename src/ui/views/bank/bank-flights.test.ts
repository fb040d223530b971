// Whatever travels between a client and an account is drawn on their thread, from the instant at which it is sent.

import { expect, test } from 'vitest';
import { regionOfKey } from '../../../projections/transactions/key-home.ts';
import { messageLabel } from '../../../projections/network/message-label.ts';
import { labOf, runAll } from '../../../testing/harness/lab-of.ts';
import { bankMessages } from './bank-flights.ts';

test.each([
  ['move 30 ann bob'],
  ['kill c1 at before-answer', 'move 30 ann bob async', 'wait 4s', 'c2: read ann bob'],
  ['kill c1 at between-locks', 'move 30 ann bob pessimistic', 'wait 25s', 'c2: read bob'],
  ['c2: begin', 'c2: scan a z'],
])('every message is drawn: %s, %s', async (...lines) => {
  const lab = await labOf(3);
  await runAll(lab, ['wait 3s', 'begin', 'put ann 100', 'put bob 100', 'commit', 'wait 1s']);
  await runAll(lab, ['split bob --txn', 'wait 2s', ...lines]);
  const places = ['ann', 'bob'].map((key) => ({ key, region: regionOfKey(lab.world, key) }));
  const seen = new Set<string>();
  for (let ms = 0; ms < 900; ms += 10) {
    const { world, conductor } = lab;
    const flying = world.flights.filter(
      ({ message, arrivesAt }) =>
        message.type.startsWith('txn-') && (arrivesAt ?? 0) > conductor.now,
    );
    const drawn = bankMessages(world, conductor.now, ['c1', 'c2'], places);
    expect(
      drawn.map(({ id }) => id),
      flying.map(({ message }) => messageLabel(message)).join(),
    ).toEqual(flying.map(({ id }) => id));
    for (const { word } of drawn) seen.add(word);
    await lab.pass(10_000);
  }
  expect([...seen]).toContain('answer');
  expect([...seen].join()).not.toContain('(empty)');
});
