// What an open Why marks on the timeline and in the picture.

import { create } from 'zustand';
import type { Micros, NodeId } from '../../../tikv/ids.ts';
import { blankWhenDetached } from './detached.ts';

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

/** The step that the picture shows. */
export interface ShownStep {
  /** From 1, as in the panel. */
  readonly number: number;
  /** Where the step happened, which carries the number unless there is an exchange. */
  readonly node: NodeId | null;
  /** A request, and what came of it. */
  readonly exchange: {
    readonly from: NodeId;
    readonly to: NodeId;
    readonly isAnswered: boolean;
    /** What to write beside the number: the reply, or that none came. */
    readonly words: string;
    readonly isRefused: boolean;
  } | null;
}

/** It is null while Why is closed, and while the playhead is not at a step. */
export const useShownStep = blankWhenDetached(
  create<{ readonly step: ShownStep | null }>()(() => ({ step: null })),
  { step: null },
);
