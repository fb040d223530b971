// Opens the “What if” dialog for a command. The route refers to the command by number, so it is looked up in the
// recording first.

import { create } from 'zustand';
import type { Session } from '../../browser/protocol/session-types.ts';
import { isCurrent, openLayer, useNavigation } from '../navigation/navigate.ts';
import { reportFailure } from '../state/selection/viewer-store.ts';
import type { WhatIfSubject } from './what-if-command.ts';

interface WhatIfRequest {
  readonly visit: string;
  readonly number: number;
  readonly question: string | null;
}

/** The last “What if” question opened from a button or menu. It is stored here because the URL cannot hold its title. */
export const useWhatIfRequest = create<{ readonly request: WhatIfRequest | null }>()(() => ({
  request: null,
}));

async function open(session: Session, subject: WhatIfSubject): Promise<void> {
  const { visit } = useNavigation.getState();
  const [text, { readRecording }, { indexOf }] = await Promise.all([
    session.exportRecording(),
    import('../../lab/recording/recording-format.ts'),
    import('./what-if-command.ts'),
  ]);
  if (!isCurrent(visit)) return;
  const read = readRecording(text);
  const number = read.ok ? indexOf(read.recording, subject) + 1 : 0;
  useWhatIfRequest.setState({ request: { visit, number, question: subject.question ?? null } });
  openLayer('whatIf', number);
}

export const openWhatIf = (session: Session, subject: WhatIfSubject): void =>
  void open(session, subject).catch(reportFailure);
