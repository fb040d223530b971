// Tests two tabs that share localStorage as in a multi-process browser: each reads its own copy, and writes propagate
// with a delay.

// @ci
import * as fc from 'fast-check';
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import type { Scene } from '../scenes/scene-format.ts';
import { mainText } from '../language/authored.ts';
import type { CourseProgress } from './state/library/progress.ts';
import { sceneOf } from '../testing/harness/drivers/figure-runs.ts';
import { StaleBrowser, StaleTab } from '../testing/harness/fakes/stale-tabs.ts';
import { sampled } from '../testing/harness/whole-matrix.ts';

const loadPage = async () => ({
  ...(await import('./state/library/custom-scenes.ts')),
  ...(await import('./state/library/stored-scenes.ts')),
  ...(await import('./state/library/custom-exercises.ts')),
  ...(await import('./state/library/rule-work.ts')),
  ...(await import('./state/library/progress.ts')),
  ...(await import('./state/library/editor-store.ts')),
  ...(await import('./actions/line-history.ts')),
  ...(await import('./platform/web-storage.ts')),
  ...(await import('./platform/notices.ts')),
  ...(await import('./state/selection/viewer-store.ts')),
});
type Page = Awaited<ReturnType<typeof loadPage>>;

type Tab = StaleTab<Page>;

const browser = new StaleBrowser(loadPage);
const { disk, tabs } = browser;
const settle = (): void => browser.settle();
const persist = vi.fn(async () => true);

/** Replaces all stored data, as if both tabs had just been opened with it. */
function reset(stored: Record<string, string> = {}): void {
  browser.quota = Infinity;
  disk.clear();
  for (const [key, text] of Object.entries(stored)) disk.set(key, text);
  for (const tab of tabs) {
    tab.act(({ storedScenes }) => storedScenes.remove(storedScenes.use.getState().entries));
    for (const key of Object.keys(tab.copy))
      tab.act(({ removeLocal }) => removeLocal(key.replace('loom.', '')));
    Object.assign(tab.copy, stored);
    for (const queue of [tab.outgoing, tab.unconfirmed, tab.incoming]) queue.length = 0;
    tab.page.useNotices.setState({ notices: [] });
    tab.fireStorageEvent(null);
  }
}

function lesson(id: string, title = id): Scene {
  const script = [{ id: 'one', say: 'Hello.' }];
  return sceneOf({ format: 'loom/1', id, title, seed: 1, cluster: { stores: 3 }, script });
}

const titles = ({ page }: Tab) =>
  page.useCustomScenes.getState().scenes.map(({ title }) => mainText(title));
const notes = ({ page }: Tab) => page.useNotices.getState().notices;
const a = browser.newTab();
const b = browser.newTab();

beforeAll(async () => {
  vi.stubGlobal('matchMedia', () => ({ matches: false }));
  vi.stubGlobal('navigator', { storage: { persist } });
  for (const tab of tabs) await tab.load();
});
beforeEach(() => reset());
afterAll(() => vi.unstubAllGlobals());

test('persistence is requested once, and only when there is something to lose', () => {
  expect(persist).not.toHaveBeenCalled();
  a.act((page) => page.noteAnswer('elect', 'one'));
  a.act((page) => page.storeScene(lesson('mine')));
  expect(persist).toHaveBeenCalledTimes(1);
});

const OLD_PROGRESS = { lessons: { old: { answered: ['q'], done: true } }, challenges: { old: 2 } };

const step = fc.record({
  tab: fc.constantFrom(0, 1),
  action: fc.constantFrom(
    ...'keep keep remove undo answer finish solve miss send receive'.split(' '),
  ),
  id: fc.constantFrom('old', 'x', 'y', 'constructor'),
  count: fc.integer({ min: 1, max: 6 }),
});

test('200 interleavings of two tabs with stale reads lose no lesson and no progress', async () => {
  const property = fc.property(fc.array(step, { minLength: 10, maxLength: 40 }), (steps) => {
    reset({
      'loom.scenes': JSON.stringify({ scenes: [lesson('old'), lesson('x')] }),
      'loom.progress': JSON.stringify({ ...OLD_PROGRESS, last: 'old' }),
    });
    // A lesson may disappear only when a user who sees it removes it.
    const wanted = new Set(['old', 'x']);
    const facts = new Set(['old answered q', 'old done']);
    const best = new Map([['old', 2]]);
    const fewest = new Map<string, number>();
    const undos = new Map<Tab, { title: string; undo: () => void }>();
    steps.forEach(({ tab: index, action, id, count }, turn) => {
      const tab = index === 0 ? a : b;
      tab.act((page) => {
        const seen = page.useCustomScenes.getState().scenes.find((scene) => scene.id === id);
        if (seen !== undefined && action === 'remove') wanted.delete(mainText(seen.title));
        if (action === 'keep')
          wanted.add(mainText(page.storeScene(lesson(id, `Lesson ${turn}`)).title));
        if (action === 'remove' && seen !== undefined)
          undos.set(tab, { title: mainText(seen.title), undo: page.removeScene(id) });
        const removed = undos.get(tab);
        if (action === 'undo' && removed !== undefined) {
          removed.undo();
          wanted.add(removed.title);
          undos.delete(tab);
        }
        if (action === 'answer') page.noteAnswer(id, `q${count}`);
        if (action === 'answer') facts.add(`${id} answered q${count}`);
        if (action === 'finish') page.noteDone(id);
        if (action === 'finish') facts.add(`${id} done`);
        if (action === 'solve') page.noteSolved(id, count);
        if (action === 'solve') best.set(id, Math.min(count, best.get(id) ?? count));
        if (action === 'miss') page.noteMissed(id, count - 1);
        if (action === 'miss') fewest.set(id, Math.min(count - 1, fewest.get(id) ?? count));
      });
      if (action === 'send' || action === 'receive') for (let i = 0; i < count; i++) tab[action]();
    });
    settle();
    expect(titles(a)).toEqual(expect.arrayContaining([...wanted]));
    expect(titles(b)).toEqual(titles(a));
    const summary = JSON.parse(disk.get('loom.progress') ?? '') as CourseProgress;
    for (const progress of [summary, ...tabs.map(({ page }) => page.useProgress.getState())]) {
      const found = Object.entries(progress.lessons).flatMap(([id, { answered, done }]) => [
        ...answered.map((question: string) => `${id} answered ${question}`),
        ...(done ? [`${id} done`] : []),
      ]);
      expect(new Set(found)).toEqual(facts);
      expect(new Map(Object.entries(progress.challenges))).toEqual(best);
      expect(new Map(Object.entries(progress.missed ?? {}))).toEqual(fewest);
    }
  });
  await fc.assert(property, { seed: 29, numRuns: sampled(20, 200), endOnFailure: true });
});

test('a tab that opens later finds what two tabs wrote just before they closed, and the first release’s theme', async () => {
  reset({ 'loom.theme': 'dark' });
  a.act((page) => page.noteSolved('two-leaders', 2));
  b.act((page) => page.noteDone('elect'));
  for (const tab of tabs) while (tab.outgoing.length > 0) tab.send();
  const { page, copy } = await new StaleTab(browser).load();
  const both = { challenges: { 'two-leaders': 2 }, lessons: { elect: { done: true } } };
  expect(page.useProgress.getState()).toMatchObject(both);
  expect(JSON.parse(copy['loom.progress'] ?? '')).toMatchObject(both);
  expect(page.useViewer.getState().theme).toBe('dark');
});

test('a lesson that takes the id of one from another tab says so, and both are kept', () => {
  a.act((page) => page.storeScene(lesson('mine', 'First')));
  settle();
  b.act((page) => page.storeScene(lesson('mine', 'Second')));
  settle();
  expect(titles(a)).toEqual(['Second', 'First']);
  expect(notes(b)[0]?.text).toContain('“First” has the id mine too');
});

test('the limit and the quota refuse the new lesson, and push out none', () => {
  const scenes = Array.from({ length: 60 }, (_, i) => lesson(`l${i}`));
  reset({ 'loom.scenes': JSON.stringify({ scenes }) });
  a.act((page) => page.storeScene(lesson('more')));
  settle();
  expect(titles(a).toSorted()).toEqual(
    [...scenes.map(({ title }) => mainText(title)), 'more'].toSorted(),
  );
  expect(titles(b)).toEqual(scenes.map(({ title }) => mainText(title)));
  expect(notes(a)[0]?.text).toMatch(/“more” is not stored. Loom stores at most 60/);
  browser.quota = 0;
  a.act((page) => page.closeNotice('lesson'));
  a.act((page) => page.chooseLesson(page.customLesson('l0')!));
  a.act((page) => page.writeLesson('id: l0'));
  a.act((page) => page.noteDone('elect'));
  settle();
  expect(titles(b)).toEqual(scenes.map(({ title }) => mainText(title)));
  expect(notes(a).map(({ text }) => text.includes('storage is full'))).toEqual([true, true]);
  browser.quota = Infinity;
  a.act((page) => page.removeScene('l1'));
  a.act((page) => page.storeScene(lesson('more')));
  a.act((page) => page.noteDone('lease'));
  settle();
  expect(titles(b)).toContain('more');
  expect(Object.keys(b.page.useProgress.getState().lessons).toSorted()).toEqual(['elect', 'lease']);
});

test.each([
  [JSON.stringify({ scenes: [{ ...lesson('mine'), color: 'red' }] }), /color/],
  ['{"scenes":[{"format":"loo', /not JSON/],
])('an unreadable lesson stays until the user removes it', (text, reason) => {
  reset({ 'loom.scenes': text });
  a.act((page) => page.storeScene(lesson('mine')));
  settle();
  expect(disk.get('loom.scenes')).toBe(text);
  const unreadable = () => b.page.storedScenes.use.getState().unreadable;
  const [found] = unreadable();
  expect(found?.reason).toMatch(reason);
  const undo = b.act((page) => page.storedScenes.remove(unreadable()));
  expect([unreadable(), titles(b)]).toEqual([[], ['mine']]);
  b.act(undo);
  expect(unreadable()[0]?.text).toBe(found?.text);
});

test.each([
  ['{"lessons":{"elect":', {}],
  ['{"lessons":{"elect":{"answered":3}},"challenges":{"old":2}}', { old: 2 }],
])('unreadable progress stays, and new progress is stored beside it', (text, readable) => {
  reset({ 'loom.progress': text });
  a.act((page) => page.noteSolved('new', 1));
  settle();
  const challenges = { ...readable, new: 1 };
  expect(disk.get('loom.progress')).toBe(text);
  expect(b.page.useProgress.getState()).toEqual({
    lessons: {},
    challenges,
    hints: {},
    missed: {},
    last: null,
  });
  expect(b.page.useUnreadableProgress.getState().unreadable?.text).toBe(text);
  b.act((page) => page.removeUnreadableProgress());
  settle();
  expect(JSON.parse(disk.get('loom.progress') ?? '')).toMatchObject({ challenges });
});

test('an unreadable exercise or rule is listed, and survives a new one of its name', () => {
  reset({ 'loom.exercise.mine': 'format: loom-rule/9', 'loom.rule.vote': '[1]' });
  expect(b.page.storedExercises.use.getState().unreadable).toMatchObject([{ name: 'mine' }]);
  a.act((page) => page.noteWork('vote', { text: 'true' }));
  settle();
  expect(b.page.workOn('vote').text).toBe('true');
  expect(b.page.storedRules.items.use.getState().unreadable).toMatchObject([{ text: '[1]' }]);
});

test('two tabs that edit one lesson end up with two', () => {
  reset({ 'loom.editor': '{"text":"id: old"}' });
  for (const tab of tabs) tab.act((page) => page.chooseLesson(page.customLesson('old')!));
  for (const text of ['id: old #a', 'id: old #ab']) a.act((page) => page.writeLesson(text));
  settle();
  b.act((page) => page.writeLesson('id: old #b'));
  settle();
  for (const { page } of tabs)
    expect(page.listLessons().map(({ text }) => text)).toEqual(['id: old #b', 'id: old #ab']);
});

test('two tabs keep the console history of their own clusters', () => {
  reset({ 'loom.console': '{"one":["kill s1"]}' });
  a.act((page) => page.addLine('one', 'get a'));
  b.act((page) => page.addLine('two', 'get b'));
  settle();
  expect(b.act((page) => page.lineHistoryOf('one'))).toEqual(['kill s1', 'get a']);
  expect(a.act((page) => page.lineHistoryOf('two'))).toEqual(['get b']);
});
