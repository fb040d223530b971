// The presentation controls that lessons and slides share: keys, buttons, the spotlight and the black screen.

import { useEffect, useLayoutEffect, useRef, useState, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import {
  stopPresenting,
  toggleBlack,
  toggleSpotlight,
  usePresentation,
} from '../../actions/lesson/presentation.ts';
import { wallClock, type Cancel } from '../../clock/wall-clock.ts';
import { Button } from '../../components/button.tsx';
import { PresentationRuleButton } from '../lesson/lesson-rule.tsx';
import { listenToSlideKeys, type AdvanceSlide } from './presentation-keys.ts';

/** How long the buttons stay visible after the mouse stops moving. */
const BUTTONS_MS = 3000;

interface Props {
  readonly turn: AdvanceSlide;
  /** Extra buttons for the toolbar. */
  readonly children?: ReactNode;
}

export function PresentationControls({ turn, children }: Props): ReactNode {
  const { black, spot } = usePresentation();
  useLayoutEffect(() => listenToSlideKeys(turn), [turn]);
  return (
    <>
      <Toolbar turn={turn}>{children}</Toolbar>
      {spot && <Spotlight />}
      {black && (
        <div className="present-black" aria-label={t('Black screen')} onClick={toggleBlack} />
      )}
    </>
  );
}

/** The toolbar appears briefly on touch or when the mouse nears the bottom edge, and stays visible while it has focus. */
function Toolbar({ turn, children }: Props): ReactNode {
  const [shown, setShown] = useState(false);
  useEffect(() => {
    let cancelHide: Cancel | undefined;
    const onMove = ({ clientY, pointerType }: PointerEvent) => {
      if (pointerType !== 'touch' && clientY < innerHeight * 0.85) return;
      setShown(true);
      cancelHide?.();
      cancelHide = wallClock.after(BUTTONS_MS, () => setShown(false));
    };
    addEventListener('pointermove', onMove);
    addEventListener('pointerdown', onMove);
    return () => {
      removeEventListener('pointerdown', onMove);
      removeEventListener('pointermove', onMove);
      cancelHide?.();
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
      <PresentationRuleButton />
      {children}
      <Button look="small" aria-keyshortcuts="." onClick={toggleBlack}>
        {t('Black screen')}
      </Button>
      <Button look="small" aria-keyshortcuts="Z" onClick={toggleSpotlight}>
        {t('Spotlight')}
      </Button>
      <Button look="small" icon="close" aria-keyshortcuts="Escape" onClick={stopPresenting}>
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
