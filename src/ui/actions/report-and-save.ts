// Reports the result of a menu or dialog action in a notice, and downloads recordings and other files.

import { paragraph, t } from '../../language/translate.ts';
import type { Done, Session } from '../../browser/protocol/session-types.ts';
import { copyText } from '../platform/clipboard.ts';
import { permissionWords, noteBlocked, sandboxAllows } from '../platform/embedding.ts';
import { DESELECTED, setViewer, showStatus } from '../state/selection/viewer-store.ts';

/** Shows `words` in a notice on success, or the reason on failure. */
export function reportResult(line: string, done: Done, words: string): void {
  if (!done.ok) return showStatus(line, done.reason, true);
  setViewer({ ...DESELECTED, tool: null });
  return showStatus(line, words);
}

export async function undoStartOver(session: Session): Promise<void> {
  const done = await session.clusters.undoStartOver();
  const text = t('Your earlier run is back. It goes on from its disks, as after a power cut.');
  reportResult('undo', done, text);
}

/** Saves one of a cluster's stored histories as a file. */
export async function saveHistory(session: Session, cluster: string, key: string): Promise<void> {
  const read = await session.clusters.history(cluster, key);
  if (read.ok) return download(read.text, `history-${key}.loom.json`);
  // Untranslated: this is shown as a console line.
  return showStatus('save the history', read.reason, true);
}

export function download(
  text: string | Uint8Array<ArrayBuffer>,
  name: string,
  type = 'application/json',
): void {
  const address = URL.createObjectURL(new Blob([text], { type }));
  const link = document.createElement('a');
  link.href = address;
  link.download = name;
  link.click();
  URL.revokeObjectURL(address);
  const allowed = sandboxAllows('allow-downloads');
  if (allowed === true) return;
  const blocked =
    allowed === null
      ? t('If {name} did not arrive, downloads are blocked here.', { name })
      : t('{name} was not saved: downloads are blocked here.', { name });
  noteBlocked(paragraph([blocked, permissionWords('allow-downloads')]), {
    buttons:
      typeof text === 'string'
        ? [{ label: t('Copy the file’s text'), run: () => void copyText(text, name) }]
        : [],
  });
}

/** Saves the recording of the open cluster as a file. */
export async function saveRun(session: Session): Promise<void> {
  download(await session.exportRecording(), 'playground.loom.json');
}
