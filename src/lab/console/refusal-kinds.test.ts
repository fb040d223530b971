// Tests that errors have a machine-readable `kind` that does not depend on the user's language.

import { expect, test } from 'vitest';
import { inScrambled } from '../../testing/scrambled-language.ts';
import { clientOf } from '../client/send-request.ts';
import { startInMemory } from '../in-memory/in-memory.ts';
import { readLink } from '../recording/moment-link.ts';

test('a refused line has its kind in any language', () =>
  inScrambled(async () => {
    const lab = await startInMemory();
    const kinds = {
      undo: 'nothing-to-undo',
      'kil s1': 'bad-line',
      'restart s1': 'already-running',
      'wait until {nothing(}': 'bad-expression',
      'wait until {false} within 1ms': 'timed-out',
      'switch to 9': 'no-such-history',
      'share at 9s': 'no-such-moment',
      [`get ${'k'.repeat(9000)}`]: 'key-too-long',
      run: 'not-paced',
    };
    for (const [line, kind] of Object.entries(kinds))
      expect(await lab.run(line)).toMatchObject({ ok: false, kind });
    expect(await lab.until('false', { within: 1 })).toMatchObject({ kind: 'timed-out' });
  }));

test('PD’s refusal has a detail, and is translated although the journal holds it in English', async () => {
  const lab = await startInMemory();
  await lab.run('wait 100ms');
  const line = 'unsafe remove-failed-stores abort';
  const reason = 'No unsafe recovery is running.';
  const refused = { kind: 'pd-refused', detail: 'no-recovery' };
  expect(await lab.run(line)).toMatchObject({ ...refused, reason });
  const scrambled = await inScrambled(() => lab.run(line));
  expect(scrambled).toMatchObject(refused);
  expect(scrambled).not.toMatchObject({ reason });
  expect(lab.world.pd.refused?.reason).toBe(reason);
});

test('a link that is cut off is told apart from a damaged one', async () => {
  const made = (await startInMemory()).link();
  const link = made.ok ? made.fragment : '';
  expect(readLink(link.slice(0, -20))).toMatchObject({ kind: 'link-cut-off' });
  expect(readLink(link.replace('#m=1.', '#m=1.A'))).toMatchObject({ kind: 'link-damaged' });
  expect(readLink('#other')).toMatchObject({ kind: 'not-a-link' });
});

test('the client for programs answers in English in any language', async () => {
  const lab = await startInMemory();
  const answer = await inScrambled(() => clientOf(lab).raw.get('k'.repeat(9000)));
  expect(answer).toMatchObject({
    error: { type: 'misuse', message: 'A key can have at most 8,192 bytes. Use a shorter one.' },
  });
});
