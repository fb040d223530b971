// Writes to the clipboard. Where it is unavailable (plain HTTP, most iframes), a dialog shows the text preselected.

import { create } from 'zustand';
import { asWork } from '../../browser/protocol/pending-work.ts';
import { t } from '../../language/translate.ts';
import { showNotice } from './notices.ts';

interface LinkOptions {
  /** Saves the same content as a file. */
  readonly save?: (() => void) | undefined;
  /** Copies the embed code for the same content. */
  readonly embed?: () => void;
  /** A warning that the link may stop working. */
  readonly warning?: string | null;
  /** Makes the embed code that is copied in place of the link. */
  readonly toCode?: (link: string) => string;
}

export interface CopyRequest {
  readonly text: string;
  /** The dialog's title. */
  readonly title: string;
  /** The dialog's first sentence. */
  readonly about?: string;
  /** Set if the text is a link to Loom. */
  readonly link?: LinkOptions;
  /**
   * How to report success. `note` (the default) shows a notice. With `caller`, the caller reports success and a notice
   * shows only warnings. With `caller-warns`, the caller shows the warnings too. `dialog` opens the dialog.
   */
  readonly feedback?: 'note' | 'caller' | 'caller-warns' | 'dialog';
}

export const useCopyDialog = create<{
  readonly shown: (CopyRequest & { readonly copied: boolean }) | null;
}>()(() => ({ shown: null }));

export async function writeClipboard(text: string): Promise<boolean> {
  try {
    await asWork('clipboard', navigator.clipboard.writeText(text));
    return true;
  } catch {
    return false;
  }
}

/** Copies plain text. For a link to Loom use `copy`, which warns if the link may not work for other people. */
export async function copyText(text: string, title: string): Promise<void> {
  if (await writeClipboard(text)) showNotice({ icon: 'link', text: t('Copied.') });
  else useCopyDialog.setState({ shown: { text, title, copied: false } });
}
