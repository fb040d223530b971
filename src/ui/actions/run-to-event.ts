// Runs the simulation until a condition holds or a notable event occurs, and jumps back to the previous such event.

import { create } from 'zustand';
import type { UntilAnswer } from '../../lab/verbs/answers.ts';
import {
  expressionFor,
  categoryOf,
  EVENT_CATEGORIES,
  type EventCategory,
} from '../../projections/topics/cluster/event-category.ts';
import { listed, duration } from '../../projections/state/format.ts';
import { categoryName } from '../../projections/topics/cluster/event-category-words.ts';
import type { Live } from '../state/cluster/live.ts';
import { showStatus } from '../state/selection/viewer-store.ts';
import { t } from '../../language/translate.ts';
import { closeNotice, showNotice } from '../platform/notices.ts';
import { wallClock } from '../clock/wall-clock.ts';

interface RunUntilState {
  /** The categories of event that count as notable. */
  readonly kinds: readonly EventCategory[];
  /** The condition that the simulation is running until, if any. */
  readonly running: string | null;
  /** How far the two step buttons move: by one event, or by one notable event. */
  readonly stepBy: 'event' | 'notable';
  /** Whether the “Run until…” dialog is open. */
  readonly isAsking: boolean;
  /** The condition last typed into that dialog. */
  readonly condition: string;
}

export const useRunUntil = create<RunUntilState>()(() => ({
  kinds: EVENT_CATEGORIES.map(({ id }) => id),
  running: null,
  stepBy: 'event',
  isAsking: false,
  condition: '',
}));

export function toggleKind(kind: EventCategory): void {
  const { kinds } = useRunUntil.getState();
  const next = kinds.includes(kind) ? kinds.filter((each) => each !== kind) : [...kinds, kind];
  useRunUntil.setState({ kinds: next });
}

/** Names the selected event kinds, such as `election or answer`, or `notable event` if all are selected. */
function kindWords(kinds: readonly EventCategory[]): string {
  if (kinds.length === 0 || kinds.length === EVENT_CATEGORIES.length) return t('notable event');
  const selected = EVENT_CATEGORIES.map(({ id }) => id).filter((id) => kinds.includes(id));
  return listed(selected.map(categoryName), 'or');
}

const isSelected = (kinds: readonly EventCategory[], kind: EventCategory | null): boolean =>
  kind !== null && kinds.includes(kind);

/** Goes to the next notable event. In the past (`looking`), it jumps to a recorded one if it can, instead of running. */
export async function runToNext({ session, source }: Live): Promise<void> {
  const { kinds, running } = useRunUntil.getState();
  if (running !== null) return;
  if (kinds.length === 0) {
    const text = t('No event is notable. Choose some under “Step by” in the speed menu.');
    return showStatus('', text, true);
  }
  const { looking } = source;
  const records = session.kept();
  if (looking !== null) {
    const found = records
      .slice(Math.max(0, looking.records - (records[0]?.n ?? 0)))
      .find(({ event }) => isSelected(kinds, categoryOf(event)));
    if (found !== undefined) return source.lookBack.toRecord(found.n);
    source.lookBack.backToNow();
  }
  const expression = expressionFor(kinds, source.live.records);
  return runUntil({ session, source }, expression, kindWords(kinds));
}

/** Moves the playhead back to the previous notable event. */
export function lookAtPrevious({ session, source }: Live): void {
  const { kinds } = useRunUntil.getState();
  const records = session.kept();
  const shownRecordCount = source.looking?.records ?? source.live.records;
  const shownIndex = shownRecordCount - 1 - (records[0]?.n ?? 0);
  // Skip events at the current instant, because they are already on screen.
  const found = records
    .slice(0, Math.max(0, shownIndex))
    .findLast(({ at, event }) => at < source.shownAt() && isSelected(kinds, categoryOf(event)));
  if (found !== undefined) return source.lookBack.toRecord(found.n);
  showStatus('', t('There is no {kind} before this moment.', { kind: kindWords(kinds) }), true);
}

/** Delays the progress notice, so that it does not flash up during short runs. */
const NOTICE_DELAY_MS = 400;

/** Runs until the expression is true or the user cancels. `kind`, if set, replaces the expression in notices. */
export async function runUntil(
  { session, source }: Live,
  expression: string,
  kind: string | null = null,
): Promise<void> {
  source.lookBack.backToNow();
  useRunUntil.setState({ running: expression });
  const text =
    kind === null
      ? t('Running until {expression}.', { expression })
      : t('Running to the next {kind}.', { kind });
  const buttons = [{ label: t('Cancel'), run: () => session.cancel() }];
  const notice = { topic: 'running', icon: 'next', text, buttons, cannotClose: true } as const;
  const cancelNotice = wallClock.after(NOTICE_DELAY_MS, () => showNotice(notice));
  try {
    const answer = await session.until(expression);
    // Untranslated: it is a console line.
    const line = kind === null ? `wait until {${expression}}` : '';
    if (answer.met)
      return showStatus(line, kind === null ? t('This is true now, so time is stopped.') : '');
    return showStatus(line, kind === null ? answer.why : noEventWords(kind, answer), true);
  } finally {
    cancelNotice();
    closeNotice(notice.topic);
    useRunUntil.setState({ running: null });
  }
}

function noEventWords(kind: string, { why, timedOutAfter }: UntilAnswer & { met: false }): string {
  if (timedOutAfter === undefined) return why;
  const time = duration(timedOutAfter * 1000);
  return t('No {kind} happened in the next {time}.', { kind, time });
}
