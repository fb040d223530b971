// Keeps the schedule that the user wrote last. The URL holds only the open schedule, so without this copy, leaving the
// screen or choosing an example would lose it.

import { useEffect, useRef } from 'react';
import {
  readScheduleLink,
  scheduleFragment,
  type WrittenPlan,
} from '../../../schedules/schedule-link.ts';
import { readText, writeText } from '../../platform/web-storage.ts';
import { hasSteps } from '../../views/schedule/use-schedule-run.ts';
import type { OpenSchedule } from './use-open-schedule.ts';

/** All tabs share this key, and the last edit wins. Each tab still has its own schedule in its URL. */
const KEY = 'last-schedule';

export function lastSchedule(): WrittenPlan | null {
  const read = readScheduleLink(readText('localStorage', KEY) ?? '');
  return read.ok ? read : null;
}

export const saveLastSchedule = (plan: WrittenPlan): void =>
  void writeText('localStorage', KEY, scheduleFragment(plan));

/**
 * Stores the open schedule whenever it changes, if it is the user's own: either the stored one, or one that they edited.
 * Examples are never stored. Returns a function to call with the text of each edit.
 */
export function useKeptSchedule({ text, plan, example }: OpenSchedule): (edited: string) => void {
  const ownText = useRef<string>(null);
  const wasOwn = useRef(false);
  useEffect(() => {
    wasOwn.current =
      hasSteps(plan) &&
      example === undefined &&
      (wasOwn.current || text === ownText.current || text === lastSchedule()?.text);
    if (wasOwn.current) saveLastSchedule({ ...plan, text });
  }, [text, plan, example]);
  return (edited) => {
    ownText.current = edited;
  };
}
