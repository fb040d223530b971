import { expect, test } from 'vitest';
import { setStretch, useStretch, zoomBy } from './timeline-stretch.ts';

test('zooming out while you view the past reaches back to the beginning', () => {
  setStretch({ span: null, shown: 16_000_000, from: 20_000_000 });
  for (let i = 0; i < 3; i++) zoomBy(-1, 30_000_000);
  expect(useStretch.getState().from).toBe(0);
});
