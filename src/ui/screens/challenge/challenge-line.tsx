// Renders the status line above a challenge's tools: the active tool's instruction, a rejection, or why nothing
// moves or can be done.

import { t } from '../../../language/translate.ts';
import type { ChallengeAttempt } from '../../../scenes/attempt.ts';
import { Ticked } from '../../components/ticked.tsx';
import { useAttempt } from '../../state/lesson/referee-store.ts';
import { useIsPast, useSessionState } from '../../state/cluster/live.ts';
import { usePins } from '../../state/view/use-view.ts';
import { useViewer, type Tool } from '../../state/selection/viewer-store.ts';

const instructions = (): Readonly<Partial<Record<Tool, string>>> => ({
  kill: t('Click a store or a client to kill it.'),
  restart: t('Click a dead store or client to restart it.'),
  pause: t('Click a store or a client to pause it, or a paused one to resume it.'),
  cut: t('Click a link to cut it, or a store to cut it off from everyone, including clients.'),
  campaign: t('Click the store that should ask for votes.'),
});

/** The cut tool's instruction in the bank view, which draws no links to click. */
const cutInBank = (): string =>
  t('Click a store or a client to cut it off from everyone, or to reconnect it.');

function waitingWords(
  { goals, early, failed, solvedAt }: ChallengeAttempt,
  playing: boolean,
): string | null {
  if (failed !== null || solvedAt !== null) return null;
  // On a phone, the full explanation below the goals may be out of sight.
  if (early.length > 0) return t('A goal was true too early. Start again, and keep the order.');
  if (!playing) return t('Time is paused. Your actions take effect when you press Run.');
  return goals.includes(null)
    ? null
    : t('All goals hold. They count once the cluster has settled.');
}

/** Returns null while the user has actions left, and also once the goals hold or the attempt is over. */
function noActionsWords(
  { actions, goals, failed }: ChallengeAttempt,
  budget: number | null,
  playing: boolean,
): string | null {
  if (budget === null || actions < budget || failed !== null || !goals.includes(null)) return null;
  return playing
    ? t('No actions left. Wait for the result, or start again.')
    : t('No actions left. Press Run to see the result, or start again.');
}

export function ChallengeLine({ budget }: { readonly budget: number | null }) {
  const tool = useViewer((viewer) => viewer.tool);
  const refusal = useViewer(({ consoleResult }) =>
    consoleResult?.refused === true ? consoleResult.answer : null,
  );
  const { playing } = useSessionState();
  const waiting = useAttempt(({ attempt }) => attempt && waitingWords(attempt, playing));
  const isBank = usePins().length > 0;
  // An action in the past needs only the budget that was left at that time.
  const isPast = useIsPast();
  const noActions = useAttempt(({ attempt }) =>
    attempt === null || isPast ? null : noActionsWords(attempt, budget, playing),
  );
  const toolWords = tool === 'cut' && isBank ? cutInBank() : tool && instructions()[tool];
  const instruction = noActions === null ? toolWords : null;
  return (
    <p
      className="challenge-line"
      role="status"
      data-refused={(!instruction && refusal !== null) || undefined}
    >
      {instruction ??
        (refusal === null ? (
          (noActions ?? waiting)
        ) : (
          <span>
            <Ticked>{refusal}</Ticked>
          </span>
        ))}
    </p>
  );
}
