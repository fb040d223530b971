// Tests that the two logs drawn for a set of rule inputs yield those same inputs, and that a click keeps them valid.

import { expect, test } from 'vitest';
import { canOccur, smallCases } from '../../../exercises/cases.ts';
import { builtInExercises } from '../../../exercises/catalog.ts';
import { ENDS, factsOf, logsOf, withNextTerm, type LogPicture } from './two-logs.ts';

const WITH_LOGS = builtInExercises().filter(({ picture }) => picture in ENDS);

test.each(WITH_LOGS.map((exercise) => [exercise.name, exercise] as const))(
  'the logs of %s show every small case',
  (_, exercise) => {
    const picture = exercise.picture as LogPicture;
    for (const [i, facts] of smallCases(exercise).entries()) {
      const logs = logsOf(picture, facts);
      expect(factsOf(picture, logs)).toEqual(facts);
      const clicked = withNextTerm(logs, 'mine', i % (logs.mine.last + 1));
      expect(canOccur(exercise, factsOf(picture, clicked))).toBe(true);
      for (const { terms } of [logs.theirs, logs.mine, clicked.mine])
        expect(terms).toEqual(terms.toSorted((a, b) => a - b));
    }
  },
);
