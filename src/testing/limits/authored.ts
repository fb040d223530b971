// Tests the limits on experiments, schedules, lessons and assignments, using the text that an author would write.

import { onTestFinished, vi } from 'vitest';
import { must } from '../../base/assert.ts';
import { assignmentFormat } from '../../grading/assignment.ts';
import { EXPERIMENT_FILE } from '../../experiments/experiment-file.ts';
import { readText } from '../../scenes/format-text.ts';
import { listCsv } from '../../grading/hand-in-list.ts';
import { readHandIn, writeHandIn } from '../../grading/hand-in.ts';
import { LIBRARY } from '../../lessons/library.ts';
import { runExperiment } from '../../package/library.ts';
import { playScene } from '../../scenes/play-scene.ts';
import { runTrial } from '../../scenes/range-or-hash.ts';
import type { Scene } from '../../scenes/scene-format.ts';
import { readSceneText } from '../../scenes/scene-yaml.ts';
import { readAnySchedule, readSchedule } from '../../schedules/notation/read-schedule.ts';
import { SMALL_EXPERIMENT } from '../fixtures/experiment-fields.ts';
import { challengesNamed, graded, markerOf } from '../fixtures/graded.ts';
import { runAll } from '../harness/drivers/lab-of.ts';
import { pageGlobals } from '../harness/fakes/page-globals.ts';
import { cutTo, keys, refusalOf, times, type Trial, type Trials } from './trial.ts';

const ONE_RUN = { ...SMALL_EXPERIMENT, vary: { $n: [1] }, seeds: 1 };

/** Creates a trial that only parses the experiment, because the parser enforces the limits. */
const parseTrial =
  (fields: (size: number) => object): Trial =>
  (size) =>
    refusalOf(readText(EXPERIMENT_FILE, JSON.stringify({ ...ONE_RUN, ...fields(size) })));

const runningTrial =
  (fields: (size: number) => object): Trial =>
  (size) =>
    runExperiment({ ...ONE_RUN, ...fields(size) }).then(
      ({ failures }) => failures[0]?.reason ?? null,
      (error: Error) => error.message,
    );

const scheduleTrial =
  (text: (size: number) => string, read = readSchedule): Trial =>
  (size) =>
    refusalOf(read(text(size)));

const STEP = { id: 'a', until: '1ms', say: 'Look.' };
const SCENE = {
  format: 'loom/1',
  id: 'own',
  title: 'Own',
  seed: 1,
  cluster: { stores: 1 },
  script: [STEP],
};

export function sceneWith(fields: object): Scene {
  const found = readSceneText(JSON.stringify({ ...SCENE, ...fields }));
  if (!found.ok) throw new Error(found.reason);
  return found.scene;
}

const stepsTrial =
  (script: (size: number) => object[]): Trial =>
  (size) =>
    refusalOf(
      readSceneText(
        JSON.stringify({ ...SCENE, script: script(size).map((step) => ({ ...STEP, ...step })) }),
      ),
    );

export const assignmentText = (tasks: number): string =>
  JSON.stringify({
    format: 'loom-assignment/1',
    id: 'week',
    title: 'Week',
    tasks: keys(tasks).map((id) => ({
      experiment: {
        ...ONE_RUN,
        id,
        ask: {
          question: 'So?',
          answer: 'k0',
          options: keys(2).map((text) => ({ id: text, text })),
        },
      },
    })),
  });

const tryRangeOrHash = async (regions: number, count: number): Promise<string | null> =>
  refusalOf(
    await runTrial({
      by: 'hash',
      borders: keys(regions - 1),
      keys: keys(count),
      scan: null,
      written: [],
    }),
  );

const CHALLENGE = 'stop-writes';

async function handIn(by: string, ms: number): Promise<string> {
  const { lab } = await playScene(must(LIBRARY.revisions(CHALLENGE).at(-1), CHALLENGE));
  // The limit is on time alone, and half an hour of five stores' heartbeats is slow to simulate. The challenge allows four kills.
  await runAll(lab, [...times(4, (i) => `kill s${i + 1}`), `wait ${ms}ms`]);
  const moment = { recording: lab.conductor.recording(), hash: lab.hash(), build: __BUILD_ID__ };
  return writeHandIn({ challenge: CHALLENGE, by, hints: 0, moment });
}

export const AUTHORED: Trials = {
  Runs: { file: parseTrial((seeds) => ({ seeds })) },
  'Values on the x axis': { run: runningTrial((n) => ({ vary: { $n: times(n, Number) } })) },
  Series: { run: runningTrial((n) => ({ vary: { $n: [1], $s: times(n, Number) } })) },
  Measures: {
    run: runningTrial((n) => ({
      measure: Object.fromEntries(keys(n).map((name) => [name, 'now'])),
    })),
  },
  'Virtual seconds of one run': {
    'fixed wait': runningTrial((n) => ({ script: [{ until: `${n}s` }] })),
    'computed wait': runningTrial((n) => ({ script: [{ until: `{{now + ${n}}}s` }] })),
    within: runningTrial((n) => ({ script: [{ until: 'true', within: `${n}s` }] })),
  },
  'Virtual seconds of the fixed waits in all runs': {
    file: parseTrial((n) => ({ seeds: 10_000, script: [{ until: `${n / 10}ms` }] })),
  },
  'Records of one run': 'The engine has to produce every one of them.',
  'Transactions in a schedule that runs': {
    text: scheduleTrial((n) => times(n, (i) => `r${i}(x)`).join(' ')),
  },
  'Keys in a schedule that runs': {
    text: scheduleTrial((n) => times(n, (i) => `r1(k${i})`).join(' ')),
  },
  'Transactions in a schedule that is only answered on paper': {
    text: scheduleTrial((n) => times(n, (i) => `r${i}(x)`).join(' '), readAnySchedule),
  },
  'Steps in such a schedule, without commits': {
    text: scheduleTrial((n) => 'r1(x)'.repeat(n), readAnySchedule),
  },
  'Steps in a schedule that runs, without commits': {
    text: scheduleTrial((n) => 'r1(x)'.repeat(n)),
  },
  'A key, a value or an expression in a schedule': {
    key: scheduleTrial((n) => `r1(${'k'.repeat(n)})`),
    value: scheduleTrial((n) => `x=${'v'.repeat(n)} r1(x)`),
    expression: scheduleTrial((n) => `w1(x=${'1+1'.padEnd(n, '0')})`),
  },
  'A schedule’s text': { text: scheduleTrial((n) => 'r1(x)'.padEnd(n)) },
  'Orders of a puzzle':
    'No schedule has exactly this many. `read-puzzle.test.ts` tries a larger one.',
  'Combinations of a puzzle’s allowed changes':
    'No puzzle has one more than this. `read-puzzle.test.ts` tries larger ones.',
  'Lines that the lists in one line give': {
    run: runningTrial((n) => {
      const rows = must(
        [20, 13].find((each) => n % each === 0),
        'a divisor',
      );
      return {
        script: [
          {
            do: `put {{[${times(rows, Number).join()}]}} {{[${times(n / rows, () => 1).join()}]}}`,
          },
        ],
      };
    }),
  },
  'The YAML text of a scene': {
    file: (n) => refusalOf(readSceneText(`${JSON.stringify(SCENE)}\n`.padEnd(n, '#'))),
  },
  'Steps in a scene': { file: stepsTrial((n) => keys(n).map((id) => ({ id }))) },
  'The text of a step': { file: stepsTrial((n) => [{ say: 'a'.repeat(n) }]) },
  'Regions in the picture `range-or-hash`': { picture: (n) => tryRangeOrHash(n, 1) },
  'Keys in the picture `range-or-hash`': { picture: (n) => tryRangeOrHash(2, n) },
  'One wait in a scene': {
    until: stepsTrial((ms) => [{ until: `${ms}ms` }]),
    within: stepsTrial((ms) => [{ until: 'true', within: `${ms}ms` }]),
  },
  'Virtual time of a graded attempt': {
    async grade(ms) {
      const book = await graded(markerOf(challengesNamed(CHALLENGE)), {
        'ann.json': await handIn('Ann', ms),
      });
      const table = listCsv(book);
      return /solved/i.test(table.split('\n')[1] ?? '') ? null : table;
    },
  },
  'A name in a hand-in. Longer ones are cut': {
    async file(n) {
      const found = readHandIn(await handIn('n'.repeat(n), 1));
      return cutTo(found.ok ? found.handIn.by.length : 0, n);
    },
  },
  'Tasks in an assignment': {
    file: (n) => refusalOf(readText(assignmentFormat(LIBRARY), assignmentText(n))),
  },
  'Your own lessons in one browser': {
    async library(n) {
      for (const [name, value] of Object.entries(pageGlobals())) vi.stubGlobal(name, value);
      onTestFinished(() => void vi.unstubAllGlobals());
      vi.resetModules();
      const { storeScene } = await import('../../ui/state/library/custom-scenes.ts');
      const { noticesNow } = await import('../../ui/platform/notices.ts');
      for (const id of keys(n)) storeScene(sceneWith({ id }));
      return noticesNow()[0]?.text ?? null;
    },
  },
};
