// The referee of the open challenge, on the page: it hears the same records as the views, so it judges what is seen. A
// challenge that is handed in is judged by it again.

import { create } from 'zustand';
import type { Session } from '../../browser/protocol/session-types.ts';
import type { Attempt, Referee } from '../../lab/referee.ts';
import type { Scene } from '../../lab/scene-format.ts';
import type { Command } from '../../sim/command.ts';

interface Refereed {
  /** Null: no challenge is open, or its script is still running. */
  readonly attempt: Attempt | null;
}

export const useAttempt = create<Refereed>()(() => ({ attempt: null }));

let referee: Referee | null = null;

/** Watches every history of this session until the answer is called. */
export async function watchChallenge(scene: Scene, session: Session): Promise<() => void> {
  if (scene.challenge === null) return () => undefined;
  const { Lab } = await import('../../lab/lab.ts');
  let lab = new Lab({ loom: '', build: '' });
  useAttempt.setState({ attempt: null });
  const stop = session.onRecords({
    reset: () => {
      lab = new Lab({ loom: '', build: '' });
      referee = lab.referee(scene);
      useAttempt.setState({ attempt: null });
    },
    records: (batch) => {
      lab.take(batch);
      const now = referee?.hasBegun === true ? referee.attempt : null;
      if (now !== useAttempt.getState().attempt) useAttempt.setState({ attempt: now });
    },
  });
  return () => {
    stop();
    referee = null;
    useAttempt.setState({ attempt: null });
  };
}

/** Why the visitor cannot do this in the open challenge; null where nothing speaks against it. */
export const challengeRefusal = (command: Command): string | null =>
  referee?.hasBegun === true ? referee.refusal(command) : null;
