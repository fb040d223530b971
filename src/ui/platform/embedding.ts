// Detects what the host page forbids when Loom runs in an iframe. Browsers block such calls silently, so Loom says which
// permission is missing.

import { paragraph, t } from '../../language/translate.ts';
import { listed } from '../../projections/state/format.ts';
import { isEmbedded } from '../navigation/navigate.ts';
import { showNotice, type PageNotice } from './notices.ts';
import { wallClock } from '../clock/wall-clock.ts';

/** The message that names a missing iframe permission. */
export const permissionWords = (permission: string): string =>
  t('The page that embeds Loom must add {permission} to its iframe.', { permission });

/** Checks whether the iframe's sandbox has a permission. Returns null if unknown, as with a cross-origin host. */
export function sandboxAllows(token: string): boolean | null {
  if (!isEmbedded()) return true;
  const frame = window.frameElement;
  if (frame === null) return null;
  return frame.getAttribute('sandbox')?.toLowerCase().split(/\s+/).includes(token) ?? true;
}

/** Shows a notice that offers to open Loom in a new tab, if the iframe allows that. */
export function noteBlocked(text: string, overrides: Partial<PageNotice> = {}): void {
  const newTab = { label: t('Open in a new tab'), run: () => void open(location.href) };
  const buttons = sandboxAllows('allow-popups') === true ? [newTab] : [];
  showNotice({ topic: 'frame', text, buttons, ...overrides });
}

/** Tests whether forms submit. A sandbox without `allow-forms` blocks them, breaking buttons such as “Send” and “Create”. */
function formsWork(): boolean {
  const form = document.body.appendChild(document.createElement('form'));
  let submitted = false;
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    submitted = true;
  });
  form.requestSubmit();
  form.remove();
  return submitted;
}

/** Reports the permissions that Loom needs from the start. Others are reported when they are first needed. */
export function checkEmbedding(): void {
  if (!isEmbedded()) return;
  const missing = new Map<string, string>();
  if (window.origin === 'null') missing.set('allow-same-origin', t('Nothing is stored here.'));
  if (!formsWork())
    missing.set('allow-forms', t('Buttons such as Send and Create do not work here.'));
  if (missing.size === 0) return;
  noteBlocked(paragraph([...missing.values(), permissionWords(listed([...missing.keys()]))]));
}

export function printPage(): void {
  let hasStarted = false;
  addEventListener('beforeprint', () => (hasStarted = true), { once: true });
  print();
  // Some browsers open the print dialog only after the call has returned.
  wallClock.after(1000, () => {
    if (!hasStarted && sandboxAllows('allow-modals') !== true)
      noteBlocked(
        paragraph([t('Printing seems to be blocked here.'), permissionWords('allow-modals')]),
      );
  });
}
