// The referee of the open challenge, on the page: it hears the same records as the views, so it judges what is seen. A
// challenge that is handed in is judged by it again.

import { create } from 'zustand';
import type { Session } from '../../browser/protocol/session-types.ts';
import type { Attempt } from '../../scenes/attempt.ts';
import type { Referee } from '../../scenes/referee.ts';
import type { Scene } from '../../scenes/scene-format.ts';
import type { Command } from '../../sim/command.ts';
import type { JournalRecord } from '../../sim/record.ts';

interface Refereed {
  /** Null: no challenge is open, or its script is still running. */
  readonly attempt: Attempt | null;
}

export const useAttempt = create<Refereed>()(() => ({ attempt: null }));

/** The referee of the present, or one that has seen only so many records. */
let refereeAt: (records: number | null) => Referee | null = () => null;

/** Watches every history of this session until the answer is called. */
export async function watchChallenge(scene: Scene, session: Session): Promise<() => void> {
  if (scene.challenge === null) return () => undefined;
  const [{ Lab }, { refereeIn }] = await Promise.all([
    import('../../lab/lab.ts'),
    import('../../scenes/referee.ts'),
  ]);
  const newReferee = (records: readonly JournalRecord[]) => {
    const lab = new Lab({ loom: '', build: '' });
    const its = refereeIn(lab, scene);
    lab.take(records);
    return { lab, referee: its };
  };
  let judged = newReferee([]);
  const show = (): void => {
    const attempt = judged.referee?.hasBegun === true ? judged.referee.attempt : null;
    if (attempt !== useAttempt.getState().attempt) useAttempt.setState({ attempt });
  };
  const begin = (records: readonly JournalRecord[]): void => {
    judged = newReferee(records);
  };
  const keptBefore = (records: number): readonly JournalRecord[] =>
    session.kept()[0]?.n === 0 ? session.kept().slice(0, records) : [];
  refereeAt = (records) => (records === null ? judged : newReferee(keptBefore(records))).referee;
  const stop = session.onRecords({
    reset: () => {
      begin([]);
      show();
    },
    // A challenge changes history only while the page keeps all its records. The next batch shows the attempt.
    rewind: () => begin(session.kept()),
    records: (batch) => {
      judged.lab.take(batch);
      show();
    },
  });
  return () => {
    stop();
    refereeAt = () => null;
    useAttempt.setState({ attempt: null });
  };
}

/** Why the visitor cannot do this in the open challenge, now or after so many records; null if it is allowed. */
export function challengeRefusal(command: Command, records: number | null = null): string | null {
  const referee = refereeAt(records);
  return referee?.hasBegun === true ? referee.refusal(command) : null;
}
