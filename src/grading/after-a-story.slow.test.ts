// Tests grading and reviewing a challenge whose script has lines that issue several commands, or none.

import { expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import { readLink, writeLink, type LinkedMoment } from '../lab/recording/moment-link.ts';
import { earlyGoalWords } from '../scenes/attempt.ts';
import { forClass } from '../scenes/for-students.ts';
import { attemptIn } from '../scenes/play-attempt.ts';
import { playScene } from '../scenes/play-scene.ts';
import type { Scene } from '../scenes/scene-format.ts';
import type { TimedCommand } from '../sim/recording.ts';
import { ZONE_CHALLENGE, zoneChallenge } from '../testing/fixtures/zone-challenge.ts';
import { accepted } from '../testing/release/testdata.ts';
import { revisionOf } from './challenge-revision.ts';
import { Grader, type Grade } from './grade.ts';
import { filmOf } from './review-film.ts';

const STORY = zoneChallenge(
  { budget: { actions: 3 } },
  {
    setup: ['put cart 1', 'wait 1s'],
    script: [
      { id: 'down', do: ['try move', 'kill zone=east'], say: 'The east fails.' },
      {
        id: 'up',
        setup: ['put hat 1'],
        do: ['restart all', "expect store('s3').up", 'wait 1s'],
        say: 'It is back.',
      },
    ],
  },
);

/** Plays the lines, and passes the run through a link, as a hand-in does. */
async function handIn(scene: Scene, lines: readonly string[]): Promise<LinkedMoment> {
  const played = await playScene(scene);
  await attemptIn(played, scene, lines);
  const { lab } = played;
  const link = writeLink({ recording: lab.conductor.recording(), hash: lab.hash(), build: '' });
  return accepted(readLink(accepted(link).fragment)).moment;
}

const gradeOf = (scene: Scene, moment: LinkedMoment): Promise<Grade> =>
  new Grader(scene, '').grade(moment, () => undefined);

const SOLUTION = ['kill zone=east', 'put cart 2'];

test.each([1, 2])('with seed %d, the attempt begins after the story', async (seed) => {
  const scene = { ...STORY, seed };
  const moment = await handIn(forClass(scene), SOLUTION);
  const { result, attempt } = await gradeOf(scene, moment);
  expect([result, attempt?.actions]).toEqual(['solved', 3]);
  const run = {
    scene,
    recording: moment.recording,
    attempt: must(attempt, 'an attempt'),
    hasStandIns: false,
  };
  expect((await filmOf(scene, run))?.actions.map(({ own }) => own.length)).toEqual([2, 1]);
});

test('a hand-in cannot move the beginning', async () => {
  const moment = await handIn(STORY, SOLUTION);
  const { commands } = moment.recording;
  const gradeWith = (forged: readonly TimedCommand[]): Promise<Grade> =>
    gradeOf(STORY, { ...moment, hash: '', recording: { ...moment.recording, commands: forged } });
  const mark = { role: 'setup', isOpening: true, continues: true } as const;
  const asSetup = commands.map((timed, i) =>
    i < commands.length - 3 ? timed : { ...timed, mark },
  );
  expect((await gradeWith(asSetup)).attempt?.actions).toBe(3);
  expect((await gradeWith(commands.toSpliced(-5, 2))).result).toBe('other-start');
});

test('a run of a script that stops early is not judged', async () => {
  const script = STORY.script.map((step) => ({ ...step, until: 'false', within: '1s' }));
  const scene = { ...STORY, script };
  expect((await gradeOf(scene, await handIn(scene, ['put cart 2']))).result).toBe('other-start');
});

test('the grade says that a goal was true too early', async () => {
  const { attempt } = await gradeOf(STORY, await handIn(STORY, SOLUTION.toReversed()));
  expect(earlyGoalWords(STORY, must(attempt, 'an attempt'))).toEqual([
    expect.stringMatching(/^“cart is 2” was true too early.*after “The east is down”/),
  ]);
});

test('a student’s copy lacks the `expect` lines of a question, and has the same revision', () => {
  const options = ['yes', 'no'].map((id) => ({ id, text: id }));
  const ask = { question: 'Is S3 up?', options, answer: 'yes' };
  const asking = { id: 'ask', ask, do: ["expect store('s3').up", 'wait 1s'], say: 'It is.' };
  const scene = zoneChallenge({}, { script: [...ZONE_CHALLENGE.script, asking] });
  expect(forClass(scene).script[1]?.do).toEqual(['wait 1s']);
  expect(revisionOf(forClass(scene))).toBe(revisionOf(scene));
});

test('setup lines are part of the revision', () => {
  expect(revisionOf({ ...STORY, setup: ['put cart 3'] })).not.toBe(revisionOf(STORY));
  expect(revisionOf(zoneChallenge({}, { setup: [] }))).toBe(revisionOf(zoneChallenge()));
});
