import { range, scaleLinear } from 'd3';
import { expect, test } from 'vitest';
import { linearScale } from './scale.ts';

test.each([[[0, 10]], [[10, 0]], [[4, 4]], [[0, 3, 3, 8, 10]]])(
  '%j is scaled as D3 does',
  (domain) => {
    const places = domain.map((_, i) => 100 - 7 * i * i);
    for (const isClamped of [false, true]) {
      const theirs = scaleLinear(domain, places).clamp(isClamped);
      const ours = linearScale(domain, places, isClamped);
      for (const value of range(-2, 13, 0.5)) expect(ours(value)).toBeCloseTo(theirs(value));
    }
  },
);
