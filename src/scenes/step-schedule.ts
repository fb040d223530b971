// Resolves the transaction schedule of a lesson's step into a run plan. (lesson-fields.md#fields-of-a-schedule)

import { exampleNamed } from '../schedules/examples.ts';
import { planFrom } from '../schedules/schedule-link.ts';
import type { StepSchedule } from './scene-format.ts';

export const notationOf = ({ text }: Pick<StepSchedule, 'text'>): string =>
  exampleNamed(text)?.text ?? text;

export const planOfStep = (
  schedule: Pick<StepSchedule, 'text' | 'mode'>,
  edition: number,
): ReturnType<typeof planFrom> =>
  planFrom({ ok: true, text: notationOf(schedule), mode: schedule.mode, edition });
