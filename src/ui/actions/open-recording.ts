// Opens a recording or a script as a cluster of its own. A damaged file changes nothing.

import { t } from '../../language/translate.ts';
import type { Done } from '../../browser/protocol/session-types.ts';
import type { Live } from '../state/cluster/live.ts';
import { noticesNow, showNotice, type Notice } from '../platform/notices.ts';
import { isPlaygroundRun, showCallsIfAny } from './program-run.ts';
import { say } from './say-done.ts';
import { showStatus } from '../state/selection/viewer-store.ts';
import { navigate, routeNow } from '../navigation/navigate.ts';
import { kindOf } from '../navigation/route.ts';
import { clusterScreen } from './cluster-screen.ts';

/** `before` has the notices from before the file was read. */
export async function openRecording(
  live: Live,
  file: { readonly name: string; readonly text: string },
  before: readonly Notice[],
): Promise<Done> {
  const { name } = file;
  const done = await opened(live, name, file.text);
  if (!done.ok) return done;
  if (kindOf(routeNow()) !== 'cluster') navigate(clusterScreen());
  say(openLine(name), done, t('It runs in its own cluster.'));
  // A warning about the file matters more than that it is open.
  const isNew = ({ topic, text }: Notice): boolean =>
    topic !== undefined && !before.some((old) => old.topic === topic && old.text === text);
  noticesNow().filter(isNew).forEach(showNotice);
  showCallsIfAny(live.source);
  return done;
}

async function opened({ session }: Live, name: string, text: string): Promise<Done> {
  if (isPlaygroundRun(text)) return openedAtItsEnd(session, text);
  if (/^\s*\{/.test(text)) return session.importRecording(text);
  const script = await played(name, text);
  return script.ok ? session.importRecording(script.recording) : script;
}

/** The program is not in the file. If time went on, it would seem to have died in the middle of a call. */
async function openedAtItsEnd(session: Live['session'], text: string): Promise<Done> {
  const { playing } = session.state();
  session.stop();
  const done = await session.importRecording(text);
  if (!done.ok && playing) session.play();
  return done;
}

// Untranslated: it stands in for a console line.
const openLine = (name: string): string => `open ${name}`;

/** A script is run to its end in a thread of its own. */
async function played(name: string, text: string) {
  showStatus(openLine(name), t('Running the script.'));
  const { startReplays } = await import('../../browser/page/replays.ts');
  const { call, end } = await startReplays();
  try {
    const read = await call.recordingOfScript(text);
    const [note] = read.ok ? read.notes : [];
    if (note !== undefined)
      showNotice({ topic: 'quotes', text: t('{name}: {note}', { name, note }) });
    return read;
  } finally {
    end();
  }
}
