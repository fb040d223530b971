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

test('a plus sign survives in a schedule and in a caption', () => {
  const valueOf = (name: string, typed: string) =>
    demoUrlOf('http://localhost/', `?${name}=${typed}`, true).searchParams.get(name);
  for (const typed of ['r1(x) w1(x=x+10)', 'r1(x)+w1(x=x+10)', 'r1%28x%29+w1%28x%3Dx%2B10%29'])
    expect(valueOf('schedule', typed)).toBe('r1(x) w1(x=x+10)');
  expect(valueOf('say', 'Is 1+1 two?')).toBe('Is 1+1 two?');
  expect(() => valueOf('schedule', "w1(x='a+b')")).toThrow('%2B');
});
