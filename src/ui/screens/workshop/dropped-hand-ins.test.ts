// Tests dropping a student's submission on a slide other than the review.

import { expect, test, vi } from 'vitest';
import { emptySheet } from '../../../grading/score-sheet.ts';
import { writeWork } from '../../../grading/work.ts';
import { assignmentWith } from '../../../testing/fixtures/class.ts';
import { useGradebook } from '../gradebook/gradebook-store.ts';
import { listenForHandIns } from './dropped-hand-ins.ts';

// Stub `addEventListener`, because the state stores listen for other tabs as soon as they are imported.
vi.hoisted(() => vi.stubGlobal('addEventListener', vi.fn()));

test('the gradebook gets the file, and the page does not open it', async () => {
  const week = assignmentWith([{ lesson: 'elect' }]);
  const files = [new File([writeWork(emptySheet(week, 'Ann').work)], 'ann.json')];
  const drop = Object.assign(new Event('drop', { cancelable: true }), {
    dataTransfer: { files, items: [{ webkitGetAsEntry: () => null, getAsFile: () => files[0] }] },
  });
  vi.stubGlobal('document', new EventTarget());
  const stop = listenForHandIns(week);
  document.dispatchEvent(drop);
  stop();
  expect(drop.defaultPrevented).toBe(true);
  await new Promise((resolve) => useGradebook.subscribe(resolve));
  expect(useGradebook.getState()).toMatchObject({
    assignment: { id: week.id },
    submissions: [{ path: 'ann.json' }],
  });
});
