// Attaches a referee (which tracks a challenge's goals) to every history of a challenge's session. This code loads only
// when a challenge opens.

import type { Session } from '../../../browser/protocol/session-types.ts';
import { whyForbidden } from '../../../lab/console/forbidden.ts';
import { ClusterLab } from '../../../lab/lab.ts';
import type { ChallengeAttempt } from '../../../scenes/attempt.ts';
import { refereeIn } from '../../../scenes/referee.ts';
import { dialectOfScene } from '../../../scenes/scene-dialect.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { publishAttempt, type RefereeWatcher } from './referee-store.ts';

export function watchChallenge(scene: Scene, session: Session): RefereeWatcher {
  /** How many commands the script issued, or null while it is playing. */
  let scripted: number | null = null;
  const newReferee = (records: readonly JournalRecord[]) => {
    const lab = new ClusterLab({ loom: '', build: '', dialect: dialectOfScene(scene) });
    const referee = refereeIn(lab, scene, scripted);
    lab.take(records);
    return { lab, referee };
  };
  let current = newReferee([]);
  const attempt = (): ChallengeAttempt | null =>
    current.referee?.hasBegun === true ? current.referee.attempt : null;
  const keptBefore = (records: number): readonly JournalRecord[] =>
    session.kept()[0]?.n === 0 ? session.kept().slice(0, records) : [];
  const stop = session.onRecords({
    reset: () => {
      current = newReferee([]);
      publishAttempt();
    },
    // Rebuild the referee from the retained records, which are always complete when a challenge switches histories. The
    // next batch publishes the result.
    rewind: () => {
      current = newReferee(session.kept());
    },
    records: (batch) => {
      current.lab.take(batch);
      publishAttempt();
    },
  });
  return {
    attempt,
    beginScript: () => {
      scripted = null;
    },
    endScript: () => {
      current.referee?.endScript();
      scripted = attempt()?.scripted ?? null;
      publishAttempt();
    },
    at: (records) => (records === null ? current : newReferee(keptBefore(records))).referee,
    hasActions: () => (attempt()?.actions ?? 0) > 0,
    whyForbidden,
    stop,
  };
}
