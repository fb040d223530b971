// Tests which notices replace or outrank others. The last notice in the list is the one that the page shows.

import { expect, test } from 'vitest';
import {
  closeNotice,
  offerUndo,
  showCondition,
  showNotice,
  updateNotice,
  useNotices,
} from './notices.ts';

const texts = (): string[] => useNotices.getState().notices.map(({ text }) => text);

test('the next notice replaces a temporary one, and a lasting one stays until it is closed', () => {
  showNotice({ text: 'killed' });
  showNotice({ text: 'full', topic: 'storage' });
  showNotice({ text: 'restarted' });
  expect(texts()).toEqual(['full', 'restarted']);
  closeNotice('storage');
  expect(texts()).toEqual(['restarted']);
});

test('progress does not push a newer notice aside, or bring a closed one back', () => {
  showNotice({ text: '1 of 3', topic: 'replay' });
  showNotice({ text: 'refused' });
  updateNotice({ text: '2 of 3', topic: 'replay' });
  updateNotice({ text: 'closed', topic: 'memory' });
  expect(texts()).toEqual(['2 of 3', 'refused']);
});

test('a notice with `givesWay` does not hide another', () => {
  showNotice({ text: 'disk lost', topic: 'disk' });
  showNotice({ text: 'reload', givesWay: true });
  expect(texts()).toEqual(['reload', 'disk lost']);
  showNotice({ text: 'no such write' });
  showNotice({ text: 'reload', givesWay: true });
  expect(texts()).toEqual(['disk lost', 'no such write']);
});

test.each([
  ['a lasting error', { topic: 'file', tone: 'fault' }, {}],
  ['a passing error', { tone: 'fault' }, {}],
  ['any notice, if it gives way', {}, { givesWay: true }],
] as const)('a condition waits behind %s, whichever comes first', (_, answer, condition) => {
  const steps = [
    () => showNotice({ text: 'answer', ...answer }),
    () => showCondition({ text: 'condition', topic: 'memory', ...condition }),
  ];
  for (const order of [steps, steps.toReversed()]) {
    useNotices.setState({ notices: [] });
    for (const step of order) step();
    expect(texts()).toEqual(['condition', 'answer']);
  }
});

test('an urgent condition is shown even ahead of an error', () => {
  for (const urgent of [{ tone: 'fault' }, { cannotClose: true }] as const) {
    showNotice({ text: 'no such lesson', tone: 'fault' });
    showCondition({ text: 'not stored', topic: 'storage', ...urgent });
    expect(texts().at(-1)).toBe('not stored');
  }
});

test('an offer to undo is not replaced by a notice about other work', () => {
  useNotices.setState({ notices: [] });
  offerUndo('Removed A.', () => undefined);
  offerUndo('Removed B.', () => undefined);
  showNotice({ topic: 'lesson', text: 'C is not stored.' });
  expect(texts()).toEqual(['Removed A.', 'Removed B.', 'C is not stored.']);
});
