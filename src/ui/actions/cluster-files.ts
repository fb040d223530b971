// Actions on a cluster's whole recording: saving it to a file, and starting over.

import type { Session } from '../../browser/protocol/session-types.ts';
import { t } from '../../language/translate.ts';
import { showNotice } from '../platform/notices.ts';
import { download, reportResult, undoStartOver } from './report-and-save.ts';

export async function saveRecording(session: Session): Promise<void> {
  const name = session.state().cluster?.name ?? 'loom';
  const text = await session.exportRecording();
  download(text, `${name.replace(/[^\p{L}\p{N}]+/gu, '-').toLowerCase()}.loom.json`);
}

/** Restarts the cluster from its seed. With `filled`, it gets a leader and the sample keys. */
export async function startOver(session: Session, filled?: true): Promise<void> {
  const result = await session.clusters.startOver(filled);
  const text = t('The cluster started over with the same seed.');
  // Untranslated: this is shown as a console line.
  reportResult('start over', result, text);
  if (!result.ok || session.state().cluster?.canUndo !== true) return;
  const undo = { label: t('Undo start over'), run: () => void undoStartOver(session) };
  showNotice({ text, icon: 'restart', undo });
}
