// Holds the Messages view's options (its subject and time range), and keeps the matching diagram up to date.

import { create } from 'zustand';
import { onLanguageChange } from '../../../language/translate.ts';
import { Diagram } from '../../../projections/pictures/spacetime/diagram.ts';
import {
  excerptOf,
  rangeUpTo,
  type Excerpt,
} from '../../../projections/pictures/spacetime/excerpt.ts';
import { filterFor, type Focus } from '../../../projections/pictures/spacetime/focus.ts';
import type { Span } from '../../../projections/topics/journal/search.ts';
import { useLive, type Live } from '../../state/cluster/live.ts';
import { useViewer, type Selection } from '../../state/selection/viewer-store.ts';
import { useMessagesView } from '../../state/selection/messages-store.ts';
import { useWhy } from '../../state/selection/why-store.ts';

export const MOST_DRAWN = 240;

export interface Wish {
  /** The history that these options apply to. They are reset in any other. */
  readonly history: number;
  readonly focus: Focus;
  /** The visible time range, or null to follow the playhead. */
  readonly range: Span | null;
  /** Whether the range only freezes the picture for a selection, and is cleared with it. */
  readonly isHeld: boolean;
  /** The number of items that fit side by side. */
  readonly room: number;
}

export const ALL: Focus = { type: 'all' };

const FRESH = { focus: ALL, range: null, isHeld: false } as const;

const useStore = create<Wish>(() => ({ ...FRESH, history: 0, room: 36 }));

/** Why takes over the selection, so the picture also stays frozen while Why is open. */
function release(): void {
  const about = useViewer.getState().selection ?? useWhy.getState().open?.about ?? null;
  if (about === null && useStore.getState().isHeld)
    useStore.setState({ range: null, isHeld: false });
}

useViewer.subscribe(release);
useWhy.subscribe(release);

const wishIn = ({ source }: Live, wish: Wish): Wish =>
  wish.history === source.history ? wish : { ...wish, ...FRESH, history: source.history };

export const useWish = (): Wish => wishIn(useLive(), useStore());

export const setWish = (live: Live, change: Partial<Wish>): void =>
  useStore.setState((wish) => ({ ...wishIn(live, wish), ...change }));

export const setFocus = (live: Live, focus: Focus): void => setWish(live, { ...FRESH, focus });

/** Keeps the range inside the history, and at least a millisecond long. */
export function setRange(live: Live, wanted: Span): void {
  const begins = live.session.kept()[0]?.at ?? 0;
  const ends = live.source.liveAt();
  const length = Math.max(1000, Math.abs(wanted.to - wanted.from));
  const from = Math.max(begins, Math.min(wanted.from, wanted.to, ends - 1000));
  const range = { from: Math.round(from), to: Math.round(Math.min(ends, from + length)) };
  setWish(live, { range, isHeld: false });
}

/** The number of the selected record. */
export const selectedRecord = (selection: Selection | null): number | null =>
  selection?.via?.n ?? null;

let built: { history: number; focus: Focus; heartbeats: boolean; diagram: Diagram } | null = null;
onLanguageChange(() => (built = null));

export interface Showing extends Excerpt {
  readonly diagram: Diagram;
  readonly range: Span;
}

/** What the view shows now, or would show if it were open. */
export function showing(live: Live): Showing {
  const { history, focus, range: wanted, room } = wishIn(live, useStore.getState());
  const { heartbeats } = useMessagesView.getState();
  const records = live.session.kept();
  const first = records[0];
  if (
    built?.history !== history ||
    built.focus !== focus ||
    built.heartbeats !== heartbeats ||
    built.diagram.next < (first?.n ?? 0)
  ) {
    const diagram = new Diagram(filterFor(focus, records), heartbeats);
    built = { history, focus, heartbeats, diagram };
  }
  const diagram = built.diagram.take(records, live.source.live);
  diagram.forgetBefore(first?.at ?? 0);
  const now = Math.round(live.source.shownAt());
  const own = focus.type === 'operation' || focus.type === 'transaction' ? diagram.ownSpan : null;
  const range =
    wanted ??
    (own === null
      ? rangeUpTo(diagram, now, room)
      : { from: Math.min(own.from, now), to: Math.min(own.to, now) });
  return { ...excerptOf(diagram, range, MOST_DRAWN), diagram, range };
}
