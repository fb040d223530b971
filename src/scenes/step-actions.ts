// Separates a lesson step's real actions from lines that only steer the run, such as setting a timer or latency.

import type { SceneStep } from './scene-format.ts';

const CONTROL_COMMANDS = /^(?:set-timer|latency|link|lag|hold|discard|drop|mutate|config|reseed)\b/;

/** Lines that set timers, latencies and the like count as actions only if the step has no others. */
export const isActionOf = (step: SceneStep, line: string): boolean =>
  !CONTROL_COMMANDS.test(line) || step.do.every((each) => CONTROL_COMMANDS.test(each));
