// The strip below the picture while keys are pinned: their totals, the reason for them, and the one thing to try next.

import { useEffect, type ReactNode } from 'react';
import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import { transferInFocus } from '../../../projections/topics/bank/account-words.ts';
import { narrateKeys } from '../../../projections/explanations/narrator/accounts.ts';
import { meetingWords } from '../../../projections/topics/bank/meeting-words.ts';
import { bankOf } from '../../../projections/topics/bank/bank.ts';
import { totalsOf } from '../../../projections/topics/bank/totals.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { nextBankStep } from '../../actions/next-bank-step.ts';
import { useOpening } from '../../actions/open-bank.ts';
import { Button } from '../../components/button.tsx';
import { px } from '../../drawing/place.ts';
import { type Live, useLive, useSessionState, useStageModel } from '../../state/cluster/live.ts';
import { useInScene, useIsAhead } from '../../state/lesson/scene-store.ts';
import { useHasVerdict } from '../../state/selection/picture-verdict.tsx';
import { Totals, useIsSecret } from './totals.tsx';
import { openOperations } from '../../../projections/topics/cluster/questions.ts';

interface Props {
  readonly keys: readonly Bytes[];
  readonly height: number;
}

function wordsOf(world: World, now: Micros, keys: readonly Bytes[]) {
  const txn = transferInFocus(bankOf(world, now, keys));
  const { then } = narrateKeys(world, now, keys);
  return {
    reason: then,
    meeting: txn?.phase === 'abandoned' ? meetingWords(txn).at(-1)?.words : undefined,
  };
}

export function BankFoot({ keys, height }: Props): ReactNode {
  const hasVerdict = useHasVerdict();
  const { reason, meeting } = useStageModel((world, now) => wordsOf(world, now, keys), [keys]);
  const isInScene = useInScene();
  const isAhead = useIsAhead('mark:total');
  // A lesson with a verdict gives its own reasons, and so does Now on the workbench.
  const isSilent = useIsSecret() || isAhead || hasVerdict || !isInScene;
  return (
    <div className="bank-foot" style={{ height: px(height) }}>
      <Totals keys={keys} />
      {reason !== null && !isSilent && (
        <p className="bank-reason">
          {reason} <span>{meeting}</span>
        </p>
      )}
      {!isInScene && <NextStep keys={keys} />}
    </div>
  );
}

/** A client has heard “committed” while one of its keys is still locked. */
function isHalfway(world: World, now: Micros, keys: readonly Bytes[]): boolean {
  const bank = bankOf(world, now, keys);
  return (
    totalsOf(bank)?.verdict === 'differ' &&
    bank.tellers.every(({ op, deadSince }) => op === null && deadSince === null)
  );
}

let hasStopped = false;

/** The visitor did not ask for this pause, so a new request ends it. */
function stopUntilAsked({ session, source }: Live): void {
  session.stop();
  const check = (): void => {
    const { playing } = session.state();
    if (!playing && openOperations(source.live).length === 0) return;
    for (const stop of stops) stop();
    if (!playing) session.play();
  };
  const stops = [source.subscribe(check), session.subscribe(check)];
}

function NextStep({ keys }: Pick<Props, 'keys'>): ReactNode {
  const live = useLive();
  const { session, source } = live;
  const { playing } = useSessionState();
  const isOpening = useOpening((state) => state.isOpening);
  const isHalf = useStageModel((world, now) => isHalfway(world, now, keys), [keys]);
  const label = useStageModel((world, now) => nextBankStep(world, now, keys)?.label, [keys]);
  // The two totals take longer to read than they last, so time stops when they first appear.
  useEffect(() => {
    if (!isHalf || hasStopped || !session.state().playing) return;
    hasStopped = true;
    stopUntilAsked(live);
  }, [isHalf, live, session]);
  if (isOpening) return <p>{t('Each account gets a Region of its own …')}</p>;
  if (isHalf && !playing)
    return (
      <Button look="primary" icon="play" onClick={() => session.play()}>
        {t('Paused so you can look. Go on')}
      </Button>
    );
  const run = (): void => void nextBankStep(source.world, source.shownAt(), keys)?.run(live);
  return (
    label && (
      <Button look="primary" onClick={run}>
        {label}
      </Button>
    )
  );
}
