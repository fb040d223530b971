// Tests saving a student's work when browser storage fails, and when a SCORM package enters the back/forward cache.

import { afterEach, expect, test, vi } from 'vitest';
import { assignmentBody } from '../../../grading/assignment-link.ts';
import { packSheet } from '../../../grading/score-sheet.ts';
import { assignmentWith } from '../../../testing/fixtures/class.ts';

const WEEK = assignmentWith([{ lesson: 'case-lost-write' }]);
const BODY = assignmentBody(WEEK);

const succeed = (): string => 'true';

afterEach(() => {
  vi.unstubAllGlobals();
  vi.resetModules();
});

/** `capacity` is the maximum text length that the browser will store. If `API` is given, the page is a SCORM package. */
async function open(capacity: number, API?: object) {
  const events = new EventTarget();
  vi.resetModules();
  vi.stubGlobal('addEventListener', events.addEventListener.bind(events));
  const items: Record<string, string> = Object.create({
    getItem: (key: string) => items[key] ?? null,
    removeItem: (key: string) => delete items[key],
    setItem(key: string, text: string) {
      if (text.length > capacity) throw new Error('refused');
      items[key] = text;
    },
  });
  vi.stubGlobal('localStorage', items);
  const store = await import('./homework-store.ts');
  vi.stubGlobal('window', { API });
  if (API) (await import('../../navigation/navigate.ts')).startNavigation(BODY);
  store.loadHomework(BODY);
  return {
    ...store,
    ...(await import('./stored-sheets.ts')),
    state: store.useHomework.getState,
    answer: () => store.saveWork(WEEK.tasks[0]!, { kind: 'lesson', answers: { a: 'b' } }, [1, 2]),
    fire: (type: string, persisted: boolean) =>
      events.dispatchEvent(Object.assign(new Event(type), { persisted })),
  };
}

test.each([
  ['working', Infinity, [true, true]],
  ['nearly full', 10, [true, false]],
  ['blocked', -1, [false, false]],
])('with %s storage, work outlasts a change of person', async (_, capacity, stored) => {
  const page = await open(capacity);
  page.signInAs('Ann');
  const before = page.state().isStored;
  page.answer();
  const { sheet } = page.state();
  page.signInAs('Bo');
  page.signInAs('Ann');
  expect(page.state().sheet).toEqual(sheet);
  expect([before, page.state().isStored]).toEqual(stored);
  page.correctName('Anna');
  if (capacity !== Infinity) expect(page.namesWithWork(WEEK)).toEqual(['Ann', 'Anna']);
});

test('a package that comes back from the cache goes on reporting', async () => {
  const api = {
    LMSInitialize: succeed,
    LMSGetValue: () => '',
    LMSSetValue: succeed,
    LMSCommit: vi.fn(succeed),
    LMSFinish: vi.fn(succeed),
  };
  const page = await open(Infinity, api);
  page.fire('pagehide', true);
  expect([api.LMSCommit.mock.calls.length, api.LMSFinish.mock.calls.length]).toEqual([2, 0]);
  api.LMSCommit.mockReturnValueOnce('false');
  page.fire('pageshow', true);
  expect(page.state().platform).toBe('refused');
  page.reportToLms(true);
  page.fire('pagehide', false);
  expect(page.state().platform).toBe('finished');
  expect(api.LMSFinish).toHaveBeenCalledOnce();
});

test('each revision of an assignment keeps its own work', async () => {
  const page = await open(Infinity);
  page.signInAs('Ann');
  page.answer();
  const { sheet } = page.state();
  page.loadHomework(assignmentBody({ ...WEEK, revision: 2 }));
  page.signInAs('Ann');
  expect(page.state().sheet?.work).toEqual({
    assignment: WEEK.id,
    revision: 2,
    by: 'Ann',
    tasks: {},
  });
  page.answer();
  page.loadHomework(BODY);
  page.signInAs('Ann');
  expect(page.state().sheet).toEqual(sheet);
});

test('a revised package finds the work that the platform had no room for', async () => {
  const values = new Map<string, string>();
  const page = await open(Infinity, {
    LMSInitialize: succeed,
    LMSGetValue: (name: string) => values.get(name) ?? '',
    LMSSetValue: succeed,
    LMSCommit: succeed,
  });
  page.answer();
  const sheet = page.state().sheet!;
  values.set('cmi.suspend_data', packSheet(sheet, 0));
  page.loadHomework(assignmentBody({ ...WEEK, revision: 2 }));
  expect(page.state().sheet?.work).toEqual({ ...sheet.work, revision: 2 });
});
