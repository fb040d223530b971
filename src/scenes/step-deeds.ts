// Tells the deeds of a step's action from the lines beside them that only steer chance, such as a timer or a slow link.

import type { Step } from './scene-format.ts';

const STEERS = /^(?:set-timer|latency|link|lag|hold|discard|drop|mutate|config|reseed)\b/;

/** If a step does nothing but steer, that is its deed. */
export const isDeedOf = (step: Step, line: string): boolean =>
  !STEERS.test(line) || step.do.every((each) => STEERS.test(each));
