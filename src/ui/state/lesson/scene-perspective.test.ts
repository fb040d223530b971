// Tests that during a lesson about a real bug, the UI neither reveals the disabled rule too early nor attributes the
// script's actions to the user.

import { beforeAll, expect, test } from 'vitest';
import { changeWords } from '../../../lab/what-if/change-words.ts';
import { STORIES } from '../../../lessons/stories/all.ts';
import { forgottenPromise } from '../../../lessons/stories/forgotten-promise.ts';
import { commandLine } from '../../../projections/topics/commands/command-words.ts';
import { issuedAlone } from '../../../projections/topics/commands/issued-command.ts';
import { listRecord, newEventList } from '../../../projections/explanations/events/event-list.ts';
import { storyOf } from '../../../projections/explanations/story/story.ts';
import { narrate } from '../../../projections/explanations/narrator/narrate.ts';
import type { World } from '../../../projections/state/world.ts';
import { stepInPerspective } from '../../../projections/explanations/why/answer/command-clauses.ts';
import { lineText, withoutPeriod } from '../../../projections/topics/wording/line.ts';
import { brokenWords } from '../../../projections/topics/rules/mutation-words.ts';
import { secretRuleWords } from '../../../projections/topics/wording/perspective.ts';
import { playScene } from '../../../scenes/play-scene.ts';
import { startInMemory } from '../../../lab/in-memory/in-memory.ts';
import { inScrambled } from '../../../testing/scrambled-language.ts';
import { isCaseOpen, NO_SCENE, type SceneState } from './scene-store.ts';
import { linesForScene } from './scene-lines.ts';
import { perspectiveAt, perspectiveOfRun } from './scene-perspective.ts';
import { sceneOf } from '../../../testing/harness/drivers/figure-runs.ts';
import { caseLostWrite } from '../../../lessons/challenges/case-lost-write.ts';
import { caseWrongTotal } from '../../../lessons/challenges/case-wrong-total.ts';

const scene = sceneOf(forgottenPromise.scene);
const RULE = 'raftstore/vote-after-start';
const list = newEventList();
let played: Awaited<ReturnType<typeof playScene>>;
/** A quiet cluster whose latest event is the rule being switched off. */
let justBroken: World;
let open: SceneState;
let answered: SceneState;

beforeAll(async () => {
  played = await playScene(scene, {
    onRecord: ({ world }, record) => {
      if (record.event.type === 'command/given') listRecord(list, world, record);
    },
  });
  const quiet = await startInMemory({ seed: 1 });
  await quiet.conductor.advance(3_000_000);
  await quiet.conductor.give({ type: 'mutate', rule: RULE, on: true });
  justBroken = quiet.world;
  const steps = played.steps.flatMap((step) => (step.ok ? [step] : []));
  answered = { ...NO_SCENE, scene, steps };
  open = { ...answered, steps: steps.slice(0, -2) };
});

/** Collects what each panel says about the lesson's scripted commands. */
function textsIn(state: SceneState) {
  const perspective = (at: number) => perspectiveAt(state, at);
  const recording = played.lab.conductor.recording();
  return {
    activity: storyOf(played.lab.world, { perspectiveAt: perspective }).map(({ text }) => text),
    guide: [Object.values(narrate(justBroken, justBroken.at)).join(' ')],
    events: linesForScene(state, list.lines).map(lineText),
    why: recording.commands.map(({ at, command }) =>
      stepInPerspective(
        { sentence: '', act: { type: 'command', given: issuedAlone(command) } },
        perspective(at),
      ),
    ),
    whatIf: recording.commands.flatMap(({ at }, index) =>
      Object.values(changeWords(recording, { type: 'remove', index }, perspective(at))),
    ),
  };
}

/** Lists the panels that give away the rule, by naming it or describing the effect of breaking it. */
function panelsThatReveal(state: SceneState): string[] {
  const clues = [RULE, withoutPeriod(brokenWords(RULE))];
  return Object.entries(textsIn(state))
    .filter(([, texts]) => clues.some((clue) => texts.join(' ').includes(clue)))
    .map(([tool]) => tool);
}

test('every true story begins as an open case', () => {
  for (const story of STORIES)
    expect(isCaseOpen({ scene: sceneOf(story.scene), steps: [] }), story.scene.id).toBe(true);
});

test.each([caseLostWrite, caseWrongTotal])(
  '$id keeps its rule secret until the answer',
  async (source) => {
    const puzzle = sceneOf(source);
    const steps = (await playScene(puzzle)).steps.filter((step) => step.ok);
    expect(isCaseOpen({ scene: puzzle, steps: steps.slice(0, -1) })).toBe(true);
    expect(isCaseOpen({ scene: puzzle, steps })).toBe(false);
  },
);

test('the rule is named only after the answer, in any language', async () => {
  const check = () => {
    expect(panelsThatReveal(open)).toEqual([]);
    expect(panelsThatReveal({ ...open, touched: true, steps: [] })).toEqual([]);
    expect(panelsThatReveal(answered)).toEqual(['activity', 'events', 'why', 'whatIf']);
  };
  check();
  await inScrambled(check);
  expect(textsIn(open).activity).toContain(secretRuleWords());
});

test('restoring the rule does not name it either', () => {
  const command = { type: 'mutate', rule: RULE, on: false } as const;
  const recording = played.lab.conductor.recording();
  const restored = {
    ...recording,
    commands: recording.commands.map((timed) => ({ ...timed, command })),
  };
  const perspective = perspectiveOfRun({ ...open, touched: true });
  expect(changeWords(restored, { type: 'remove', index: 0 }, perspective).question).toBe(
    'What if you had not restored a rule?',
  );
  expect(commandLine(issuedAlone(command), perspective)?.parts[0]?.text).toBe(
    'You restored a rule',
  );
});

test('“you” is only the visitor', () => {
  const panelTexts = textsIn(open);
  expect(panelTexts.activity).toContain('The lesson killed S3.');
  expect(panelTexts.whatIf).toEqual(
    expect.arrayContaining([
      'What if the lesson had not killed S3?',
      'the lesson kills S3',
      'What if the lesson had not broken a rule?',
    ]),
  );
  expect(Object.values(panelTexts).flat().join(' ')).not.toMatch(/\bYou |(if|because) you /);
  expect(perspectiveOfRun(open).actor).toBe('lesson');
  const standing = { ...open, phase: 'standing', touched: true } as const;
  expect(perspectiveAt(standing, played.lab.world.at + 1).actor).toBe('you');
});

test('a command that the visitor gives during a step is attributed to them, and the rest to the lesson', () => {
  const steps = open.steps.slice(0, 1);
  const end = Math.round(steps[0]!.at * 1000);
  const acted = { ...open, steps, touched: true, userCommandTimes: [end + 5] };
  const actors = (state: SceneState) => [0, 5, 9].map((by) => perspectiveAt(state, end + by).actor);
  expect(actors({ ...acted, phase: 'coming', steps: [] })).toEqual(['lesson', 'you', 'lesson']);
  expect(actors({ ...acted, phase: 'running' })).toEqual(['lesson', 'you', 'lesson']);
  expect(actors({ ...acted, phase: 'standing', steps: answered.steps })).toEqual([
    'lesson',
    'you',
    'lesson',
  ]);
});

test('commands from a storm or the bank are not attributed to the visitor', () => {
  const given = played.lab.conductor.recording().commands.map(({ at }) => at);
  const instants = [justBroken.history.at(-1)!.at, ...given];
  const state = { ...NO_SCENE, staged: { actor: 'storm', at: instants } } as const;
  const panelTexts = textsIn(state);
  expect(panelTexts.activity).toContain('The storm killed S3.');
  expect(Object.values(panelTexts).flat().join(' ')).not.toMatch(/\bYou |(if|because) you /);
  expect(perspectiveAt(state, instants.at(-1)! + 1).actor).toBe('you');
});

test('an action that the student took is theirs, but setup commands at the same instant are the lesson’s', async () => {
  const hands = sceneOf({
    format: 'loom/1',
    id: 'hands',
    title: 'Hands',
    seed: 1,
    cluster: { stores: 3 },
    script: [
      { id: 'setup', do: ['kill s3'], say: 'One.' },
      { id: 'kill', action: { label: 'Kill S1' }, do: ['kill s1', 'link s1 s2 9ms'], say: 'Two.' },
    ],
  });
  const { lab, steps: all } = await playScene(hands);
  const steps = all.flatMap((step) => (step.ok ? [step] : []));
  const { commands } = lab.conductor.recording();
  const actors = (acted: string[]) =>
    commands.map(
      ({ at, command }) =>
        perspectiveAt({ ...NO_SCENE, scene: hands, steps, acted }, at, command).actor,
    );
  expect(actors(['kill'])).toEqual(['lesson', 'you', 'lesson']);
  expect(actors([])).toEqual(['lesson', 'lesson', 'lesson']);
});

test('in a counterexample, the faults are the referee’s and the written rule is the student’s', () => {
  const state = { ...NO_SCENE, staged: { actor: 'referee', at: 'all' } } as const;
  expect(perspectiveAt(state, 0, { type: 'kill', node: 's1' }).actor).toBe('referee');
  expect(perspectiveAt(state, 0, { type: 'write-rule', rule: 'vote', text: 'true' }).actor).toBe(
    'you',
  );
});
