// Tests that every released revision of a built-in challenge is kept, so that old hand-ins can be graded.

import { expect, test } from 'vitest';
import { BUILT_IN } from '../lessons/catalogue.ts';
import { forStudents } from '../scenes/for-students.ts';
import { readSceneText } from '../scenes/scene-yaml.ts';
import { CART_IS_2, EAST_IS_DOWN, zoneChallenge } from '../testing/fixtures/zone-challenge.ts';
import { CHALLENGE_LESSON } from '../testing/release/authored.ts';
import { accepted } from '../testing/release/testdata.ts';
import { revisionOf } from './challenge-revision.ts';
import { LIBRARY } from '../lessons/library.ts';

/** Every revision that a release has offered, oldest first. Add to these lists; never take anything out. */
const RELEASED = {
  'two-leaders': ['4dac55bd'],
  'stop-writes': ['0726bfb5'],
  'lose-a-write': ['c49219b2', 'ac55078d'],
  'read-old': ['6c0d309c', 'a6198dc1'],
  'no-winner': ['28f0fe5b', 'ed4cf848'],
  'force-snapshot': ['8cf07a83'],
  'keep-the-promise': ['fc8becb7', '8c867713', 'ec58cea3'],
  'keep-up': ['f6943a76'],
  'keep-up-2': ['3de17b57'],
  'keep-up-3': ['46a05843'],
  'leave-a-lock': ['2dc63633', 'adbec8c2'],
  'wrong-total': ['fc53e966', '90e9e9c3'],
  'rolling-restart': ['6436b0f5'],
  'scale-in': ['110660c1'],
  'replace-store': ['ed397d38'],
  'slow-disk': ['db374414'],
  'full-disk': ['9c12c7ee'],
  'lose-a-zone': ['a0f29fa8'],
  'empty-regions': ['de3470e3'],
  'lost-majority': ['da498369'],
};

test('every released revision of a challenge is still available for grading', () => {
  const known = BUILT_IN.filter(({ challenge }) => challenge !== undefined).map(({ id }) => [
    id,
    LIBRARY.revisions(id).map(revisionOf),
  ]);
  expect(Object.fromEntries(known), 'See lessons/challenges/retired.ts.').toEqual(RELEASED);
});

test('in loom/2, stating a default keeps the revision, and another meaning changes it', () => {
  const stated = accepted(readSceneText(CHALLENGE_LESSON)).scene;
  const { api: _api, manualTime: _manualTime, ...plain } = stated;
  expect(revisionOf(forStudents(plain, 'hidden'))).toBe(revisionOf(plain));
  for (const change of [{ api: 'txn' }, { manualTime: true }, { format: 'loom/1' }] as const)
    expect(revisionOf({ ...plain, ...change })).not.toBe(revisionOf(plain));
});

test('`then` changes the revision only if it is true', () => {
  const revisionWith = (fields: object): string =>
    revisionOf(zoneChallenge({ goals: [EAST_IS_DOWN, { ...CART_IS_2, ...fields }] }));
  expect(revisionWith({ then: false })).toBe(revisionWith({}));
  expect(revisionWith({ then: true })).not.toBe(revisionWith({}));
});
