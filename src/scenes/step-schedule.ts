// Resolves the transaction schedule of a lesson's step into a run plan. (writing-lessons.md#schedules)

import type { Read } from '../lab/recording/recording-format.ts';
import { exampleNamed } from '../schedules/examples.ts';
import type { RunPlan } from '../schedules/runs/prepared-cluster.ts';
import { planFrom } from '../schedules/schedule-link.ts';
import type { StepSchedule } from './scene-format.ts';

export const notationOf = ({ text }: Pick<StepSchedule, 'text'>): string =>
  exampleNamed(text)?.text ?? text;

export const planOfStep = (
  schedule: Pick<StepSchedule, 'text' | 'mode'>,
  edition: number,
): Read<{ readonly plan: RunPlan }> =>
  planFrom({ ok: true, text: notationOf(schedule), mode: schedule.mode, edition });
