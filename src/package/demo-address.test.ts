// Tests which engine edition the URL of an embedded demo selects.
import { expect, test } from 'vitest';
import { demoUrlOf } from './demo-address.ts';

const editionOf = (query: string, exact: boolean, edition?: number): string | null =>
  demoUrlOf('http://localhost/', query, exact, { edition }).searchParams.get('edition');

test('an exact cluster demo uses the newest edition unless it specifies another', () => {
  for (const query of ['', '?bench&seed=2', '#m=1.abc']) {
    expect(editionOf(query, true)).toBeNull();
    expect(editionOf(query, true, 2)).toBe('2');
    expect(editionOf(query, false)).toBeNull();
  }
  for (const lesson of ['?scene=elect', '#s=1.abc']) {
    expect(editionOf(lesson, true)).toBeNull();
    expect(editionOf(lesson, false, 3)).toBe('3');
  }
  expect(editionOf('?edition=3', true)).toBe('3');
  expect(editionOf('?edition=3', true, 3)).toBe('3');
  expect(() => editionOf('?edition=3', true, 2)).toThrow('Keep only one');
});

test('an embed is refused, with the reason', () => {
  expect(() => editionOf('?embed&scene=elect', false)).toThrow('Leave out `embed`');
});

test('`api` reaches a cluster’s address, and is refused for a lesson', () => {
  const open = (query: string) => demoUrlOf('http://localhost/', query, true, { api: 'raw' });
  expect(open('?seed=7').searchParams.get('api')).toBe('raw');
  expect(() => open('?api=txn')).toThrow('Keep only one');
  expect(() => open('?scene=elect')).toThrow('Write `api` in its file');
});
