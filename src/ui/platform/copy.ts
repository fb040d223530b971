// Copies a link, and warns if the link may not work for other people.

import { paragraph, t } from '../../language/translate.ts';
import { closeNotice, showNotice, type NoticeButton } from './notices.ts';
import { isLocalHost, linksLeadNowhere } from './public-address.ts';
import { useCopyDialog, writeClipboard, type CopyRequest } from './clipboard.ts';

/** Some mail programs truncate links at 1,024 characters. */
const MAIL_SAFE_LENGTH = 1000;

/** A warning about a link has a topic, so that a confirmation from the caller does not replace it. */
const ABOUT_LINK = { topic: 'copy', isPassing: true } as const;

export function localWarning(link: string): string | null {
  const { hostname } = new URL(link);
  return isLocalHost(hostname)
    ? t('This link leads to {hostname}, so it opens only on this computer.', { hostname })
    : null;
}

export const lengthWarning = (link: string): string | null =>
  link.length > MAIL_SAFE_LENGTH
    ? t(
        'This link has {length, number} characters, and some mail programs cut off links longer than {most, number}. A file is safer.',
        { length: link.length, most: MAIL_SAFE_LENGTH },
      )
    : null;

/** Returns whether the link was copied. If not, the copy dialog is opened. */
export async function copy(
  request: CopyRequest & Required<Pick<CopyRequest, 'link'>>,
): Promise<boolean> {
  const { text, link, feedback = 'note' } = request;
  closeNotice('copy');
  const copied = !linksLeadNowhere() && (await writeClipboard(link.toCode?.(text) ?? text));
  const openDialog = () => useCopyDialog.setState({ shown: { ...request, copied } });
  if (!copied || feedback === 'dialog') {
    openDialog();
    return copied;
  }
  const warns = feedback !== 'caller-warns';
  const local = warns ? localWarning(text) : null;
  const warnings = paragraph([link.warning ?? null, warns ? lengthWarning(text) : null]);
  const buttons: NoticeButton[] = [];
  if (local !== null) buttons.push({ label: t('Change the address'), run: openDialog });
  if (warnings !== '' && link.save) buttons.push({ label: t('Save as a file'), run: link.save });
  const words = paragraph([feedback === 'note' ? t('Copied.') : null, local, warnings]);
  const isTransient = local === null && warnings === '';
  if (words !== '')
    showNotice({ icon: 'link', text: words, buttons, ...(!isTransient && ABOUT_LINK) });
  return true;
}

/** Explains why no link could be made, and offers a file instead. */
export const offerFileInstead = (reason: string, save: () => void): void =>
  showNotice({ ...ABOUT_LINK, text: reason, buttons: [{ label: t('Save as a file'), run: save }] });
