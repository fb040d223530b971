// Tests the slow verdicts on rule exercises: those that need every randomized fault test, or that wait for a stall to be
// confirmed.

import { expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import { findExercise } from './catalog.ts';
import { playScenario } from './play-scenario.ts';
import { judgeRule } from './referee.ts';
import { scenariosOf } from './scenarios.ts';

const exerciseNamed = (name: string) => must(findExercise(name), name);
const vote = exerciseNamed('vote');

test('a rule that does no harm, but answers a case wrongly, is not called right', async () => {
  expect(await judgeRule(vote, `(${vote.answer}) && myIndex != 5000`)).toMatchObject({
    verdict: { kind: 'differs', wrongCase: expect.anything() },
  });
});

test('a replica that never catches up is a stall, even if its leader is stopped first', async () => {
  const fit = exerciseNamed('fit');
  const text = 'prevIndex == myLastIndex && prevTerm == myTermThere';
  const { stall, witness } = await playScenario(
    fit,
    text,
    must(scenariosOf(fit)[1], 'the old leader'),
  );
  expect([stall, witness.floodingStore]).toEqual([{ what: 'replica', store: 's1' }, 's2']);
});

test('a rollback record does not hide the newest commit from a rule on conflicts', async () => {
  const conflict = exerciseNamed('conflict');
  const { stall } = await playScenario(
    conflict,
    'true',
    must(scenariosOf(conflict)[0], 'a scenario'),
  );
  expect(stall).toEqual({ what: 'transaction' });
});
