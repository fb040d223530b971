// Tests how a learner's rule is parsed, compared with the correct rule and judged, and how exercises are read from YAML.

// @ci
import { describe, expect, test } from 'vitest';
import { assert, must } from '../base/assert.ts';
import { evaluateRule } from '../base/flat-rule.ts';
import { mistakeWords } from '../projections/topics/wording/expression-mistake-words.ts';
import { replayProblem } from '../storm/run/replays.ts';
import { RULE_ANSWERS } from '../testing/fixtures/rule-answers.ts';
import { WRITABLE_RULES } from '../tikv/node/writable-rules.ts';
import {
  canOccur,
  caseTable,
  compareOnCases,
  mistakeAt,
  compileExerciseRule,
  smallCases,
} from './cases.ts';
import { builtInExercises, findExercise } from './catalog.ts';
import { EXERCISE_FILE } from './exercise-file.ts';
import { readText } from '../scenes/format-text.ts';
import { checkAnswer } from './exercise.ts';
import { playScenario } from './play-scenario.ts';
import { judgeRule } from './referee.ts';
import { scenariosOf } from './scenarios.ts';
import { stuckFinding } from './verdict-words.ts';
import { tally } from './verdict.ts';

const exerciseNamed = (name: string) => must(findExercise(name), name);
const vote = exerciseNamed('vote');

describe('the cases', () => {
  test.each(builtInExercises())(
    '$name uses the engine’s facts, and has feedback for every case',
    (exercise) => {
      const types = Object.fromEntries(exercise.facts.map(({ name, type }) => [name, type]));
      expect(types).toEqual(WRITABLE_RULES.get(exercise.rule));
      expect(canOccur(exercise, exercise.example)).toBe(true);
      expect(
        smallCases(exercise)
          .slice(0, 200)
          .filter((each) => !mistakeAt(exercise, each)),
      ).toEqual([]);
      const cells = caseTable(exercise, compileExerciseRule(exercise, exercise.answer)).flat();
      expect(cells.filter((cell) => cell?.says === 'depends')).toEqual([]);
    },
  );

  test('distinguish every wrong sample answer from the right ones', () => {
    const misjudged = RULE_ANSWERS.filter(({ exercise, text, kind }) => {
      const { wrongCase } = compareOnCases(
        exerciseNamed(exercise),
        compileExerciseRule(exerciseNamed(exercise), text),
      );
      return (wrongCase === null) !== (kind === 'right');
    });
    expect(misjudged).toEqual([]);
    for (const { name } of builtInExercises()) {
      const rows = RULE_ANSWERS.filter(({ exercise }) => exercise === name);
      const right = rows.filter(({ kind }) => kind === 'right').length;
      expect([right >= 3, rows.length - right >= 8], name).toEqual([true, true]);
    }
  });
});

test.each([
  ['index >= myindex', 'myindex', 'Unknown fact `myindex`. Did you mean `myIndex`?'],
  ['index - myIndex', 'index - myIndex', 'A rule must be true or false, but this is a number.'],
  ['term && index > 1', 'term', 'Each side of `&&` must be true or false'],
  ['1 < index < 4', '1 < index', 'Join two comparisons with `&&`.'],
  ['index == true', 'index == true', 'One side is a number and the other is true or false.'],
  ['index => myIndex', '=>', 'Write `>=` instead of `=>`.'],
  ['index > 1 & term > 1', '&', 'Write `&&` instead of `&`.'],
  ['index > 1 and term > 1', 'and', 'Write `&&` instead of `and`.'],
  ['[1, 2].every(a => a > 0)', '.every', 'It has no functions or loops.'],
  [`${'('.repeat(200)}true${')'.repeat(200)}`, '(', 'nested too deeply'],
  [`true${' '.repeat(496)}x`, 'x', 'A rule has at most 500 characters'],
])('%.30s is rejected with the error’s position', (text, place, message) => {
  const checked = checkAnswer(vote, text);
  if (checked.ok) throw new Error('It was accepted.');
  expect(mistakeWords(checked.problem.mistake)).toContain(message);
  expect(text.slice(checked.problem.from, checked.problem.to)).toBe(place);
});

test.each([
  ['vote', '(term - myTerm || index - myIndex) >= 0'],
  ['vote', 'term - myTerm ? term > myTerm : index >= myIndex'],
  ['vote', 'term * 1000 + index >= myTerm * 1000 + myIndex'],
  ['vote-again', '[null, candidate].includes(votedFor)'],
  ['fit', 'prevTerm === (myTermThere ?? 0)'],
  ['commit', 'copies >= (voters - voters % 2) / 2 + 1 && !(myTerm - entryTerm)'],
  ['commit-key', 'lockStart && lockStart == myStart'],
])('%s: %s agrees on every case', (name, text) => {
  expect(
    compareOnCases(exerciseNamed(name), compileExerciseRule(exerciseNamed(name), text)).wrongCase,
  ).toBeNull();
});

test.each([
  ['vote', 'term * 100 + index >= myTerm * 100 + myIndex'],
  ['accept', 'senderTerm >= myTerm && senderTerm - myTerm < 3 * 3'],
  ['accept', 'senderTerm >= myTerm || senderTerm * 10 < myTerm'],
  ['commit', 'copies / voters > 0.55 && entryTerm == myTerm'],
  ['commit', '(2 * copies > voters || copies > 3) && entryTerm == myTerm'],
])('%s: %s differs, though it fits all small cases', (name, text) => {
  expect(
    compareOnCases(exerciseNamed(name), compileExerciseRule(exerciseNamed(name), text)).wrongCase,
  ).not.toBeNull();
});

test('a rule of the maximum length still evaluates', () => {
  const rule = compileExerciseRule(vote, `${'1+'.repeat(245)}1 > index`);
  expect(evaluateRule(rule, vote.example)).toBe(true);
});

describe('the referee', () => {
  test('shows the vote that lost a confirmed write, in a reproduction that replays', async () => {
    const reports: unknown[] = [];
    const result = await judgeRule(vote, 'index >= myIndex', (now) => void reports.push(now));
    assert(result.ok, 'the text is a rule');
    expect(reports[0]).toMatchObject({ stage: 'scenarios', cases: { total: 9, differing: 3 } });
    const { kind, headline, story: reproduction, progress } = result.verdict;
    expect([kind, headline]).toEqual(['unsafe', 'Your rule lost a confirmed write.']);
    expect(progress.storms.every((each) => each === 'skipped')).toBe(true);
    const { decision, recording, hash, steps } = must(reproduction, 'a reproduction');
    expect(decision).toMatchObject({ node: 's3', from: 's1', said: true, filledIn: '10 >= 9' });
    expect(steps.map((step) => step.kind).join(' ')).toMatch(/^(step )+decision harm step harm$/);
    expect(await replayProblem(recording, hash)).toBeNull();
  });

  test.each([
    ['vote-again', 'votedFor == null || longerLog', 'It has a longer log', 'election-safety'],
    ['accept', 'true', 'An old leader’s message', 'commit-stable'],
    ['fit', 'true', 'A store missed entries', 'stopped'],
    ['commit', 'copies > voters / 2', 'An old entry on two of three', 'leader-completeness'],
    ['truncate', 'myLastIndex > lastSent', 'A message arrives late', 'leader-completeness'],
    ['read', 'acks > voters / 2', 'A new leader of three', 'history'],
    ['conflict', 'theirStart > myStart', 'They started first', 'no-lost-update'],
    ['lock', 'lockStart <= readAt && !expired', 'A dead client’s lock', 'snapshot-read'],
    ['commit-key', 'lockStart != null', 'Under a newer lock', 'one-outcome'],
  ])('%s: %s does harm where the right rule does none', async (name, text, title, harm) => {
    const exercise = exerciseNamed(name);
    const scenario = must(
      scenariosOf(exercise).find((each) => each.title === title),
      title,
    );
    expect((await playScenario(exercise, text, scenario)).harms[0]?.name).toBe(harm);
    const { harms, stall, witness } = await playScenario(exercise, exercise.answer, scenario);
    expect([harms, stall, witness.firstDisagreement, witness.evaluationCount > 0]).toEqual([
      [],
      null,
      null,
      true,
    ]);
  });

  test('shows both refusals of a rule that elects nobody', async () => {
    const rule = compileExerciseRule(vote, 'term >= myTerm && index >= myIndex');
    const played = await playScenario(
      vote,
      rule.text,
      must(scenariosOf(vote)[2], 'the old leader'),
    );
    const { headline, story: reproduction } = stuckFinding(
      vote,
      rule,
      played,
      must(played.stall, 'a stall'),
    );
    expect(headline).toBe('With your rule, nobody can win.');
    expect(reproduction?.decisions).toMatchObject([{ node: 's1', said: false }]);
  });

  test('rejects an invalid rule without running anything', async () => {
    expect(await judgeRule(vote, '')).toMatchObject({ ok: false, problem: { from: 0 } });
  });
});

describe('an exercise in YAML', () => {
  const HEAD = 'format: loom-rule/1\nname: mine\ntitle: Mine\n';

  test('inherits missing fields from the built-in exercise for the same rule', () => {
    const read = readText(EXERCISE_FILE, `${HEAD}rule: truncate\nanswer: conflict`);
    expect(read).toMatchObject({ exercise: { number: null, picture: 'tail', source: 'Raft' } });
  });

  test('tolerates word processor characters, and warns about texts that YAML split', () => {
    const rest = 'rule:\u00A0truncate\nanswer: “conflict ? true : false”\nhints: [Look, then cut.]';
    expect(readText(EXERCISE_FILE, HEAD + rest)).toMatchObject({
      exercise: { answer: 'conflict ? true : false' },
      cuts: [{ line: 6, message: expect.stringContaining('comma') }],
    });
  });

  test.each([
    ['rule: comit\nanswer: true', /^Line 4.*Did you mean `commit`/],
    ['rule: truncate\nanswer: !conflict', /^Line 5.*`!` at the start.*in quotes/],
    ['rule: truncate\n\tanswer: conflict', /^Line 5.*Indent with spaces/],
    [
      'rule: truncate\nAnswer: conflict',
      /^Line 5.*Answer: is not a field here. Did you mean `answer`/,
    ],
    ['rule: truncate\nanswer: conflikt', /^Line 5.*answer: Unknown fact `conflikt`/],
    ['rule: truncate\nanswer: true', /^Line 5.*the same to every case/],
    ['rule: raft/snapshot-newer\nanswer: true', /describe some of: index, committed/],
    ['rule: vote\nanswer: true\nfacts:\n  idnex: x', /^Line 7, column 3.*Did you mean `index`/],
    [
      'rule: vote\nanswer: true\nhint: x',
      /^Line 6, column 1: hint: is not a field here. Did you mean `hints`/,
    ],
    [`rule: ${'['.repeat(20_000)}`, /nested this deeply/],
  ])('refuses %.30j', (rest, reason) => {
    expect(readText(EXERCISE_FILE, HEAD + rest)).toMatchObject({
      ok: false,
      reason: expect.stringMatching(reason),
    });
  });
});

test('an exercise without a table counts its cases', () => {
  const read = readText(
    EXERCISE_FILE,
    [
      'format: loom-rule/1\nname: beat\ntitle: Beat\nrule: raft/heartbeat-commit-bound',
      'facts: { committed: yours, matched: theirs }\nanswer: committed <= matched',
    ].join('\n'),
  );
  if (!read.ok) throw new Error('It was refused.');
  const compared = (text: string) =>
    compareOnCases(read.exercise, compileExerciseRule(read.exercise, text));
  expect(compared('committed >= matched')).toMatchObject({ differing: 20, total: 25 });
  expect(compared('matched >= committed')).toMatchObject({ differing: 0, total: 25 });
});

test('a tally counts only the runs that took place', () => {
  expect(tally(['failed', 'skipped', 'skipped'])).toBe('1 failed, 2 not run');
  expect(tally(['passed', 'failed', 'skipped'])).toBe('1 passed, 1 failed, 1 not run');
  expect(tally(['passed', 'failed', 'passed'])).toBe('1 of 3 failed');
  expect(tally(['passed', 'waiting'])).toBe('1 of 2 passed');
  expect(tally(['skipped', 'skipped'])).toBe('skipped');
});
