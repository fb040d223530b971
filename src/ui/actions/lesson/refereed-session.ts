// Wraps a session so that commands a challenge forbids are rejected before they run, and the attempt can continue.
// `window.lab` uses the unwrapped session, where a forbidden command runs and ends the attempt.

import { workQueue } from '../../../base/work-queue.ts';
import type { SceneSession } from '../../../browser/page/scene-session.ts';
import type { Session } from '../../../browser/protocol/session-types.ts';
import { lineRefused } from '../../../lab/verbs/refusals.ts';
import type { Referee } from '../../../scenes/referee.ts';
import type { RefereeWatcher } from '../../state/lesson/referee-store.ts';

interface Refereed {
  readonly worker: SceneSession;
  readonly referee: RefereeWatcher | null;
}

const kind = 'challenge-forbids';

export function refereedSession(thread: Refereed): Session {
  const { session } = thread.worker;
  const inTurn = workQueue();
  /**
   * Runs actions one at a time, because each may use up the challenge's budget. For an action taken in the past,
   * `records` is its journal position.
   */
  function checked<T>(records: number | null, act: (referee?: Referee) => Promise<T>): Promise<T> {
    if (!thread.referee?.attempt()) return act();
    return inTurn(() => {
      const referee = thread.referee?.at(records);
      return referee?.hasBegun ? act(referee) : act();
    });
  }
  return {
    ...session,
    give: (command, mark) =>
      checked(null, async (referee) => {
        const reason = referee?.refusal(command);
        return reason
          ? { ok: false, kind, reason }
          : session.give(command, mark, referee?.allowance);
      }),
    // Pass the limits on to the worker, because only it knows which commands a console line will issue.
    run: (line) => checked(null, (referee) => session.run(line, referee?.allowance)),
    histories: {
      ...session.histories,
      actAt: (cut, act) =>
        checked(cut.records, async (referee) => {
          const reason = 'command' in act && referee?.refusal(act.command);
          if (reason) return { answer: lineRefused({ kind, reason }, 0), switched: null };
          return session.histories.actAt(cut, {
            ...act,
            ...(referee && { allowance: referee.allowance }),
          });
        }),
    },
  };
}
