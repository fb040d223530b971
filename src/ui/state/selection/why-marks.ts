// Holds the step markers that an open “Why?” explanation draws on the timeline and in the picture.

import { create } from 'zustand';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import { blankWhenDetached } from './detached.ts';

export interface WhyMarks {
  /** The times of the explanation's steps, oldest first. Steps are numbered from 1. */
  readonly steps: readonly Micros[];
  /** The index of the step that the picture shows. */
  readonly current: number | null;
  /** The operation being explained, if any. */
  readonly op: number | null;
  /** The Region that the explanation is about, if any. */
  readonly region: RegionId | null;
  /** Moves the picture to a step. */
  readonly show: (index: number) => void;
}

export const useWhyMarks = create<{ readonly marks: WhyMarks | null }>()(() => ({ marks: null }));

/** The step that the picture shows. */
export interface ShownStep {
  /** Numbered from 1, as in the panel. */
  readonly number: number;
  /** The node where the step happened. The step number is drawn on it unless `exchange` is set. */
  readonly node: NodeId | null;
  /** A request and its outcome. */
  readonly exchange: {
    readonly from: NodeId;
    readonly to: NodeId;
    readonly isAnswered: boolean;
    /** The label beside the number: the reply, or a note that none arrived. */
    readonly words: string;
    readonly isRefused: boolean;
  } | null;
}

/** The “Why?” explanation's step at the playhead, or null if there is none. */
export const useShownStep = blankWhenDetached(
  create<{ readonly step: ShownStep | null }>()(() => ({ step: null })),
  { step: null },
);
