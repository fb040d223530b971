// Tests a scene with a question, and a challenge with its referee, which decides whether an attempt succeeds.

import { expect, test } from 'vitest';
import type { Conductor } from '../sim/conductor.ts';
import { memoryHosts } from '../sim/memory-hosts.ts';
import { replay } from '../sim/replay.ts';
import { checkScene } from './check-scene.ts';
import { ClusterLab } from '../lab/lab.ts';
import { playScene } from './play-scene.ts';
import { refereeIn } from './referee.ts';
import { readSceneLink, writeSceneLink } from './scene-link.ts';
import { SCENE_FILE } from './scene-reader.ts';
import { readData } from './file-format.ts';
import type { ChallengeSource, SceneSource } from './scene-format.ts';
import { sceneOf } from '../testing/harness/drivers/figure-runs.ts';

const READY = { id: 'ready', until: "leader('r1') != null && quiet()", say: 'Ready.' } as const;
const SOURCE: SceneSource = {
  format: 'loom/1',
  id: 'two',
  title: { en: 'Two at most', de: 'Höchstens zwei' },
  seed: 3,
  cluster: { stores: 3 },
  script: [READY],
  challenge: {
    task: 'Write a, then make sure that nobody can read it.',
    solved: 'Nobody can read it.',
    goals: [
      { text: 'a is saved', when: "key('a').exists" },
      { text: 'There is no leader', when: "leader('r1') == null", end: true },
    ],
    never: [{ text: 'A store was destroyed.', when: "seen('node/destroyed')" }],
    allow: ['put', 'kill', 'destroy'],
    rules: [{ rule: 'M01', text: 'Vote for old logs' }],
    budget: { actions: 2 },
    solution: [['put a 1', 'wait 1s']],
  },
};

test('a goal for the end counts only while it holds', async () => {
  const says = (await checkScene(sceneOf(SOURCE))).map((finding) => finding.says);
  expect(says).toContain('1 step happens');
  // With a leader, the cluster settles but the goal does not hold. Without one, it never settles.
  expect(says).toContain('solution 1: not solved: There is no leader');
});

test('the referee rejects commands that are not allowed, and counts the others', async () => {
  const { lab, referee } = await playScene(sceneOf(SOURCE));
  const reasonOf = async (line: string) => {
    const answer = await lab.run(line);
    return answer.ok ? 'taken' : answer.reason;
  };
  expect(await reasonOf('pause s1')).toBe(
    'This `pause` command is not allowed here. Use: put, kill, destroy.',
  );
  expect(await reasonOf('mutate M02 on')).toBe('You cannot break this rule here.');
  expect(await reasonOf('mutate M01 on')).toBe('taken');
  expect(await reasonOf('put a 1')).toBe('taken');
  await lab.pass(500_000);
  expect(await reasonOf('destroy s1')).toBe('taken');
  expect(referee?.attempt).toMatchObject({ actions: 2, failed: { kind: 'never', index: 0 } });
  expect(await reasonOf('kill s2')).toBe(
    'This attempt is over: A store was destroyed. Start again.',
  );
});

test.each([
  ['heal', 'heal', true],
  ['partition', 'partition s1|s2,s3', true],
  ['cut', 'isolate s1', true],
  ['heal', 'cut s1 s2', false],
])('a challenge that allows %s takes “%s”: %s', async (verb, line, isTaken) => {
  const challenge = { ...SOURCE.challenge!, allow: ['put', verb] };
  const { lab } = await playScene(sceneOf({ ...SOURCE, challenge }));
  expect((await lab.run(line)).ok).toBe(isTaken);
});

test('the action budget rejects any action beyond its limit', async () => {
  const { lab, referee } = await playScene(sceneOf(SOURCE));
  const taken = [];
  for (const line of ['put a 1', 'put b 1', 'put c 1']) taken.push((await lab.run(line)).ok);
  expect(taken).toEqual([true, true, false]);
  expect(referee?.attempt).toMatchObject({ actions: 2, failed: null });
});

test('a challenge’s link does not carry its solution', () => {
  const link = writeSceneLink(sceneOf(SOURCE));
  expect(link.ok && readSceneLink(link.fragment)).toMatchObject({
    scene: { challenge: { task: SOURCE.challenge?.task, solution: [[]] } },
  });
});

test('the referee says when the time ends, and why an attempt is over in whole sentences', async () => {
  const never = [{ text: 'Too early', when: "key('a').exists" }];
  const challenge = { ...SOURCE.challenge!, never, budget: { time: '60s' } };
  const { lab, referee } = await playScene(sceneOf({ ...SOURCE, challenge }));
  for (const line of ['put a 1', 'wait 1s']) await lab.run(line);
  expect(await lab.run('kill s1')).toMatchObject({
    reason: 'This attempt is over: Too early. Start again.',
  });
  expect(referee?.attempt.endsAt).toBe(60_000);
});

test('a recording that is replayed is judged in the same way', async () => {
  const scene = sceneOf(SOURCE);
  const { lab, referee } = await playScene(scene);
  for (const line of ['put a 1', 'wait 700ms', 'kill s1', 'wait 2s']) await lab.run(line);
  const again = new ClusterLab({ loom: 'test', build: '' });
  const second = refereeIn(again, scene, 0);
  const conductor: Conductor = await replay(lab.conductor.recording(), {
    hosts: memoryHosts(),
    onRecords: (records) => again.take(records),
  });
  expect(conductor.hash()).toBe(lab.hash());
  expect(second?.attempt).toEqual(referee?.attempt);
  expect(second?.attempt.goals[0]).not.toBeNull();
});

test.each([
  [{ options: [{ id: 's1', text: 'S1' }] }, 'needs at least two options'],
  [{ answer: 'leeder()' }, 'leader'],
  [{ question: 'Term {{$term}}?' }, '$term has no value yet'],
])('a wrong question is refused with its place: %j', (change, message) => {
  const options = [
    { id: 's1', text: 'S1' },
    { id: 's2', text: 'S2' },
  ];
  const ask = { question: 'Who?', answer: 'leader()', options, ...change };
  const next = { ...READY, id: 'next', ask };
  const read = readData(SCENE_FILE, { ...SOURCE, script: [READY, next] });
  expect(read.ok ? '' : read.problem.path.slice(0, 3)).toEqual(['script', 1, 'ask']);
  expect(read.ok ? '' : read.problem.message).toContain(message);
});

test('a goal for the end is checked off only while it holds', async () => {
  const goals: ChallengeSource['goals'] = [
    { text: 'A store is down', when: 'stores().some(s => !s.up)', end: true },
    { text: 'a is saved', when: "key('a').exists" },
  ];
  const challenge = { ...SOURCE.challenge!, goals, allow: ['kill', 'restart', 'put'], budget: {} };
  const { lab, referee } = await playScene(sceneOf({ ...SOURCE, challenge }));
  const ticksAfter = async (line: string) => {
    await lab.run(line);
    await lab.pass(3_000_000);
    return referee?.attempt.goals.map((at) => at !== null);
  };
  expect(await ticksAfter('kill s3')).toEqual([true, false]);
  expect(await ticksAfter('restart s3')).toEqual([false, false]);
  expect(await ticksAfter('put a 1')).toEqual([false, true]);
  expect(referee?.attempt.solvedAt).toBeNull();
  expect(await ticksAfter('kill s3')).toEqual([true, true]);
  expect(referee?.attempt.solvedAt).not.toBeNull();
});

test('a win is explained by the first reason that fits the run', async () => {
  const reasonAfter = async (because: unknown, ...lines: string[]) => {
    const goals = [{ text: 'a is saved', when: "key('a').exists" }];
    const challenge = { ...SOURCE.challenge!, goals, because } as ChallengeSource;
    const { lab, referee } = await playScene(sceneOf({ ...SOURCE, challenge }));
    for (const line of [...lines, 'put a 1', 'wait 1s']) await lab.run(line);
    return referee?.attempt.because;
  };
  const reasons = [{ when: "ruleOff('M01')", text: 'A rule was off.' }, { text: 'No reason.' }];
  expect(await reasonAfter(reasons, 'mutate M01 on')).toBe('A rule was off.');
  expect(await reasonAfter(reasons)).toBe('No reason.');
  expect(await reasonAfter({ en: 'Just so.', de: 'Einfach so.' })).toEqual({
    en: 'Just so.',
    de: 'Einfach so.',
  });
  expect(await reasonAfter([])).toBeNull();
  const because = [{ when: 'ruleOf()', text: 'Misspelled.' }];
  expect(
    readData(SCENE_FILE, { ...SOURCE, challenge: { ...SOURCE.challenge, because } }),
  ).toMatchObject({
    problem: { path: ['challenge', 'because', 0, 'when'] },
  });
});

test('the referee predicts when waiting alone would win, and otherwise predicts nothing', async () => {
  const challenge: ChallengeSource = {
    task: 'Write a, and keep S3 down for two seconds.',
    solved: 'S3 was down.',
    goals: [
      { text: 'a is saved', when: "key('a').exists" },
      { text: 'S3 stays down', when: "!store('s3').up && now - last('node/killed').t >= 2000" },
    ],
    allow: ['put', 'kill', 'restart'],
    solution: [['put a 1', 'wait 1s', 'kill s3', 'wait 3s']],
  };
  const { lab, referee } = await playScene(sceneOf({ ...SOURCE, challenge }));
  const dueAfter = async (...lines: string[]) => {
    for (const line of lines) await lab.run(line);
    return referee?.dueAt();
  };
  expect(await dueAfter('kill s3')).toBeNull();
  expect(await dueAfter('restart s3', 'put a 1', "wait until {key('a').exists}")).toBeNull();
  const due = await dueAfter('kill s3');
  expect(due).toBe(Math.ceil(lab.now() + 2000));
  expect(await dueAfter('wait 1s')).toBe(due);
  expect(await dueAfter('wait 2s')).toBeNull();
  expect(referee?.attempt.solvedAt).toBeGreaterThan((due ?? Infinity) - 1);
});

test.each([
  ['goals', { goals: [{ text: 'Another leader', when: "leader('r1') != $first" }] }],
  ['never', { never: [{ text: 'It still leads.', when: "leader('r1') == $first" }] }],
  ['because', { because: [{ text: 'It led.', when: '$first != null' }, { text: 'Saved.' }] }],
  ['moment', { moment: { before: '$first != null' } }],
])('a bound name in a challenge’s %s is reported, and the challenge plays', async (field, part) => {
  const goals = [{ text: 'a is saved', when: "key('a').exists" }];
  const findings = await checkScene(
    sceneOf({
      ...SOURCE,
      script: [{ ...READY, bind: { $first: "leader('r1')" } }],
      challenge: { ...SOURCE.challenge, goals, ...part } as ChallengeSource,
    }),
  );
  expect(findings[0]).toEqual({
    ok: false,
    says: expect.stringMatching(RegExp(`${field}.*cannot use \\$first`)),
  });
  expect(findings.find(({ says }) => says.startsWith('solution 1'))?.ok).toBe(field !== 'goals');
});
