// Tests that each invariant has a title to display.

import { expect, test } from 'vitest';
import { allJudges } from '../../../sim/judges/invariant-monitor.ts';
import { invariantTitle } from './invariant-titles.ts';

test('every judge has a title, which spells out its name', () => {
  for (const { name } of allJudges()) {
    expect(invariantTitle(name)).toMatch(/^[A-Z]/);
    expect(invariantTitle(name).toLowerCase().replaceAll(' ', '-')).toBe(name);
  }
});
