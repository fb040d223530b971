// Opens a recording or script file as a new cluster. A corrupt file changes nothing.

import { t } from '../../language/translate.ts';
import type { Done } from '../../browser/protocol/session-types.ts';
import type { Live } from '../state/cluster/live.ts';
import { closeNotice, noticesNow, showNotice, type PageNotice } from '../platform/notices.ts';
import { isPlaygroundRun, showCallsIfAny } from './program-run.ts';
import { reportResult } from './report-and-save.ts';
import { navigate, routeNow } from '../navigation/navigate.ts';
import { routeKindOf } from '../navigation/route.ts';
import { clusterScreen } from './cluster-screen.ts';
import { withReturnOffer } from './return-offer.ts';

/** Opens the file as a new cluster. `before` lists the notices shown before it was read, to tell which warnings are new. */
export async function openRecording(
  live: Live,
  file: { readonly name: string; readonly text: string },
  before: readonly PageNotice[],
): Promise<Done> {
  const { name, text } = file;
  const { session } = live;
  const read = /^\s*\{/.test(text)
    ? ({ ok: true, recording: text } as const)
    : await recordScript(name, text);
  if (!read.ok) return read;
  const done = await withReturnOffer(session, () =>
    isPlaygroundRun(text) ? openPaused(session, text) : session.importRecording(read.recording),
  );
  if (!done.ok) return done;
  if (routeKindOf(routeNow()) !== 'cluster') navigate(clusterScreen());
  reportResult(openLine(name), done, t('The recording runs in its own cluster.'));
  // Bring any new warnings about the file back to the front, since they matter more than the confirmation.
  const isNew = ({ topic, text: words }: PageNotice): boolean =>
    topic !== undefined && !before.some((old) => old.topic === topic && old.text === words);
  noticesNow().filter(isNew).forEach(showNotice);
  showCallsIfAny(live.source);
  return done;
}

/** Opens a playground run paused. Its client program is not in the file, and would seem to die mid-call if time ran. */
async function openPaused(session: Live['session'], text: string): Promise<Done> {
  const { playing } = session.state();
  session.stop();
  const done = await session.importRecording(text);
  if (!done.ok && playing) session.play();
  return done;
}

// Untranslated: this is shown as a console line.
const openLine = (name: string): string => `open ${name}`;

/** Runs a script to completion in a separate thread. */
async function recordScript(name: string, text: string) {
  const { startReplays } = await import('../../browser/page/replays.ts');
  const { call, end } = await startReplays();
  showNotice({ topic: 'script', text: t('Running the script.') });
  try {
    const read = await call.recordingOfScript(text);
    const [note] = read.ok ? read.notes : [];
    if (note !== undefined)
      showNotice({ topic: 'quotes', text: t('{name}: {note}', { name, note }) });
    return read;
  } finally {
    closeNotice('script');
    end();
  }
}
