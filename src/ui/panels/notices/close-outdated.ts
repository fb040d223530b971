// Closes a transient notice when the user issues their next command. It watches the journal, so it works whether the
// command came from a button, the palette or `window.lab`.

import { isUserIssuable } from '../../../sim/command.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { closeNotice, closePassingNotices, transientNotice } from '../../platform/notices.ts';
import type { Live } from '../../state/cluster/live.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { perspectiveAt } from '../../state/lesson/scene-perspective.ts';

const beginsAction = ({ at, event, mark }: JournalRecord): boolean =>
  event.type === 'command/given' &&
  isUserIssuable(event.command) &&
  !mark?.continues &&
  !mark?.isOpening &&
  perspectiveAt(useScene.getState(), at).actor === 'you';

/** Closes the transient notice on each new user command. Returns a function that stops watching. */
export function closeOutdated({ session }: Live): () => void {
  // Ignore the records replayed when the subscription starts, and those that a new history shares with the old one.
  let isListening = false;
  let sharedRecords = 0;
  const leaveCluster = (): void => {
    sharedRecords = 0;
    if (isListening && transientNotice()?.isAboutCluster) closeNotice();
  };
  const stop = session.onRecords({
    reset: leaveCluster,
    rewind(_begin, records) {
      sharedRecords = records;
    },
    records(batch) {
      if (!isListening || session.state().phase.name !== 'running') return;
      if (batch.some((record) => record.n >= sharedRecords && beginsAction(record)))
        closePassingNotices();
    },
  });
  isListening = true;
  return () => {
    leaveCluster();
    stop();
  };
}
