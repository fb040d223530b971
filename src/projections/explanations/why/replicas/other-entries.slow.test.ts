// Tests that “Why?” tells an entry that a new leader replaced from one that a store only lacked.

import { expect, test } from 'vitest';
import { askedAfter } from '../../../../testing/harness/drivers/why-of.ts';

const CUT = 'put k 1; wait 500ms; partition s1|s2,s3; put k 2';
const GROWN =
  'wait 5s; c4: put a 1; c4: put b 1; c4: put c 1; wait 4s; compact r1 10 at s2; wait 3s';

test.each([
  [`${CUT}; wait 5s; heal`, /replace S1’s uncommitted entry 8/],
  [`${CUT}; wait 300ms; kill s1; heal; wait 5s; restart s1`, /replace S1’s uncommitted entry 8/],
  [`${CUT}; put m 2; put n 2; wait 5s; heal`, /replace S1’s uncommitted entries 8 to 10/],
  [
    `${CUT}; ${GROWN}; heal`,
    /dropped the entries before 11. The snapshot replaces S1’s uncommitted entry 8/,
  ],
  [
    `${CUT}; put m 2; put n 2; put o 2; ${GROWN}; heal`,
    /The snapshot replaces S1’s uncommitted entries 8 to 11/,
  ],
])('%s', async (script, words) => {
  const ask = await askedAfter(`${script}; wait 4s`);
  const { text } = await ask('why s1');
  expect(text).toMatch(words);
  expect(text).toMatch(/The deleted entry 8 held c1’s request to write k = 2/);
  expect(text).not.toMatch(/S1 lacked/);
  expect((await ask('why entry 8')).summary).toMatch(
    /^S1 had another entry 8, from term 6. It was never committed, .* replaced it.* write k = 2/,
  );
});

test('an entry that the old leader appended after its successor is not taken for the committed one', async () => {
  const ask = await askedAfter(
    'put k 1; c2: put x 1; wait 500ms; partition s1|s2,s3; wait 1320ms; c2: put k 2; wait 5s',
  );
  const { summary, text } = await ask('why entry 9');
  expect(summary).toMatch(
    /^S1 appended another entry 9.* yet to replace it.* S2 began its term with/,
  );
  expect(text).not.toMatch(/cannot tell/);
});

test('a store that only missed entries lacked them', async () => {
  const ask = await askedAfter('kill s3; put k 1; wait 1s; restart s3; wait 3s');
  expect((await ask('why s3')).text).toMatch(/S3 lacked the entries from 7 on/);
  expect((await ask('why entry 7')).text).not.toMatch(/another/);
});

test.each([
  [`${CUT}; wait 5s; heal`, /S1 had appended the request as entry 8, .* from term 7 replaced it/],
  [`${CUT}; ${GROWN}; heal`, /S1 had appended the request as entry 8, .* from term 7 replaced it/],
  [`${CUT}; wait 5s`, /S1 appended the request as entry 8, .* can never be committed/],
])('a write without an answer says what became of its entry after %s', async (script, words) => {
  const { text } = await (await askedAfter(`${script}; wait 4s`))('why op 2');
  expect(text).toMatch(/Outcome unknown/);
  expect(text).toMatch(words);
});

test('a write without an answer is not called lost while its entry can still be committed', async () => {
  const ask = await askedAfter('put k 1; wait 500ms; kill s2; kill s3; put k 2; wait 9s');
  const { text } = await ask('why op 2');
  expect(text).toMatch(/Outcome unknown/);
  expect(text).not.toMatch(/appended the request/);
});
