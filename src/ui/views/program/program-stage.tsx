// The stage of a program: which moment is shown, the cluster at that moment, and the list of calls.

import { useEffect, useRef, type ReactNode } from 'react';
import { isCatchingUp } from '../../../browser/protocol/session-types.ts';
import { clock } from '../../../projections/state/format.ts';
import { Button } from '../../kit/button.tsx';
import { useScreenKind } from '../../kit/use-size.ts';
import { Window } from '../../kit/window.tsx';
import {
  useFrameAndLayout,
  useIsPast,
  useLive,
  useModel,
  useSessionState,
} from '../../world/live.ts';
import { isTimeRunning, toggleTime } from '../../actions/playground.ts';
import { useRunEnd } from '../../actions/program-run.ts';
import { useInScene } from '../../world/scene-store.ts';
import { CallList } from './call-list.tsx';
import { ProgramPicture } from './program-picture.tsx';
import { chooseNothing, useChosen } from './program-store.ts';

interface Props {
  /** Buttons at the end of the first line. */
  readonly parts?: ReactNode;
  /** On a phone, what the sheet says about the chosen row. */
  readonly explanation?: ReactNode;
}

export function ProgramStage({ parts, explanation }: Props) {
  const { phone } = useScreenKind();
  const { source } = useLive();
  const inScene = useInScene();
  const { chosen } = useChosen();
  const isPast = useIsPast();
  useEffect(() => {
    if (!isPast && source.lookBack.isLive) chooseNothing();
  }, [isPast, source]);
  const close = () => {
    chooseNothing();
    source.lookBack.backToNow();
  };
  // A lesson's words leave a phone no room for the list.
  if (phone && inScene) return <ProgramPicture />;
  if (phone)
    return (
      <div className="program program-phone">
        <CallList bars={false} />
        <Window
          open={chosen !== null}
          onClose={close}
          title="That moment"
          closes="Close"
          className="program-sheet"
        >
          <ProgramPicture />
          {explanation}
        </Window>
      </div>
    );
  return (
    <div className="program">
      <div className="program-head">
        <Moment isPast={isPast} isChosen={chosen !== null} onBack={close} />
        {parts}
      </div>
      <ProgramPicture />
      <CallList bars />
    </div>
  );
}

function Moment(props: { isPast: boolean; isChosen: boolean; onBack: () => void }) {
  const { isPast, isChosen, onBack } = props;
  const { session } = useLive();
  const state = useSessionState();
  const time = useRef<HTMLSpanElement>(null);
  useFrameAndLayout((now) => {
    const words = `${clock(now)}\u00a0s`;
    if (time.current !== null && time.current.textContent !== words)
      time.current.textContent = words;
  });
  const inScene = useInScene();
  const runs = isTimeRunning(state);
  const isLive = state.playground?.link === 'following';
  const running = isCatchingUp(state.playground)
    ? 'Catching up at'
    : `${isLive ? 'Live' : 'Running'} at`;
  const goesOn = isLive ? !state.playground.paused && !state.playground.isClosed : runs;
  const { at: endsAt } = useRunEnd();
  const isAtEnd = useModel((_world, now) => now === endsAt, [endsAt]);
  const present = state.phase.name === 'rerunning' ? 'Replaying at' : runs ? running : 'Paused at';
  return (
    <p className="program-moment">
      <strong>
        {isPast ? 'You’re viewing' : present} <span ref={time} data-testid="shown-at" />.
      </strong>
      {isPast && goesOn && <span className="program-aside">The cluster keeps running.</span>}
      {isAtEnd && !inScene && <span className="program-aside">The recording ends here.</span>}
      {isPast || isChosen ? (
        <Button look="text" onClick={onBack}>
          {isLive ? 'Back to live' : 'Back to now'}
        </Button>
      ) : (
        !inScene && (
          <Button look="text" onClick={() => toggleTime(session)}>
            {runs ? 'Pause' : 'Run'}
          </Button>
        )
      )}
    </p>
  );
}
