// Whatever needs the visitor's attention, on any screen. A bar shows the newest notice, and lists the lasting ones that still hold.

import { create } from 'zustand';
import { t } from '../../language/translate.ts';
import type { Micros } from '../../tikv/ids.ts';
import type { IconName } from '../components/icon.tsx';

export interface NoticeButton {
  readonly label: string;
  readonly icon?: IconName;
  /** Its tooltip. */
  readonly hint?: string;
  readonly shortcut?: string;
  /** It has a border. */
  readonly isMain?: boolean;
  /** Pressing a button closes its notice, unless this is set. */
  readonly keepsNotice?: boolean;
  readonly run: () => void;
}

export interface Notice {
  readonly text: string;
  /** A bold sentence before the text. */
  readonly head?: string;
  readonly icon?: IconName;
  /** It colors the icon. */
  readonly tone?: 'commit' | 'fault' | 'replication' | 'lock';
  /** Its tooltip. */
  readonly title?: string;
  readonly buttons?: readonly NoticeButton[];
  /** Lines under the text. */
  readonly list?: readonly string[];
  readonly progress?: { readonly done: Micros; readonly of: Micros; readonly label: string };
  /** It goes when another cluster opens. */
  readonly isAboutCluster?: boolean;
  /** It matters less than any other notice, so it replaces none, and waits behind the others. */
  readonly givesWay?: boolean;
  /** What Ctrl Z does until the next notice comes. The bar shows it as a button. */
  readonly undo?: Pick<NoticeButton, 'label' | 'run'>;
  /**
   * A notice with a topic lasts until it is closed, or until another one has the same topic. Without a topic, it stays only
   * until the next notice or action.
   */
  readonly topic?: string;
  /** It is true of the cluster right now, so only its owner can take it away. */
  readonly cannotClose?: boolean;
  readonly onClose?: () => void;
}

/** The bar shows the last of them, and at most one has no topic. */
export const useNotices = create<{ readonly notices: readonly Notice[] }>()(() => ({
  notices: [],
}));

export const noticesNow = (): readonly Notice[] => useNotices.getState().notices;

const without = (topic: string | undefined): Notice[] =>
  useNotices.getState().notices.filter((notice) => notice.topic !== topic);

export function showNotice(notice: Notice): void {
  if (notice.givesWay && notice.topic === undefined && passingNotice() !== undefined) return;
  const others = without(notice.topic);
  useNotices.setState({ notices: notice.givesWay ? [notice, ...others] : [...others, notice] });
}

/**
 * A condition is announced whenever its screen is drawn, which may be long after it began. So unless it is urgent, it leaves
 * an error in the bar: that error may be why the visitor was sent to this screen.
 */
export function showCondition(notice: Notice): void {
  const isUrgent = notice.tone === 'fault' || notice.cannotClose === true;
  showNotice({ givesWay: !isUrgent && noticesNow().at(-1)?.tone === 'fault', ...notice });
}

/** Changes the notice on this topic, if there is one. It keeps its place, and does not count as new. */
export function updateNotice(notice: Notice): void {
  const { notices } = useNotices.getState();
  const place = notices.findIndex(({ topic }) => topic === notice.topic);
  if (place >= 0) useNotices.setState({ notices: notices.with(place, notice) });
}

/** The notice that has no topic. */
export const passingNotice = (): Notice | undefined =>
  useNotices.getState().notices.find(({ topic }) => topic === undefined);

/** Takes away the notice on this topic, or else the one that has no topic. */
export function closeNotice(topic?: string): void {
  const notices = without(topic);
  if (notices.length < useNotices.getState().notices.length) useNotices.setState({ notices });
}

/** Says that stored work was removed or replaced, with a button that takes it back. */
export const offerUndo = (text: string, undo: () => void): void =>
  showNotice({ topic: 'lesson', text, buttons: [{ label: t('Undo'), run: undo }] });
