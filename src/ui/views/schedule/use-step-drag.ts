// Moves a schedule's steps by dragging, or one position at a time. Both use the order in which the table shows the steps,
// which differs from the text when a transaction waits.

import { useEffect, useRef, useState, type PointerEvent as PressEvent } from 'react';
import { moveStep, nextOtherStep, stepIds } from '../../../schedules/notation/edit-schedule.ts';
import type { Schedule } from '../../../schedules/notation/schedule.ts';
import type { ScheduleTable } from '../../../schedules/pictures/schedule-table.ts';
import { showSchedule } from '../../actions/schedule-address.ts';

/** A movement shorter than this counts as a click, not a drag. */
const DRAG_FROM = 5;
/** Within this distance of the table's top or bottom edge, each pointer move scrolls it by `SCROLL_BY`. */
const EDGE = 44;
const SCROLL_BY = 12;

export function asShown(schedule: Schedule, { stepAt }: ScheduleTable): Schedule {
  const steps = stepAt.flatMap((index) => schedule.steps[index ?? -1] ?? []);
  return steps.length === schedule.steps.length ? { ...schedule, steps } : schedule;
}

/** Null if the step is already as far up (−1) or down (1) as it can go. */
export function movedOnePlace(shown: Schedule, id: string, direction: -1 | 1): Schedule | null {
  const from = stepIds(shown).indexOf(id);
  const to = nextOtherStep(shown, from, direction);
  return to === null ? null : moveStep(shown, from, to);
}

export interface StepDrag {
  /** The id of the step that is being dragged. */
  readonly dragged: string | null;
  /** `onClick` is called if the pointer is released where it was pressed. */
  readonly press: (
    event: PressEvent<HTMLElement>,
    shown: Schedule,
    id: string,
    onClick: () => void,
  ) => void;
}

export function useStepDrag(): StepDrag {
  const [dragged, setDragged] = useState<string | null>(null);
  const listening = useRef<AbortController>(null);
  useEffect(() => () => listening.current?.abort(), []);
  const press: StepDrag['press'] = ({ currentTarget, clientY, pointerId }, shown, id, onClick) => {
    const scroller = currentTarget.closest('.steps-view');
    const sheet = currentTarget.closest('.steps-sheet');
    if (scroller === null || sheet === null) return;
    const offsetOf = (y: number): number => y - sheet.getBoundingClientRect().top;
    // The rows move under the pointer as the run changes, so the drop positions are captured when the drag starts.
    const middles = [...sheet.querySelectorAll('[data-step]')].map((row) => {
      const { top, height } = row.getBoundingClientRect();
      return offsetOf(top + height / 2);
    });
    const from = stepIds(shown).indexOf(id);
    let to: number | null = null;
    listening.current?.abort();
    const gesture = (listening.current = new AbortController());
    const follow = (event: PointerEvent): void => {
      if (event.pointerId !== pointerId) return;
      if (to === null && Math.abs(event.clientY - clientY) < DRAG_FROM) return;
      setDragged(id);
      const { top, bottom } = scroller.getBoundingClientRect();
      if (event.clientY < top + EDGE) scroller.scrollTop -= SCROLL_BY;
      if (event.clientY > bottom - EDGE) scroller.scrollTop += SCROLL_BY;
      const distances = middles.map((middle) => Math.abs(middle - offsetOf(event.clientY)));
      const nearest = distances.indexOf(Math.min(...distances));
      if (nearest !== (to ?? from)) showSchedule(moveStep(shown, from, nearest), gesture);
      to = nearest;
    };
    const release = ({ type }: PointerEvent): void => {
      gesture.abort();
      setDragged(null);
      if (to === null && type === 'pointerup') onClick();
    };
    const { signal } = gesture;
    addEventListener('pointermove', follow, { signal });
    addEventListener('pointerup', release, { signal });
    addEventListener('pointercancel', release, { signal });
  };
  return { dragged, press };
}
