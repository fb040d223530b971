// Keeps the schedules that the user has written. The URL holds only the open schedule, so without these copies, leaving
// the screen or choosing an example would lose it.

import { useEffect, useRef } from 'react';
import { t } from '../../../language/translate.ts';
import { printStep } from '../../../schedules/notation/print-schedule.ts';
import { readAnySchedule } from '../../../schedules/notation/read-schedule.ts';
import {
  readScheduleLink,
  scheduleFragment,
  type WrittenPlan,
} from '../../../schedules/schedule-link.ts';
import { pageEdition } from '../../actions/schedule-address.ts';
import { offerUndo, showNotice } from '../../platform/notices.ts';
import { storedCollection, type StoredEntry } from '../../platform/stored-collection.ts';
import { storageFullWords } from '../../platform/web-storage.ts';
import type { OpenSchedule } from './use-open-schedule.ts';

export type OwnSchedule = StoredEntry<WrittenPlan>;

/** The most recently edited schedule comes first. */
export const ownSchedules = storedCollection<WrittenPlan>('schedule', (fragment) => {
  const read = readScheduleLink(fragment);
  return read.ok ? { ok: true, value: read } : { ...read, name: t('Your schedule') };
});

const ownWithText = (text: string): OwnSchedule | undefined =>
  ownSchedules.use.getState().entries.find(({ value }) => value.text === text);

/** Commits are left out, because Loom adds the missing ones. */
function stepsOf(written: WrittenPlan): string[] {
  const read = readAnySchedule(written.text, written.edition);
  const steps = read.ok ? read.schedule.steps : [];
  return steps.filter(({ does }) => does !== 'commit').map(printStep);
}

/** An edit changes or removes at most one step. Anything more, such as a paste, starts another schedule. */
function isEditOf(before: WrittenPlan, after: WrittenPlan): boolean {
  const kept = new Set(stepsOf(after));
  return stepsOf(before).filter((step) => !kept.has(step)).length <= 1;
}

/** Stores a schedule. `previousText` is the text of the user's own schedule that it was made from, if any. */
export function keepSchedule(written: WrittenPlan, previousText: string | null = null): void {
  const fragment = scheduleFragment(written);
  const same = ownWithText(written.text);
  const source = previousText === null ? undefined : ownWithText(previousText);
  const previous = same ?? source;
  const replaces = [...new Set([same, source])].flatMap((own) =>
    own !== undefined && isEditOf(own.value, written) ? [own] : [],
  );
  if (replaces.length === 1 && same?.isStored && scheduleFragment(same.value) === fragment) return;
  if (ownSchedules.put(fragment, { replaces }).refusal !== null && previous?.isStored !== false)
    showNotice({
      topic: 'progress',
      text: t('Your schedule is not stored. {reason} Copy its link before you close this tab.', {
        reason: storageFullWords(),
      }),
    });
}

/** Stores and returns a schedule that the user entered on another screen. One that is already stored keeps its mode. */
export function keepEnteredSchedule(text: string): WrittenPlan {
  const mode = ownWithText(text)?.value.mode ?? 'optimistic';
  const written = { text, mode, edition: pageEdition() };
  if (readAnySchedule(text).ok) keepSchedule(written);
  return written;
}

export function removeSchedule(own: OwnSchedule): void {
  const copies = ownSchedules.use.getState().entries.filter(({ text }) => text === own.text);
  offerUndo(t('Removed the schedule from your list.'), ownSchedules.remove(copies));
}

interface TextEdit {
  readonly text: string;
  readonly isTyped: boolean;
}

interface KeptText {
  readonly text: string;
  /** Whether Loom wrote this text, as it does after a step is moved. The user's own words and order are never replaced. */
  readonly isRewritten: boolean;
}

/**
 * Stores the open schedule whenever it changes, if it is the user's own: either a stored one, or one that they edited.
 * Examples are never stored. Returns a function to call with each edit.
 */
export function useKeptSchedule({
  text,
  plan,
  reading,
  example,
}: OpenSchedule): (edit: TextEdit) => void {
  const lastEdit = useRef<TextEdit>(null);
  const kept = useRef<KeptText>(null);
  useEffect(() => {
    const previous = kept.current;
    const edit = lastEdit.current?.text === text ? lastEdit.current : null;
    const isOwn =
      reading !== null &&
      example === undefined &&
      (previous !== null || edit !== null || ownWithText(text) !== undefined);
    const isRewritten =
      previous?.text === text
        ? previous.isRewritten
        : edit?.isTyped !== true && ownWithText(text) === undefined;
    kept.current = isOwn ? { text, isRewritten } : null;
    if (!isOwn) return;
    const mayReplace = previous !== null && (edit?.isTyped === true || previous.isRewritten);
    keepSchedule({ ...plan, text }, mayReplace ? previous.text : null);
  }, [text, plan, reading, example]);
  return (edit) => {
    lastEdit.current = edit;
  };
}
