// Two students and a teacher act in random orders in two tabs, which reload and hear late of each other's writes. A model
// that knows only what each person did and saw checks that nothing is lost, and that nothing changes its owner. For more
// cases, run `LOOM_STUDENTS=200 LOOM_SEED=7 npm run unit -- two-students`.

// @ci
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { below, newRng, type Rng } from '../base/rng.ts';
import { assignmentBody } from '../grading/assignment-link.ts';
import { keyOf, type ChallengeTask, type Task } from '../grading/assignment.ts';
import { unpackSheet } from '../grading/score-sheet.ts';
import type { RunWork } from '../grading/work.ts';
import { PUZZLES } from '../puzzles/built-in.ts';
import { NO_ANSWER, type PuzzleAnswer } from '../puzzles/puzzle.ts';
import { puzzleStorageName } from '../puzzles/stored-attempt.ts';
import { OUTAGE, QUIZ } from '../testing/dom/teacher-fixtures.ts';
import { assignmentWith } from '../testing/fixtures/class.ts';
import { CUSTOM_EXPERIMENT } from '../testing/fixtures/custom-experiment.ts';
import { LOCKING_FIX } from '../testing/fixtures/custom-puzzle.ts';
import { playedRun } from '../testing/fixtures/workshop-class.ts';
import { StaleBrowser, type StaleTab } from '../testing/harness/fakes/stale-tabs.ts';
import { sampled } from '../testing/harness/whole-matrix.ts';

// Nothing is played, because the test gives the answers itself.
vi.mock('./actions/lesson/scene-player.ts', () => ({ playScene: vi.fn() }));
// A reload does not reset a mock, so this loads these large, stateless modules only once.
vi.mock('../lessons/library.ts', (original) => original());
vi.mock('../lessons/catalogue.ts', (original) => original());

const CASES = Number(process.env['LOOM_STUDENTS'] ?? sampled(2, 20));
const SEED = Number(process.env['LOOM_SEED'] ?? 1);
const STEPS = 300;

const loadPage = async () => ({
  ...(await import('./navigation/navigate.ts')),
  ...(await import('./state/lesson/scene-store.ts')),
  ...(await import('./state/lesson/task-store.ts')),
  ...(await import('./state/library/custom-scenes.ts')),
  ...(await import('./state/library/editor-store.ts')),
  ...(await import('./state/library/progress.ts')),
  ...(await import('./state/library/puzzle-answers.ts')),
  ...(await import('./state/library/rule-work.ts')),
  ...(await import('./screens/gradebook/gradebook-store.ts')),
  ...(await import('./screens/gradebook/stored-class.ts')),
  ...(await import('./screens/homework/homework-store.ts')),
  ...(await import('./screens/homework/open-task.ts')),
  ...(await import('./screens/homework/puzzle-progress.ts')),
  ...(await import('./screens/schedule/own-schedules.ts')),
});
type Page = Awaited<ReturnType<typeof loadPage>>;
type Tab = StaleTab<Page>;

const PUZZLE = PUZZLES[0]!;
const TASKS = [
  { lesson: QUIZ },
  { rule: 'vote' },
  { puzzle: PUZZLE.id },
  { challenge: OUTAGE, seed: 'fixed' },
  { experiment: CUSTOM_EXPERIMENT },
];
const WEEKS = ['week-1', 'week-2'].map((id) => assignmentWith(TASKS, { id }));

/** A student in one assignment, or null for the course. */
type Person = { readonly body: string; readonly name: string } | null;

const STUDENTS: Person[] = WEEKS.map(assignmentBody).flatMap((body) =>
  ['Ann', 'Bo'].map((name) => ({ body, name })),
);
const PEOPLE = [...STUDENTS, null];

let run: RunWork;

beforeAll(async () => {
  run = await playedRun(WEEKS[0]!, WEEKS[0]!.tasks[3] as ChallengeTask, '', ['kill s1']);
  vi.stubGlobal('matchMedia', () => ({ matches: false }));
  vi.useFakeTimers({ toFake: ['Date'] });
});
afterAll(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

let visits = 0;

/** Leaves the current screen, and opens this person's task if they are a student. */
function openTask(page: Page, person: Person, kind: Task['kind']): Task | undefined {
  const visit = `visit ${visits++}`;
  page.useNavigation.setState({ visit });
  if (person === null) return undefined;
  const task = page.useHomework.getState().assignment!.tasks.find((each) => each.kind === kind)!;
  void page.followHomework({ screen: 'task', body: person.body, task: keyOf(task) }, visit);
  return task;
}

function signIn(page: Page, person: Person): void {
  page.useNavigation.setState({ visit: `visit ${visits++}` });
  if (person === null) return;
  page.loadHomework(person.body);
  page.signInAs('');
  page.signInAs(person.name);
}

function answerIn(page: Page, person: Person): PuzzleAnswer {
  if (person === null)
    return { ...NO_ANSWER, ...page.puzzleAnswers.get(puzzleStorageName(PUZZLE)) };
  const work = page.useHomework.getState().sheet!.work.tasks[`puzzle:${PUZZLE.id}`];
  return work?.kind === 'puzzle' ? work : NO_ANSWER;
}

/** Everything that this tab shows of a person's work. Each value is the number of the step that made it. */
function shownTo(page: Page, person: Person): Map<string, number> {
  openTask(page, person, 'rule');
  const { text, solved } = page.workOn(page.ownedNow('vote'));
  const { order, fix } = answerIn(page, person);
  const tasks = person === null ? {} : page.useHomework.getState().sheet!.work.tasks;
  const { 'lesson:quiz': lesson, 'rule:vote': rule } = tasks;
  const { 'challenge:outage': played, 'experiment:voters': experiment } = tasks;
  const shown = {
    draft: text || null,
    solved,
    order,
    fix: fix?.locked[0],
    hints: page.hintsOf(page.useProgress.getState(), page.ownedNow('outage')) || null,
    submitted: rule?.kind === 'rule' ? rule.text : null,
    run: played?.kind === 'challenge' ? played.moment.build : null,
    guess: experiment?.kind === 'experiment' ? experiment.guess[0] : null,
    ...(lesson?.kind === 'lesson' && lesson.answers),
  };
  return new Map(
    Object.entries(shown).flatMap(([what, step]) => (step ? [[what, Number(step)] as const] : [])),
  );
}

/** What the people did, kept without any of the page's code. */
class Model {
  /** For each person and piece of work, the steps whose result may be shown at the end. */
  readonly expected = new Map(PEOPLE.map((person) => [person, new Map<string, number[]>()]));
  readonly authors = new Map<number, Person>();
  readonly bestRuns = new Map<Person, number>();
  readonly schedules = new Set<string>();
  readonly lessons = new Set<string>();
  readonly answered = new Set<string>();
  readonly decisions = new Map<string, string>();
  roster: string | null = null;

  /** This step's work replaces all earlier work. */
  replace(person: Person, what: string, step: number): void {
    this.expected.get(person)!.set(what, [step]);
  }

  /** Either this step's work counts or an earlier one's, which the tab did not know about. */
  add(person: Person, what: string, step: number): void {
    const work = this.expected.get(person)!;
    work.set(what, [...(work.get(what) ?? []), step]);
  }
}

interface Turn {
  readonly page: Page;
  readonly person: Person;
  readonly shown: ReadonlyMap<string, number>;
  readonly step: number;
  readonly rng: Rng;
  readonly model: Model;
}

const pick = <T>(rng: Rng, items: readonly T[]): T => items[below(rng, items.length)]!;

const ACTIONS: Readonly<Record<string, (turn: Turn) => void>> = {
  typeRule({ page, person, step, model }) {
    openTask(page, person, 'rule');
    page.noteWork(page.ownedNow('vote'), { text: `${step}` });
    model.replace(person, 'draft', step);
  },
  testRule({ page, person, step, rng, model }) {
    openTask(page, person, 'rule');
    const name = page.ownedNow('vote');
    const text = `${step}`;
    const isRight = below(rng, 3) === 0;
    // Only the editor's text can be tested, so it is typed first.
    page.noteWork(name, { text });
    model.replace(person, 'draft', step);
    page.noteWork(name, { tries: page.workOn(name).tries + 1 });
    page.noteWork(name, { tested: { text, verdict: 'any' }, ...(isRight && { solved: text }) });
    if (isRight) model.replace(person, 'solved', step);
    if (person === null) return;
    // The last right rule is submitted, or else the last tested one.
    if (isRight || !model.expected.get(person)!.has('solved'))
      model.replace(person, 'submitted', step);
  },
  solveHalf({ page, person, step, rng, model }) {
    const task = openTask(page, person, 'puzzle');
    const what = pick(rng, ['order', 'fix']);
    const fix = { ...LOCKING_FIX, locked: [`${step}`] };
    const half = what === 'order' ? { order: `${step}` } : { fix };
    if (task?.kind === 'puzzle')
      page.savePuzzleAnswer(task, { ...answerIn(page, person), ...half });
    else page.savePuzzleHalf(PUZZLE, half);
    // A worksheet holds both halves together, and every solution of a half earns the same.
    if (person === null) model.replace(person, what, step);
    else model.add(person, what, step);
  },
  answerQuestion({ page, person, shown, step, rng, model }) {
    const task = openTask(page, person, 'lesson');
    const question = pick(rng, ['kill', 'restart']);
    if (task?.kind === 'lesson') {
      page.useScene.setState({ scene: task.scene, answers: { [question]: `${step}` } });
      page.useScene.setState(page.NO_SCENE);
      if (!shown.has(question)) model.add(person, question, step);
    }
    page.noteAnswer('quiz', `q${step}`);
    model.answered.add(`q${step}`);
  },
  openHint({ page, person, step, model }) {
    openTask(page, person, 'challenge');
    page.noteHints(page.ownedNow('outage'), step);
    model.replace(person, 'hints', step);
  },
  playChallenge({ page, person, step, rng, model }) {
    const task = openTask(page, person, 'challenge');
    if (task === undefined) return;
    const reached = below(rng, 4);
    page.saveWork(task, { ...run, moment: { ...run.moment, build: `${step}` } }, [reached, 3]);
    if (reached < (model.bestRuns.get(person) ?? 0)) return;
    model.bestRuns.set(person, reached);
    model.replace(person, 'run', step);
  },
  guess({ page, person, shown, step, model }) {
    const task = openTask(page, person, 'experiment');
    if (task === undefined || shown.has('guess')) return;
    page.saveWork(task, { kind: 'experiment', guess: [step, step], answer: null }, [0, 1]);
    if (!model.expected.get(person)!.has('guess')) model.replace(person, 'guess', step);
  },
  writeSchedule({ page, step, rng, model }) {
    const listed = page.ownSchedules.use.getState().entries.map(({ value }) => value.text);
    const edited = pick(rng, [null, ...listed]);
    const text = `r1(k${step}) w2(x)`;
    page.keepSchedule({ text, mode: 'optimistic', edition: 6 }, edited);
    model.schedules.delete(edited ?? '');
    model.schedules.add(text);
  },
  writeLesson({ page, step, rng, model }) {
    const edited = pick(rng, [null, ...page.useCustomScenes.getState().lessons]);
    const text = `${edited?.text ?? `id: lesson-${step}`}\n# ${step}`;
    page.chooseLesson(edited ?? text);
    page.writeLesson(text);
    model.lessons.delete(edited?.text ?? '');
    model.lessons.add(text);
  },
  grade({ page, step, rng, model }) {
    const file = pick(rng, [null, 'a.json', 'b.json']);
    if (file === null) {
      model.roster = `Class ${step}`;
      return page.setRoster(model.roster, {});
    }
    model.decisions.set(file, `Student ${step}`);
    return page.decide(file, `Student ${step}`);
  },
};

function checkEnd(tab: Tab, model: Model): void {
  tab.act((page) => {
    for (const [person, expected] of model.expected) {
      signIn(page, person);
      const shown = shownTo(page, person);
      expect([...shown.keys()].toSorted()).toEqual([...expected.keys()].toSorted());
      for (const [what, steps] of expected) expect(steps, what).toContain(shown.get(what));
    }
    const schedules = page.ownSchedules.use.getState().entries.map(({ value }) => value.text);
    expect(new Set(schedules)).toEqual(model.schedules);
    const lessons = page.useCustomScenes.getState().lessons.map(({ text }) => text);
    expect(new Set(lessons)).toEqual(model.lessons);
    expect(new Set(page.useProgress.getState().lessons['quiz']?.answered)).toEqual(model.answered);
    const { roster, decisions } = page.useGradebook.getState();
    expect([roster, decisions]).toEqual([model.roster, model.decisions]);
  });
}

test.each(Array.from({ length: CASES }, (_, i) => i))(
  `nothing is lost and nothing changes its owner (seed ${SEED}, case %i)`,
  async (index) => {
    const rng = newRng(SEED, `two students ${index}`);
    const browser = new StaleBrowser(loadPage);
    const model = new Model();
    const seats = new Map<Tab, Person>();
    for (const person of STUDENTS.slice(0, 2)) {
      const tab = await browser.newTab().load();
      tab.act((page) => signIn(page, person));
      seats.set(tab, person);
    }
    // Two tabs collide most often on few people's work, so each case picks its own cast.
    const cast = [pick(rng, PEOPLE), pick(rng, PEOPLE), pick(rng, PEOPLE)];
    for (let step = 1; step <= STEPS; step++) {
      vi.setSystemTime(Date.now() + 1000);
      const tab = pick(rng, browser.tabs);
      const chance = below(rng, 100);
      if (chance < 1) {
        await tab.load();
        const person = seats.get(tab);
        if (person) tab.act((page) => page.loadHomework(person.body));
      } else if (chance < 10) {
        const person = pick(rng, cast);
        tab.act((page) => signIn(page, person));
        seats.set(tab, person);
      } else if (chance < 40) {
        const deliver = pick(rng, ['send', 'receive', 'receiveSilently'] as const);
        for (let count = below(rng, 30); count > 0; count--) tab[deliver]();
      }
      const person = seats.get(tab) ?? null;
      tab.act((page) => {
        const shown = shownTo(page, person);
        for (const [what, madeIn] of shown)
          expect(model.authors.get(madeIn), `${what} at step ${step}`).toBe(person);
        model.authors.set(step, person);
        if (chance >= 40)
          pick(rng, Object.values(ACTIONS))({ page, person, shown, step, rng, model });
      });
    }
    browser.settle();
    for (const tab of browser.tabs) checkEnd(tab, model);
    checkEnd(await browser.tabs[0]!.load(), model);
  },
  120_000,
);

async function twoTabs(globals: object = {}): Promise<StaleBrowser<Page>> {
  const browser = new StaleBrowser(loadPage);
  for (const tab of [browser.newTab(), browser.newTab()]) {
    Object.assign(tab.globals, globals);
    await tab.load();
  }
  return browser;
}

test('choosing an assignment in one tab keeps the roster from another, and that tab’s assignment', async () => {
  const browser = await twoTabs();
  const [a, b] = browser.tabs as [Tab, Tab];
  a.act((page) => page.adoptAssignment(WEEKS[0]!));
  a.act((page) => page.setRoster('Ann\nBo', {}));
  browser.settle();
  b.act((page) => page.adoptAssignment(WEEKS[1]!));
  browser.settle();
  expect(a.page.useGradebook.getState().assignment?.id).toBe('week-1');
  expect((await a.load()).page.useGradebook.getState().roster).toBe('Ann\nBo');
}, 60_000);

test('a package in two tabs reports the work of both', async () => {
  const values = new Map([['cmi.core.student_id', '7']]);
  const API = {
    LMSInitialize: () => 'true',
    LMSCommit: () => 'true',
    LMSGetValue: (name: string) => values.get(name) ?? '',
    LMSSetValue: (name: string, value: string) => String(values.set(name, value).has(name)),
  };
  const browser = await twoTabs({ window: { API } });
  const body = assignmentBody(WEEKS[0]!);
  for (const tab of browser.tabs)
    tab.act((page) => {
      page.startNavigation(body);
      page.loadHomework(body);
    });
  const [a, b] = browser.tabs as [Tab, Tab];
  const [lesson, rule] = WEEKS[0]!.tasks as [Task, Task];
  a.act((page) => page.saveWork(lesson, { kind: 'lesson', answers: { kill: 'no' } }, [1, 2]));
  b.act((page) => page.saveWork(rule, { kind: 'rule', text: 'true', tries: 1 }, [0, 1]));
  browser.settle();
  const { standings } = unpackSheet(values.get('cmi.suspend_data') ?? '', null)!;
  expect(standings).toEqual({ 'lesson:quiz': [1, 2], 'rule:vote': [0, 1] });
}, 60_000);
