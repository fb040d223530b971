// Opens a recording or a script as a cluster of its own. A damaged file changes nothing, and a notice says where it is wrong.

import type { Done } from '../../browser/protocol/session-types.ts';
import { readChosen } from '../platform/file-text.ts';
import type { Live } from '../world/live.ts';
import { noticesNow, showNotice, type Notice } from '../platform/notices.ts';
import { isPlaygroundRun, showCallsIfAny } from './program-run.ts';
import { say } from './say-done.ts';
import { setViewer, showStatus } from '../viewer/viewer-store.ts';

export async function openRecording(live: Live, file: File): Promise<void> {
  const { name } = file;
  const before = noticesNow();
  const done = await opened(live, file);
  setViewer({ refusedFile: done.ok ? null : { name, reason: done.reason } });
  if (!done.ok) return;
  say(`open ${name}`, done, 'It runs in its own cluster.');
  // A warning about the file matters more than that it is open.
  const isNew = ({ topic, text }: Notice): boolean =>
    topic !== undefined && !before.some((old) => old.topic === topic && old.text === text);
  noticesNow().filter(isNew).forEach(showNotice);
  showCallsIfAny(live.source);
}

async function opened({ session }: Live, file: File): Promise<Done> {
  const read = await readChosen(file);
  if (!read.ok) return read;
  if (isPlaygroundRun(read.text)) return openedAtItsEnd(session, read.text);
  if (/^\s*\{/.test(read.text)) return session.importRecording(read.text);
  const script = await played(file.name, read.text);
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

/** A script is run to its end in a thread of its own. */
async function played(name: string, text: string) {
  showStatus(`open ${name}`, 'Running the script.');
  const { startReplays } = await import('../../browser/page/replays.ts');
  const { call, end } = await startReplays();
  try {
    const read = await call.recordingOfScript(text);
    const [note] = read.ok ? read.notes : [];
    if (note !== undefined) showNotice({ topic: 'quotes', text: `${name}: ${note}` });
    return read;
  } finally {
    end();
  }
}
