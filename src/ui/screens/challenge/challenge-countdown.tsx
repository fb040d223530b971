// Shows a countdown and speeds up time when a challenge is only waiting for time to pass. Otherwise the user might think
// that a correct solution had not worked.

import { t } from '../../../language/translate.ts';
import type { ChallengeAttempt } from '../../../scenes/attempt.ts';
import { Button } from '../../components/button.tsx';
import { challengeDueAt } from '../../state/lesson/referee-store.ts';
import { useLiveModel } from '../../state/cluster/live.ts';
import type { World } from '../../../projections/state/world.ts';
import { useSpeedUp } from '../../actions/lesson/lesson-speed.ts';

/** Formats the time left in tenths of a second, because whole seconds would seem frozen in slow motion. */
function secondsLeft({ at }: World): string | null {
  const due = challengeDueAt();
  return due === null ? null : (Math.max(1, Math.ceil((due - at / 1000) / 100)) / 10).toFixed(1);
}

export function ChallengeCountdown({ attempt }: { readonly attempt: ChallengeAttempt }) {
  const seconds = useLiveModel(secondsLeft, [attempt]);
  const isSettling = !attempt.goals.includes(null);
  // The key remounts `Waiting` after each action, which resets the speed so that the user can see the effect.
  return seconds === null && !isSettling ? null : (
    <Waiting key={attempt.actions} seconds={seconds} />
  );
}

function Waiting({ seconds }: { readonly seconds: string | null }) {
  const speedUp = useSpeedUp();
  return (
    <div className="challenge-countdown">
      {seconds !== null && (
        <p role="timer">{t('If this lasts another {seconds}\u00a0s, you win.', { seconds })}</p>
      )}
      <Button look="link" onClick={speedUp}>
        {t('Speed up')}
      </Button>
    </div>
  );
}
