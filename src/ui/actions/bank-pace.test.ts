// Tests that the bank demo's speed, form and step size apply only while the bank is open.

import { expect, test } from 'vitest';
import { OPENING_SPEED } from '../../browser/protocol/pace.ts';
import type { Session, Speed } from '../../browser/protocol/session-types.ts';
import { setViewer, useViewer } from '../state/selection/viewer-store.ts';
import { withPins } from '../state/view/pins.ts';
import { useRunUntil } from './run-to-event.ts';
import { followBankPace, applyBankPace } from './bank-pace.ts';

test('leaving the bank restores the speed, the form and the step size', () => {
  const state: { speed: Speed } = { speed: OPENING_SPEED };
  const setSpeed = (speed: Speed): void => void (state.speed = speed);
  const session = { state: () => state, setSpeed } as unknown as Session;
  const now = () => [state.speed, useRunUntil.getState().kinds, useViewer.getState().draft];
  const before = now();
  followBankPace(session);
  const open = (): void => {
    setViewer(withPins('ann', 'bob'));
    applyBankPace(session);
  };
  open();
  expect(now().filter((each, i) => each === before[i])).toEqual([]);
  setViewer({ pinned: [] });
  expect(now()).toEqual(before);

  open();
  setSpeed('max');
  setViewer({ pinned: [] });
  expect(state.speed).toBe('max');
});
