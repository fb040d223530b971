// Distinguishes a lesson step's real actions from lines that only control randomness, such as setting a timer or latency.

import type { Step } from './scene-format.ts';

const STEERS = /^(?:set-timer|latency|link|lag|hold|discard|drop|mutate|config|reseed)\b/;

/** If a step has only control lines, they count as its action. */
export const isDeedOf = (step: Step, line: string): boolean =>
  !STEERS.test(line) || step.do.every((each) => STEERS.test(each));
