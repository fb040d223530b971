// Closes a passing notice once the visitor has moved on. It reads the journal, so it does not matter whether a button, the
// palette or `window.lab` gave the next command.

import { isVisitorsCommand } from '../../../sim/command.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { closeNotice, passingNotice } from '../../platform/notices.ts';
import type { Live } from '../../state/cluster/live.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { voiceAt } from '../../state/lesson/scene-voice.ts';

const beginsAction = ({ at, event, mark }: JournalRecord): boolean =>
  event.type === 'command/given' &&
  isVisitorsCommand(event.command) &&
  !mark?.continues &&
  !mark?.isOpening &&
  voiceAt(useScene.getState(), at).actor === 'you';

/** It keeps watching until the returned function is called. */
export function closeOutdated({ session }: Live): () => void {
  /** Subscribing sends the old records, and a new history sends some that it shares with the old one. Neither is news. */
  let isListening = false;
  let shared = 0;
  const leaveCluster = (): void => {
    shared = 0;
    if (isListening && passingNotice()?.isAboutCluster) closeNotice();
  };
  const stop = session.onRecords({
    reset: leaveCluster,
    rewind(_begin, records) {
      shared = records;
    },
    records(batch) {
      if (!isListening || session.state().phase.name !== 'running') return;
      if (batch.some((record) => record.n >= shared && beginsAction(record))) closeNotice();
    },
  });
  isListening = true;
  return () => {
    leaveCluster();
    stop();
  };
}
