// The Calls view, which lists an external program's calls below a picture of the cluster at the selected time.

import { useEffect, useRef, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { isCatchingUp, type SessionState } from '../../../browser/protocol/session-types.ts';
import { clock } from '../../../projections/state/format.ts';
import { Button } from '../../components/button.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { PictureHead } from '../../drawing/picture-head.tsx';
import { setText } from '../../drawing/set-changed.ts';
import { useHeadline } from '../../state/selection/view-words.ts';
import {
  useFrameAndLayout,
  useIsPast,
  useLive,
  useModel,
  useSessionState,
} from '../../state/cluster/live.ts';
import { isTimeRunning } from '../../actions/playground.ts';
import { useRunEnd } from '../../actions/program-run.ts';
import { useInScene } from '../../state/lesson/scene-store.ts';
import { CallList } from './call-list.tsx';
import { ProgramPicture } from './program-picture.tsx';
import { clearCallSelection, useCallLog, useCallSelection } from './program-store.ts';
import { programWords } from './program-words.ts';
import type { Micros } from '../../../tikv/ids.ts';

/** The Calls view on the workbench. */
export function CallsView() {
  const { phone } = useScreenKind();
  const isChosen = useCallSelection(({ chosen }) => chosen !== null);
  const aside = useAside();
  useClearInPresent();
  return (
    <div className={phone ? 'program program-phone' : 'program'}>
      <PictureHead title={<Moment />} about={phone ? undefined : aside}>
        <BackButton />
      </PictureHead>
      <HeadlineUpdater />
      {/* On a phone, the list takes all the space until a row is selected. */}
      {(!phone || isChosen) && <ProgramPicture />}
      <CallList phone={phone} />
    </div>
  );
}

/** The Calls view as shown in a lesson. `parts` holds the buttons for the end of its header. */
export function ProgramStage({ parts }: { readonly parts: ReactNode }) {
  const { phone } = useScreenKind();
  useClearInPresent();
  // On a phone, the lesson's text leaves no room for the list.
  if (phone) return <ProgramPicture />;
  return (
    <div className="program">
      <div className="program-head">
        <p className="program-moment">
          <strong>
            <Moment />
          </strong>
          <BackButton />
        </p>
        {parts}
      </div>
      <ProgramPicture />
      <CallList phone={false} />
    </div>
  );
}

/** A separate component, so that the picture does not re-render on every change to the log. */
function HeadlineUpdater(): null {
  const { chosen } = useCallSelection();
  useSessionState();
  useHeadline(programWords(useLive(), useCallLog(), chosen));
  return null;
}

/** Clears the selected call when the user returns to the present. */
function useClearInPresent(): void {
  const { source } = useLive();
  const isPast = useIsPast();
  useEffect(() => {
    if (!isPast && source.lookBack.isLive) clearCallSelection();
  }, [isPast, source]);
}

function useAside(): string | undefined {
  const state = useSessionState();
  const { playground } = state;
  const isPast = useIsPast();
  const isInScene = useInScene();
  const { at: endsAt } = useRunEnd();
  const isAtEnd = useModel((_world, now) => now === endsAt, [endsAt]);
  const isRunning =
    playground?.link === 'following'
      ? !playground.paused && !playground.isClosed
      : isTimeRunning(state);
  if (isPast && isRunning) return t('The cluster keeps running.');
  return isAtEnd && !isInScene ? t('The recording ends here.') : undefined;
}

function BackButton() {
  const { source } = useLive();
  const isLive = useSessionState().playground?.link === 'following';
  const isPast = useIsPast();
  const isChosen = useCallSelection(({ chosen }) => chosen !== null);
  if (!isPast && !isChosen) return null;
  const goBack = (): void => {
    clearCallSelection();
    source.lookBack.backToNow();
  };
  return (
    <Button look="small" onClick={goBack}>
      {isLive ? t('Back to live') : t('Back to now')}
    </Button>
  );
}

function momentWords(state: SessionState, isPast: boolean, now: Micros): string {
  const time = clock(now);
  if (isPast) return t('You’re viewing {time}\u00a0s.', { time });
  if (state.phase.name === 'rerunning') return t('Replaying at {time}\u00a0s.', { time });
  if (!isTimeRunning(state)) return t('Paused at {time}\u00a0s.', { time });
  if (isCatchingUp(state.playground)) return t('Catching up at {time}\u00a0s.', { time });
  return state.playground?.link === 'following'
    ? t('Live at {time}\u00a0s.', { time })
    : t('Running at {time}\u00a0s.', { time });
}

function Moment() {
  const state = useSessionState();
  const isPast = useIsPast();
  const ref = useRef<HTMLSpanElement>(null);
  useFrameAndLayout((now) => setText(ref.current, momentWords(state, isPast, now)));
  return <span ref={ref} className="program-time" />;
}
