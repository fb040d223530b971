// What an open Why marks on the timeline.

import { create } from 'zustand';
import type { Micros } from '../../tikv/ids.ts';

export interface WhyMarks {
  /** The moments of its steps, oldest first. They are numbered from 1. */
  readonly steps: readonly Micros[];
  /** The index of the step that the picture shows. */
  readonly current: number | null;
  /** The operation that it explains, if it is about one. */
  readonly op: number | null;
  /** Moves the picture to a step. */
  readonly show: (index: number) => void;
}

export const useWhyMarks = create<{ readonly marks: WhyMarks | null }>()(() => ({ marks: null }));
