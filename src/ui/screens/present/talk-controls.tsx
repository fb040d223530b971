// The controls that lessons and slides share in presentation mode: the keys, the buttons, the spotlight and the black
// screen.

import { useEffect, useLayoutEffect, useRef, useState, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { endTalk, toggleBlack, toggleSpot, useTalk } from '../../actions/lesson/talk.ts';
import { wallClock, type Cancel } from '../../clock/wall-clock.ts';
import { Button } from '../../components/button.tsx';
import { RuleInTalk } from '../lesson/lesson-rule.tsx';
import { listenInTalk, type Turn } from './talk-keys.ts';

/** How long the buttons stay visible after the mouse stops moving. */
const BUTTONS_MS = 3000;

interface Props {
  readonly turn: Turn;
  /** Extra buttons for the toolbar. */
  readonly children?: ReactNode;
}

export function TalkControls({ turn, children }: Props): ReactNode {
  const { black, spot } = useTalk();
  useLayoutEffect(() => listenInTalk(turn), [turn]);
  return (
    <>
      <TalkButtons turn={turn}>{children}</TalkButtons>
      {spot && <Spotlight />}
      {black && (
        <div className="present-black" aria-label={t('Black screen')} onClick={toggleBlack} />
      )}
    </>
  );
}

/** The toolbar appears briefly at a touch or when the mouse nears the bottom edge, and stays while it has the focus. */
function TalkButtons({ turn, children }: Props): ReactNode {
  const [shown, setShown] = useState(false);
  const cancel = useRef<Cancel>(null);
  useEffect(() => {
    const onMove = ({ clientY, pointerType }: PointerEvent) => {
      if (pointerType !== 'touch' && clientY < innerHeight * 0.85) return;
      setShown(true);
      cancel.current?.();
      cancel.current = wallClock.after(BUTTONS_MS, () => setShown(false));
    };
    addEventListener('pointermove', onMove);
    addEventListener('pointerdown', onMove);
    return () => {
      removeEventListener('pointerdown', onMove);
      removeEventListener('pointermove', onMove);
      cancel.current?.();
    };
  }, []);
  return (
    <div
      className="present-buttons"
      role="toolbar"
      aria-label={t('Talk')}
      data-shown={shown || undefined}
    >
      <Button look="small" icon="left" aria-keyshortcuts="PageUp" onClick={() => turn('prev')}>
        {t('Back (context: one step)')}
      </Button>
      <Button
        look="small primary"
        icon="right"
        aria-keyshortcuts="PageDown"
        onClick={() => turn('next')}
      >
        {t('Next')}
      </Button>
      <RuleInTalk />
      {children}
      <Button look="small" aria-keyshortcuts="." onClick={toggleBlack}>
        {t('Black screen')}
      </Button>
      <Button look="small" aria-keyshortcuts="Z" onClick={toggleSpot}>
        {t('Spotlight')}
      </Button>
      <Button look="small" icon="close" aria-keyshortcuts="Escape" onClick={endTalk}>
        {t('End the talk')}
      </Button>
    </div>
  );
}

/** Dims everything except a circle around the pointer. */
function Spotlight() {
  const ref = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const onMove = ({ clientX, clientY }: PointerEvent) => {
      ref.current?.style.setProperty('--x', `${clientX}px`);
      ref.current?.style.setProperty('--y', `${clientY}px`);
    };
    addEventListener('pointermove', onMove);
    return () => removeEventListener('pointermove', onMove);
  }, []);
  return <div className="present-spot" ref={ref} aria-hidden="true" />;
}
