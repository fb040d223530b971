import { expect, test } from 'vitest';
import { withWork, type Sheet } from './sheet.ts';
import type { TaskWork } from './work.ts';

const first: TaskWork = { kind: 'rule', text: 'first', tries: 1 };
const second: TaskWork = { kind: 'rule', text: 'second', tries: 2 };
const sheet: Sheet = {
  work: { assignment: 'week', by: 'Ann', tasks: { task: first } },
  standings: { task: [2, 3] },
};

test.each([
  ['worse work does not replace', 1, first, 2],
  ['equally good work replaces', 2, second, 2],
  ['better work replaces', 3, second, 3],
])('%s what a sheet has', (_, reached, kept, counted) => {
  const { work, standings } = withWork(sheet, 'task', second, [reached, 3]);
  expect(work.tasks).toEqual({ task: kept });
  expect(standings).toEqual({ task: [counted, 3] });
});
