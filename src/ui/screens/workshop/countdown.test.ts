// Tests that a slide's countdown continues while it is hidden, but that a rehearsal leaves no state behind.

import { expect, test } from 'vitest';
import { manualClock } from '../../clock/manual-clock.ts';
import { replaceClock, wallClock } from '../../clock/wall-clock.ts';
import {
  countdownOf,
  digitsOf,
  extended,
  forgetCountdowns,
  saveCountdown,
  MINUTE_MS,
  toggled,
  turnedAway,
  type Countdown,
} from './countdown.ts';

const readCountdown = (minutes = 15): Countdown => countdownOf('plan', 'practice-1', minutes);

test.each([
  ['a look at another slide', 3, turnedAway, 5, '7:00'],
  ['one press too many', 0, turnedAway, 0.5, '14:30'],
  ['paging through just before the class', 0, turnedAway, 8, '15:00'],
  ['time that ran out meanwhile', 3, turnedAway, 14, '0:00'],
  ['a reload long after time was up', 40, turnedAway, 0.1, '0:00'],
  ['a rehearsal half an hour ago', 1, turnedAway, 30, '15:00'],
  ['a pause', 3, toggled, 20, '12:00'],
  ['a pause yesterday', 3, toggled, 24 * 60, '15:00'],
  ['an extra minute after time was up', 18, extended, 0, '1:00'],
])('a countdown after %s', (_, ...row) => {
  const [shownMinutes, change, awayMinutes, digits] = row;
  const clock = manualClock(wallClock);
  replaceClock(clock);
  forgetCountdowns('plan');
  for (let minute = 0; minute < shownMinutes; minute++) {
    saveCountdown('plan', 'practice-1', readCountdown());
    clock.advance(MINUTE_MS);
  }
  saveCountdown('plan', 'practice-1', change(readCountdown()));
  clock.advance(awayMinutes * MINUTE_MS);
  expect(digitsOf(readCountdown())).toBe(digits);
  expect(digitsOf(readCountdown(20))).toBe('20:00');
});
