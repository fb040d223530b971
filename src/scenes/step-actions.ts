// Distinguishes a lesson step's real actions from lines that only control randomness, such as setting a timer or latency.

import type { SceneStep } from './scene-format.ts';

const CONTROL_COMMANDS = /^(?:set-timer|latency|link|lag|hold|discard|drop|mutate|config|reseed)\b/;

/** Checks whether a line is a real action. If a step only sets timers, latencies and the like, those lines count too. */
export const isActionOf = (step: SceneStep, line: string): boolean =>
  !CONTROL_COMMANDS.test(line) || step.do.every((each) => CONTROL_COMMANDS.test(each));
