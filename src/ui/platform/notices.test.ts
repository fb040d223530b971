import { expect, test } from 'vitest';
import { closeNotice, showNotice, updateNotice, useNotices } from './notices.ts';

const texts = (): string[] => useNotices.getState().notices.map(({ text }) => text);

test('the next notice replaces a passing one, and a lasting one stays until it is closed', () => {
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

test('a notice that gives way hides no other', () => {
  showNotice({ text: 'disk lost', topic: 'disk' });
  showNotice({ text: 'reload', givesWay: true });
  expect(texts()).toEqual(['reload', 'disk lost']);
  showNotice({ text: 'no such write' });
  showNotice({ text: 'reload', givesWay: true });
  expect(texts()).toEqual(['disk lost', 'no such write']);
});
