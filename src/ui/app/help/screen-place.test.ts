// Tests which section of the manual Help opens on each screen.

import { expect, test } from 'vitest';
import { TEACHERS_PAGES, type Route } from '../../navigation/route.ts';
import { allPages } from './pages.ts';
import { enterManual, goTo, useReader } from './reader-store.ts';
import { placeFor, type HelpContext } from './screen-place.ts';

const on = (route: Route, more: Partial<HelpContext> = {}): string =>
  placeFor({ route, view: null, scene: null, isWhyOpen: false, isPlayground: false, ...more });

const BENCH: Route = { screen: 'bench' };
const SCENE: Route = { screen: 'scene', source: 'elect' };

test('each screen maps to a different section, which exists in the manual', () => {
  const own = [
    on({ screen: 'first' }),
    on({ screen: 'bench' }, { isPlayground: true }),
    on({ screen: 'first', present: true }),
    on({ screen: 'course' }),
    on({ screen: 'teachers' }),
    on({ screen: 'editor' }),
    on({ screen: 'rule', name: 'vote' }),
    on({ screen: 'assignment', body: '' }),
    on({ screen: 'bank' }),
    on(BENCH),
    on(BENCH, { isWhyOpen: true }),
    on({ ...BENCH, whatIf: 1 }),
    ...(['weave', 'map', 'versions', 'spacetime', 'compare'] as const).map((view) =>
      on(BENCH, { view }),
    ),
    ...(['lesson', 'challenge', 'story', 'drill'] as const).map((scene) => on(SCENE, { scene })),
  ];
  expect(new Set(own).size).toBe(own.length);
  const teachers = TEACHERS_PAGES.map((page) => on({ screen: 'teachers', page }));
  const places = allPages().flatMap(({ name, sections }) => [
    name,
    ...sections.map(({ anchor }) => `${name}#${anchor}`),
  ]);
  expect([...own, ...teachers].filter((place) => !places.includes(place))).toEqual([]);
});

test('Help reopens where it was closed, unless it is opened on another screen', () => {
  const opened = (named: string, forScreen: string): string => {
    enterManual(named, forScreen);
    return useReader.getState().visit.place;
  };
  expect(opened('', 'why.md')).toBe('why.md');
  expect(useReader.getState().earlier).toEqual([]);
  goTo('limits.md');
  expect(opened('', 'why.md')).toBe('limits.md');
  expect(opened('', 'rules.md')).toBe('rules.md');
  expect(opened('console.md', 'rules.md')).toBe('console.md');
});
