// Holds the question that is open in the “Why?” panel, and its answer.

import { create } from 'zustand';
import type { WhySubject } from '../../../projections/explanations/why/answer/subject.ts';
import type { WhyAnswer } from '../../../projections/explanations/why/why.ts';
import type { Cut } from '../../../sim/replay.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import type { Selection } from './viewer-store.ts';

/** Something that the user can ask “Why?” about. Traffic and the subject of a headline cannot be selected. */
export type WhyTarget =
  | Selection
  | { readonly type: 'traffic'; readonly via?: undefined }
  | { readonly type: 'subject'; readonly subject: WhySubject; readonly via?: undefined };

/** An operation, an event and the traffic keep their own form, because the panel, the URL and the views know those. */
export function targetOf(subject: WhySubject): WhyTarget {
  if (subject.type === 'event') return { type: 'event', key: `${subject.n}` };
  return subject.type === 'operation' || subject.type === 'traffic'
    ? subject
    : { type: 'subject', subject };
}

export interface OpenWhy {
  /** The subject of the question. It is stored here because opening the panel clears the selection. */
  readonly about: WhyTarget;
  readonly answer: WhyAnswer;
  /** The Region that the answer is about, if any. */
  readonly region: RegionId | null;
  /** The moment that was on the screen when the question was asked. */
  readonly askedAt: Cut;
  /** The end of the history that the answer is based on. It is later if the answer tells how things turned out. */
  readonly knownUpTo: Cut;
  /** Whether the simulation was running when the panel opened, and so should resume when it closes. */
  readonly wasPlaying: boolean;
}

export const useWhy = create<{ readonly open: OpenWhy | null }>()(() => ({ open: null }));
