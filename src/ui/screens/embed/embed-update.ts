// Reloads an embed at its current step after the site is updated, because embeds keep no offline copy of the old files.

import { create } from 'zustand';
import { isInDeck, stayInDeck } from '../../actions/lesson/deck.ts';
import { saveHistoryNote, historyNote, reloadPage } from '../../navigation/navigate.ts';
import { useUpdates, watchForUpdates } from '../../platform/updates.ts';
import { openEmbedAt, targetStep } from './embed-store.ts';

/** State that survives the reload. A newer build reads what an older one wrote, so never change a field's meaning. */
interface ReloadState {
  /** The builds that have already triggered a reload. A cache may serve one of them again, which must not cause a loop. */
  readonly builds?: readonly string[];
  readonly step?: number | undefined;
  readonly hasDeck?: boolean;
}

/** Whether the embed is out of date and needs the reader to reload it. */
export const useNeedsReload = create<boolean>()(() => false);

let builds: readonly string[] = [];

const savePosition = (): boolean =>
  saveHistoryNote({
    builds: [...builds, __BUILD_ID__],
    step: targetStep(),
    hasDeck: isInDeck(),
  } satisfies ReloadState);

export function reloadEmbed(): void {
  savePosition();
  reloadPage();
}

/** Restores the embed's position from before a reload, or else opens what its URL names. */
export function resumeEmbed(): void {
  const note: ReloadState = historyNote();
  builds = note.builds ?? [];
  saveHistoryNote({ builds });
  if (note.hasDeck) stayInDeck();
  openEmbedAt(note.step);
}

export function reloadOnUpdate(): void {
  watchForUpdates();
  useUpdates.subscribe(({ updated }, before) => {
    if (updated === before.updated) return;
    if (updated && !builds.includes(__BUILD_ID__) && savePosition()) reloadPage();
    else useNeedsReload.setState(updated);
  });
}
