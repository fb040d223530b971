// Tests multilingual lessons: an author's texts keep all their languages, one is picked only for display, and no stored
// data depends on that choice.

import { describe, expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import { exerciseIn } from '../exercises/exercise-file.ts';
import { checkExperiment } from '../experiments/check-experiment.ts';
import { experimentSvg } from '../experiments/chart/experiment-svg.ts';
import { experimentCsv } from '../experiments/csv.ts';
import { readText } from '../scenes/format-text.ts';
import { readData } from '../scenes/file-format.ts';
import { EXPERIMENT_FILE, reworded } from '../experiments/experiment-file.ts';
import type { Experiment } from '../experiments/experiment.ts';
import { THIS_THREAD } from '../experiments/jobs.ts';
import { runExperiment } from '../experiments/run-experiment.ts';
import { applySetup } from '../experiments/setup/apply-setup.ts';
import { setupOf } from '../experiments/setup/setup.ts';
import { assignmentBody, readAssignmentBody } from '../grading/assignment-link.ts';
import { writeAssignmentText } from '../grading/assignment-text.ts';
import { assignmentFormat, fileNameOf, studentsCopy } from '../grading/assignment.ts';
import { lessonRevisionOf } from '../grading/lesson-revision.ts';
import { exerciseOfTask, exerciseFileOf, ruleTask, taskTitle } from '../grading/custom-rule.ts';
import { gradebookCsv, resultsCsv } from '../grading/tables.ts';
import { writeWork } from '../grading/work.ts';
import { noteWords } from '../grading/diagnosis-words.ts';
import { inLanguage, retyped, trimmed } from '../language/authored.ts';
import { ENGLISH, setLanguage, type Language } from '../language/translate.ts';
import { forStudents } from '../scenes/for-students.ts';
import { playScene } from '../scenes/play-scene.ts';
import { readSceneLink, sceneFragment } from '../scenes/scene-link.ts';
import { SCENE_FILE, writeScene } from '../scenes/scene-reader.ts';
import { readSceneText, writeSceneText } from '../scenes/scene-yaml.ts';
import { translationProblems } from '../scenes/scene-translations.ts';
import { sceneText, sceneTitle, stepWords } from '../scenes/scene-words.ts';
import { assignmentWith } from '../testing/fixtures/class.ts';
import { experimentWith, SMALL_EXPERIMENT } from '../testing/fixtures/experiment-fields.ts';
import { graded, markerOf } from '../testing/fixtures/graded.ts';
import { inScrambled } from '../testing/scrambled-language.ts';
import { builtInExperiment } from './experiments/all.ts';
import { EXPERIMENT_SOURCES } from './experiments/sources.ts';
import { LIBRARY } from './library.ts';
import { sceneOf } from '../testing/harness/drivers/figure-runs.ts';

/** A language that translates only two messages and the texts of two built-in items. */
const CHINESE: Language = {
  locale: 'zh-Hans',
  translate: (message) => ({ yes: '是', 'No leader for {seconds} s': '没有 Leader' })[message],
  translateText: (owner, english) =>
    ['scene:elect', 'experiment:distance'].includes(owner) ? `译 ${english}` : undefined,
};

async function inChinese<Result>(run: () => Result | Promise<Result>): Promise<Result> {
  setLanguage(CHINESE);
  try {
    return await run();
  } finally {
    setLanguage(ENGLISH);
  }
}

const lessonWith = (say: object) => ({
  format: 'loom/1',
  id: 'mine',
  title: { zh: '谁当选？' },
  seed: 1,
  cluster: { stores: 3 },
  script: [
    { id: 'leads', until: "leader('r1') != null", bind: { $led: 'true' }, say },
    {
      id: 'asks',
      ask: {
        question: { en: 'Can it write?', zh: '它能写入吗？' },
        options: [
          { id: 'yes', text: { en: 'Yes', zh: '能' }, note: { en: 'Yes', zh: '是的' } },
          { id: 'no', text: 'No', why: { en: 'Secret', zh: '秘密' } },
        ],
        answer: "'yes'",
        rule: { zh: '秘密' },
      },
      title: { en: 'Secret', zh: '秘密' },
      say: { en: 'Secret', zh: '秘密' },
    },
  ],
});
const LESSON = lessonWith({ en: 'A leader: {{$led}}.', zh: '有 Leader：{{$led}}。' });

const EXPERIMENT = {
  ...SMALL_EXPERIMENT,
  title: { en: 'Time', zh: '时间' },
  same: [{ label: { en: 'Stores', zh: 'Store 数' }, value: 1 }],
  measure: { time: { value: 'now', label: { en: 'Clock', zh: '时钟' } } },
  conclusion: { title: { en: 'Secret', zh: '秘密' }, say: { en: '{{time(1)}}', zh: '{{tim(1)}}' } },
  ask: {
    question: { en: 'Later?', zh: '更晚吗？' },
    options: [
      { id: 'a', text: { en: 'Yes', zh: '更晚' } },
      { id: 'b', text: { zh: '不会' } },
    ],
    answer: 'a',
  },
};

const EXERCISE = {
  format: 'loom-rule/1',
  name: 'mine',
  title: { en: 'Follow', zh: '跟随' },
  rule: 'accept',
  answer: 'myTerm <= senderTerm',
  facts: {
    myTerm: { en: 'mine', zh: '我的任期' },
    senderTerm: { about: { zh: '对方的任期' }, values: [1, 2] },
  },
  table: { rows: [{ label: { en: 'All', zh: '全部' }, when: true }], columns: { any: true } },
  scenes: [
    { title: 'Idle', script: [{ caption: { en: 'Wait', zh: '等待\nkill s1' } }, 'wait 1s'] },
  ],
};

const weekOf = () =>
  assignmentWith(
    [
      { lesson: LESSON },
      { experiment: EXPERIMENT },
      { rule: EXERCISE },
      { lesson: 'elect' },
      { experiment: 'distance' },
    ],
    { title: { en: 'Week 1', zh: '第一周' }, about: { zh: '周五交。' } },
  );

const runsOf = (experiment: Experiment) => runExperiment(experiment, { threads: THIS_THREAD });

describe('a localized text', () => {
  test.each([
    [{ en: 'a', zh: 'b' }, 'zh-Hans', 'b'],
    [{ en: 'a', 'zh-CN': 'b' }, 'zh-Hans', 'b'],
    [{ zh: 'a', 'zh-Hans': 'b' }, 'zh-Hans', 'b'],
    [{ de: 'a', en: 'b' }, 'zh-Hans', 'b'],
    [{ zh: 'a', de: 'b' }, 'en-US', 'b'],
  ])('%j is shown in %s as %s', (text, locale, shown) => {
    expect(inLanguage(text, locale)).toBe(shown);
  });

  test('keeps its other languages when one is edited or cleared', async () => {
    const text = { en: 'a', zh: 'b' };
    expect(await inChinese(() => retyped(text, 'c'))).toEqual({ en: 'a', zh: 'c' });
    expect(trimmed(retyped(text, ' '))).toEqual({ zh: 'b' });
  });

  test.each([{}, { english: 'a' }, { en: 'a', english: 'b' }, { en: 'a', zh: '' }, { zh: 1 }])(
    'cannot be %j',
    (say) => {
      expect(readData(SCENE_FILE, lessonWith(say)).ok).toBe(false);
    },
  );
});

describe('a scene', () => {
  const scene = sceneOf(LESSON);

  test('keeps every language in its file, its JSON and its link', () => {
    expect(scene.script[1]?.ask?.options[0]).toMatchObject(LESSON.script[1]?.ask?.options[0] ?? {});
    expect(readSceneText(writeSceneText(scene))).toMatchObject({ scene });
    expect(readSceneText(writeScene(scene))).toMatchObject({ scene });
    expect(readSceneLink(sceneFragment(scene))).toEqual({ ok: true, scene });
  });

  test('retranslates an already played step and keeps its values', async () => {
    const [step] = (await playScene(scene, { steps: 1 })).steps;
    const said = () => step?.ok && stepWords(scene, step).say;
    expect([said(), await inChinese(said)]).toEqual(['A leader: yes.', '有 Leader：是。']);
  });

  test('stores the placeholder for a withheld answer in English, and shows it translated', async () => {
    const hidden = await inScrambled(() => forStudents(scene, 'hidden'));
    const say = must(hidden.script[1], 'a step').say;
    expect(sceneText(hidden, say!)).toBe(say);
    expect(await inScrambled(() => sceneText(hidden, say!))).not.toMatch(/[a-z]/);
  });

  test.each([
    ['{{$lead}}', '$lead has no value yet'],
    ['[S9](store:s9)', 'There is no node s9'],
    ['[它](mark:none)', 'This picture has no mark'],
  ])('still opens with %s in a translation, and the check reports it', (zh, problem) => {
    expect(translationProblems(scene)).toEqual([]);
    expect(translationProblems(sceneOf(lessonWith({ en: 'Fine.', zh })))).toEqual([
      { path: ['script', 0, 'say'], message: expect.stringContaining(`zh: ${problem}`) },
    ]);
  });

  test('uses Loom’s translation if it is built in or a copy, unless it has its own', async () => {
    const titles = await inChinese(() => [
      ...['elect', 'my-elect', 'my-elect-older-1', 'other'].map((id) =>
        sceneTitle({ id, title: 'A' }),
      ),
      sceneTitle({ id: 'my-elect', title: { en: 'A', zh: '甲' } }),
    ]);
    expect(titles).toEqual(['译 A', '译 A', '译 A', 'A', '甲']);
  });
});

describe('an experiment', () => {
  test('is charted in the reader’s language and checked in every language', async () => {
    const experiment = experimentWith(EXPERIMENT);
    const runs = await runsOf(experiment);
    expect(await inChinese(() => reworded(experiment).same)).toEqual([['Store 数', '1']]);
    expect(await inChinese(() => experimentSvg(reworded(experiment), runs))).toContain('时钟');
    expect(checkExperiment(experiment, runs).filter(({ ok }) => !ok)).toEqual([
      { ok: false, says: expect.stringMatching(/^In the language zh: .*tim/) },
    ]);
  });

  test.each(EXPERIMENT_SOURCES)('$id passes the same checks as a teacher’s file', (source) => {
    expect(readData(EXPERIMENT_FILE, source)).toEqual({
      ok: true,
      experiment: builtInExperiment(source.id),
    });
  });

  test('keeps the translations of fields that “Change the setup” left alone', async () => {
    const labelsOf = ({ x, measures }: Experiment) => [x.label, measures[0].label];
    const original = () => must(builtInExperiment('distance'), 'an experiment');
    const changed = await inChinese(() => {
      const setup = setupOf(original());
      const varied = setup.varied.with(0, { knob: original().x.name, values: '1, 2' });
      const applied = applySetup(original(), { ...setup, varied });
      if (!applied.ok) throw new Error(applied.reason);
      return applied.experiment;
    });
    const english = labelsOf(original());
    expect(labelsOf(changed)).toEqual(english.map((label) => `译 ${label}`));
    expect(labelsOf(reworded(changed))).toEqual(english);
  });
});

test('an exercise is shown in the reader’s language, including in the students’ copy', async () => {
  const own = exerciseFileOf(EXERCISE);
  const shown = await inChinese(() => [exerciseIn(own.file), exerciseOfTask(ruleTask(own))]);
  for (const exercise of shown)
    expect(exercise).toMatchObject({
      title: '跟随',
      facts: [{ about: '我的任期' }, { about: '对方的任期' }],
      table: { rows: [{ label: '全部' }] },
      scenes: [{ script: '# 等待 kill s1\nwait 1s' }],
    });
});

describe('an assignment', () => {
  const week = weekOf();

  test('keeps every language in its file and its link', () => {
    const read = { ok: true, assignment: week };
    expect(readText(assignmentFormat(LIBRARY), writeAssignmentText(week))).toEqual({
      ...read,
      cuts: [],
    });
    expect(readAssignmentBody(assignmentBody(week), LIBRARY)).toEqual(read);
  });

  test('withholds the answers and keeps the questions in every language', () => {
    const text = writeAssignmentText(studentsCopy(week));
    expect(text).not.toMatch(/Secret|秘密/);
    for (const kept of ['第一周', '它能写入吗？', '更晚吗？', '我的任期'])
      expect(text).toContain(kept);
  });

  test('names its tasks in the reader’s language', async () => {
    const titles = await inChinese(() => week.tasks.map(taskTitle));
    expect(titles.map((title) => title.split(' ')[0])).toEqual([
      '谁当选？',
      '时间',
      '跟随',
      '译',
      '译',
    ]);
  });
});

/** Returns everything that is stored or shared when a class does the assignment. */
async function storedData() {
  const week = weekOf();
  const scene = sceneOf(LESSON);
  const { lab, hash } = await playScene(scene);
  const experiment = experimentWith(EXPERIMENT);
  const handIn = writeWork({
    assignment: week.id,
    by: 'Ann Lee',
    tasks: {
      'lesson:mine': {
        kind: 'lesson',
        revision: lessonRevisionOf(scene),
        answers: { asks: 'yes' },
      },
      'experiment:small': { kind: 'experiment', guess: [1, 2], answer: 'a' },
      'experiment:distance': { kind: 'experiment', guess: [1, 2, 3, 4, 5, 6, 7], answer: 'same' },
    },
  });
  const book = await graded(markerOf(week), { 'ann.json': handIn });
  return {
    recording: [lab.export(), hash],
    assignment: [fileNameOf(week), writeAssignmentText(week), assignmentBody(studentsCopy(week))],
    handIn,
    grades: [gradebookCsv(book), resultsCsv(book)],
    results: experimentCsv(experiment, await runsOf(experiment)),
  };
}

test('a recording, a submission, its grades and an experiment’s CSV are the same in every language', async () => {
  const english = await storedData();
  expect(english.grades[1]).toMatch(/Solved,1 of 1.*lesson:mine/);
  expect(await inChinese(storedData)).toEqual(english);
  expect(await inScrambled(storedData)).toEqual(english);
});

test('a wrong rule is explained in the reader’s language, and in English in a saved table', async () => {
  const week = assignmentWith([{ rule: 'vote' }]);
  const tasks = { 'rule:vote': { kind: 'rule', text: 'false', tries: 1 } } as const;
  const files = { 'ann.json': writeWork({ assignment: week.id, by: 'Ann Lee', tasks }) };
  const [shown, saved] = await inChinese(async () => {
    const book = await graded(markerOf(week), files);
    return [noteWords(must(book.outcomes[0], 'an outcome').diagnosis), resultsCsv(book)];
  });
  expect(shown).toContain('没有 Leader');
  expect(saved).toContain('No leader for');
  expect(saved).not.toContain('没有');
});
