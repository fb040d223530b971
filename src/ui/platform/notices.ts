// Holds the notices that need the user's attention on any screen. The notice bar shows the newest one, and lists the
// persistent ones that still apply.

import { create } from 'zustand';
import { t } from '../../language/translate.ts';
import type { World } from '../../projections/state/world.ts';
import type { Micros } from '../../tikv/ids.ts';
import type { IconName } from '../components/icon.tsx';

export interface NoticeButton {
  readonly label: string;
  readonly icon?: IconName;
  /** The button's tooltip. */
  readonly hint?: string;
  readonly shortcut?: string;
  /** The main button is drawn with a border. */
  readonly isMain?: boolean;
  /** Pressing a button closes its notice, unless this is set. */
  readonly keepsNotice?: boolean;
  readonly run: () => void;
}

export interface PageNotice {
  readonly text: string;
  /** A bold sentence before the text. */
  readonly head?: string;
  readonly icon?: IconName;
  /** The icon's color. */
  readonly tone?: 'commit' | 'fault' | 'replication' | 'lock';
  /** The notice's tooltip. */
  readonly title?: string;
  readonly buttons?: readonly NoticeButton[];
  /** Lines under the text. */
  readonly list?: readonly string[];
  readonly progress?: { readonly done: Micros; readonly of: Micros; readonly label: string };
  /**
   * Checks that a notice without a topic is still true. Without this check, one that has no button leaves soon after the
   * cluster's time moves.
   */
  readonly holds?: ((world: World) => boolean) | undefined;
  /** Marks a low-priority notice, which is queued behind the others instead of replacing one. */
  readonly givesWay?: boolean;
  /** The action that Ctrl+Z runs until the next notice appears. The bar also shows it as a button. */
  readonly undo?: Pick<NoticeButton, 'label' | 'run'>;
  /**
   * An id that makes the notice persistent: it stays until it is closed or replaced by one with the same topic. A notice
   * without a topic leaves with the next notice, action, history, cluster or screen (panels/notices/close-outdated.ts).
   */
  readonly topic?: string;
  /** Closes a notice with a topic as soon as the user moves on, like one without a topic. */
  readonly isPassing?: boolean;
  /** The notice describes a current condition, so only its owner can remove it. */
  readonly cannotClose?: boolean;
  readonly onClose?: () => void;
}

/** The bar shows the last notice. At most one notice has no topic. */
export const useNotices = create<{ readonly notices: readonly PageNotice[] }>()(() => ({
  notices: [],
}));

export const noticesNow = (): readonly PageNotice[] => useNotices.getState().notices;

const without = (topic: string | undefined): PageNotice[] =>
  noticesNow().filter((notice) => notice.topic !== topic);

export function showNotice(notice: PageNotice): void {
  if (notice.givesWay && notice.topic === undefined && transientNotice() !== undefined) return;
  const others = without(notice.topic);
  useNotices.setState({ notices: notice.givesWay ? [notice, ...others] : [...others, notice] });
}

/**
 * Shows a notice about an ongoing condition. Unless it is urgent, it waits behind an error that is already showing,
 * because the error may be why the user is on this screen.
 */
export function showCondition(notice: PageNotice): void {
  const isUrgent = notice.tone === 'fault' || notice.cannotClose === true;
  showNotice({ givesWay: !isUrgent && noticesNow().at(-1)?.tone === 'fault', ...notice });
}

/** Updates the notice with this topic, if there is one. It keeps its position, and does not count as new. */
export function updateNotice(notice: PageNotice): void {
  const notices = noticesNow();
  const index = notices.findIndex(({ topic }) => topic === notice.topic);
  if (index >= 0) useNotices.setState({ notices: notices.with(index, notice) });
}

/** The notice that has no topic. */
export const transientNotice = (): PageNotice | undefined =>
  noticesNow().find(({ topic }) => topic === undefined);

/** Closes the notice with this topic or, by default, the one that has no topic. */
export function closeNotice(topic?: string): void {
  const notices = without(topic);
  if (notices.length < noticesNow().length) useNotices.setState({ notices });
}

/** Closes the notices that only answered the user's previous action, or those of them that `which` selects. */
export function closePassingNotices(which: (notice: PageNotice) => boolean = () => true): void {
  for (const notice of noticesNow())
    if ((notice.topic === undefined || notice.isPassing) && which(notice))
      closeNotice(notice.topic);
}

/** Says why a file or an address could not be opened or saved. Neither time nor a confirmation closes this notice. */
export const showFileProblem = (text: string): void =>
  showNotice({ topic: 'file', isPassing: true, icon: 'close', tone: 'fault', text });

/**
 * Reports that stored work was removed or replaced, with an “Undo” button. Each offer has its own topic, because it may
 * hold the only copy of that work.
 */
export const offerUndo = (text: string, undo: () => void): void =>
  // Untranslated: `topic` is an internal id.
  showNotice({ topic: `undo ${text}`, text, buttons: [{ label: t('Undo'), run: undo }] });
