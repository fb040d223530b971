// Holds the Messages view's options (its subject and time range), and keeps the matching diagram up to date.

import { create } from 'zustand';
import { onLanguageChange } from '../../../language/translate.ts';
import { Diagram, itemWords, recordOf } from '../../../projections/pictures/spacetime/diagram.ts';
import {
  excerptOf,
  rangeUpTo,
  type Excerpt,
} from '../../../projections/pictures/spacetime/excerpt.ts';
import { filterFor, type DiagramFocus } from '../../../projections/pictures/spacetime/focus.ts';
import type { Interval } from '../../../projections/topics/journal/search.ts';
import { useLive, type Live } from '../../state/cluster/live.ts';
import { useViewer, type Selection } from '../../state/selection/viewer-store.ts';
import { useMessagesView } from '../../state/selection/messages-store.ts';
import { useViewFocus } from '../../state/view/view-focus.ts';
import { useWhy } from '../../state/selection/why-store.ts';

/** The maximum number of messages and marks that the diagram draws. */
export const DRAWN_MAX = 240;

export interface MessagesOptions {
  /** The history that these options apply to. They are reset when the history changes. */
  readonly history: number;
  readonly focus: DiagramFocus;
  /** The visible time range, or null to follow the playhead. */
  readonly range: Interval | null;
  /** Whether the range was set only to freeze the view while something is selected. If so, it is cleared with the selection. */
  readonly isFrozen: boolean;
  /** The number of items that fit side by side. */
  readonly capacity: number;
}

export const ALL: DiagramFocus = { type: 'all' };

const DEFAULTS = { focus: ALL, range: null, isFrozen: false } as const;

const useStore = create<MessagesOptions>(() => ({ ...DEFAULTS, history: 0, capacity: 36 }));

/** Unfreezes the view once nothing is selected. The subject of an open “Why?” panel counts as selected. */
function unfreeze(): void {
  const about = useViewer.getState().selection ?? useWhy.getState().open?.about ?? null;
  if (about === null && useStore.getState().isFrozen)
    useStore.setState({ range: null, isFrozen: false });
}

useViewer.subscribe(unfreeze);
useWhy.subscribe(unfreeze);

const optionsIn = ({ source }: Live, options: MessagesOptions): MessagesOptions =>
  options.history === source.history
    ? options
    : { ...options, ...DEFAULTS, history: source.history };

export const useMessagesOptions = (): MessagesOptions => optionsIn(useLive(), useStore());

export const setMessagesOptions = (live: Live, change: Partial<MessagesOptions>): void =>
  useStore.setState((options) => ({ ...optionsIn(live, options), ...change }));

export const setFocus = (live: Live, focus: DiagramFocus): void =>
  setMessagesOptions(live, { ...DEFAULTS, focus });

/** Keeps the range inside the history, and at least a millisecond long. */
export function setRange(live: Live, requested: Interval): void {
  const begins = live.session.kept()[0]?.at ?? 0;
  const ends = live.source.liveAt();
  const length = Math.max(1000, Math.abs(requested.to - requested.from));
  const from = Math.max(begins, Math.min(requested.from, requested.to, ends - 1000));
  const range = { from: Math.round(from), to: Math.round(Math.min(ends, from + length)) };
  setMessagesOptions(live, { range, isFrozen: false });
}

/** The selected journal record's number. */
export const selectedRecord = (selection: Selection | null): number | null =>
  selection?.via?.n ?? null;

/** Says what the view would call the message or mark of this record. */
export function recordWords({ session, source }: Live, n: number): string | undefined {
  const records = session.kept();
  const { items } = new Diagram(filterFor(ALL, records), true).take(records, source.live);
  const item = items.find((each) => each.n === n) ?? items.find((each) => recordOf(each) === n);
  return item && itemWords(item);
}

const FOCUS_NAME =
  /^(all|region|operation|transaction)-(\d{1,16})(?:-from-(\d{1,15})-to-(\d{1,15}))?(-routine)?$/;

function numberOf(focus: DiagramFocus): number {
  if (focus.type === 'region') return focus.region;
  if (focus.type === 'operation') return focus.op;
  return focus.type === 'transaction' ? focus.startTs : 0;
}

function focusOf(type: string, number: number): DiagramFocus {
  if (type === 'region') return { type, region: number };
  if (type === 'operation') return { type, op: number };
  return type === 'transaction' ? { type, startTs: number } : ALL;
}

/** Lets a link carry the subject, a range that the user chose, and whether routine messages are drawn. */
export function useLinkedOptions(): void {
  const live = useLive();
  const { focus, range, isFrozen } = useMessagesOptions();
  const heartbeats = useMessagesView((state) => state.heartbeats);
  // A frozen range depends on the width of the window, so the receiver finds the selection in its own.
  const span =
    range === null || isFrozen ? '' : `-from-${Math.round(range.from)}-to-${Math.round(range.to)}`;
  const rest = span + (heartbeats ? '-routine' : '');
  const name =
    focus.type === 'all' && rest === '' ? undefined : `${focus.type}-${numberOf(focus)}${rest}`;
  useViewFocus(name, FOCUS_NAME, (...fields) => {
    const [type = '', number, from, to, routine] = fields;
    setMessagesOptions(live, { focus: focusOf(type, Number(number)) });
    if (from !== '') setRange(live, { from: Number(from), to: Number(to) });
    useMessagesView.setState({ heartbeats: routine !== '' });
  });
}

let cached: { history: number; focus: DiagramFocus; heartbeats: boolean; diagram: Diagram } | null =
  null;
onLanguageChange(() => (cached = null));

export interface VisibleMessages extends Excerpt {
  readonly diagram: Diagram;
  readonly range: Interval;
}

/** What the view shows now, or would show if it were open. */
export function visibleMessages(live: Live): VisibleMessages {
  const { history, focus, range: requested, capacity } = optionsIn(live, useStore.getState());
  const { heartbeats } = useMessagesView.getState();
  const records = live.session.kept();
  const first = records[0];
  if (
    cached?.history !== history ||
    cached.focus !== focus ||
    cached.heartbeats !== heartbeats ||
    cached.diagram.next < (first?.n ?? 0)
  ) {
    const diagram = new Diagram(filterFor(focus, records), heartbeats);
    cached = { history, focus, heartbeats, diagram };
  }
  const diagram = cached.diagram.take(records, live.source.live);
  diagram.forgetBefore(first?.at ?? 0);
  const now = Math.round(live.source.shownAt());
  const focusSpan =
    focus.type === 'operation' || focus.type === 'transaction' ? diagram.focusSpan : null;
  const range =
    requested ??
    (focusSpan === null
      ? rangeUpTo(diagram, now, capacity)
      : { from: Math.min(focusSpan.from, now), to: Math.min(focusSpan.to, now) });
  return { ...excerptOf(diagram, range, DRAWN_MAX), diagram, range };
}
