// Tests the preset speeds on the speed slider (its stops), and their labels.

import { describe, expect, test } from 'vitest';
import { secondWords, speedName } from './speed-words.ts';
import { SPEEDS, stepped, stopOf } from './speed.ts';

describe('the speeds of time', () => {
  test('every stop is its own nearest stop', () => {
    SPEEDS.forEach((speed, i) => expect(stopOf(speed)).toBe(i));
  });

  test('a speed between two stops goes to the nearer one', () => {
    expect(SPEEDS[stopOf(23_000)]).toBe(20_000);
    expect(SPEEDS[stopOf(999_000_000)]).toBe(30_000_000);
  });

  test('stepping stays within the slowest and fastest speeds', () => {
    expect(stepped(2000, -1)).toBe(2000);
    expect(stepped('max', 1)).toBe('max');
    expect(stepped('max', -1)).toBe(30_000_000);
    expect(stepped(250_000, 1)).toBe(500_000);
  });

  test('each speed has a readable label', () => {
    expect(secondWords(20_000)).toBe('One real second is 20\u00a0ms');
    expect([20_000, 250_000, 1_000_000, 2_000_000].map(speedName)).toEqual([
      '1/50 speed',
      '¼ speed',
      'Real speed',
      '2× speed',
    ]);
    expect(secondWords('max')).toMatch(/fast/);
  });
});
