// Reads the schedule from the URL for the schedule screen's components.

import { useMemo } from 'react';
import type { ScheduleExample } from '../../../schedules/examples.ts';
import type { Schedule } from '../../../schedules/notation/schedule.ts';
import type { RunPlan } from '../../../schedules/runs/prepared-cluster.ts';
import { planFrom, type WrittenPlan } from '../../../schedules/schedule-link.ts';
import { NEWEST_EDITION } from '../../../tikv/editions.ts';
import { exampleOf, writtenAt, type ScheduleRoute } from '../../actions/schedule-address.ts';

export interface OpenSchedule {
  readonly text: string;
  /** The plan has no steps if the text is empty or invalid. */
  readonly plan: RunPlan;
  readonly example: ScheduleExample | undefined;
  /** Why the schedule in the URL cannot be shown, or null if it can. */
  readonly problem: string | null;
}

const NO_STEPS: Schedule = { start: [], steps: [] };
const UNREADABLE: WrittenPlan = { text: '', mode: 'optimistic', edition: NEWEST_EDITION };

export function useOpenSchedule({ source, typed, mode }: ScheduleRoute): OpenSchedule {
  return useMemo(() => {
    const written = writtenAt({ screen: 'schedule', source, typed, mode });
    const read = planFrom(written);
    const { text, mode: writtenMode, edition, without } = written.ok ? written : UNREADABLE;
    const plan = read.ok ? read.plan : { schedule: NO_STEPS, mode: writtenMode, edition, without };
    const isBlank = written.ok && text.trim() === '';
    return {
      text,
      plan,
      example: exampleOf(plan.schedule),
      problem: read.ok || isBlank ? null : read.reason,
    };
  }, [source, typed, mode]);
}
