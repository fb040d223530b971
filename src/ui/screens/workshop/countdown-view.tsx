// A slide's countdown, with its buttons and keys. It shows when time is up, but never advances the slide.

import { useCallback, useEffect, useLayoutEffect, useState, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { wallClock } from '../../clock/wall-clock.ts';
import { Button } from '../../components/button.tsx';
import { FIELDS, hasModifier, isInside, listenToKeys } from '../../navigation/keys.ts';
import { routeNow } from '../../navigation/navigate.ts';
import {
  countdownOf,
  digitsOf,
  extended,
  saveCountdown,
  MINUTE_MS,
  started,
  toggled,
  turnedAway,
  type Countdown,
} from './countdown.ts';

interface Props {
  readonly plan: string;
  readonly slide: string;
  readonly minutes: number;
}

type Change = (countdown: Countdown) => Countdown;

const restarted: Change = ({ minutes }) => started(minutes);

/** On many keyboards, = is the + key without Shift. */
const KEYS: Readonly<Record<string, Change>> = {
  p: toggled,
  '+': extended,
  '=': extended,
  r: restarted,
};

function useCountdown({ plan, slide, minutes }: Props): [Countdown, (change: Change) => void] {
  const [countdown, setCountdown] = useState(() => countdownOf(plan, slide, minutes));
  const update = useCallback(
    (change?: Change): void => {
      const current = countdownOf(plan, slide, minutes);
      const changed = change?.(current) ?? current;
      saveCountdown(plan, slide, changed);
      setCountdown(changed);
    },
    [plan, slide, minutes],
  );
  useLayoutEffect(() => {
    saveCountdown(plan, slide, countdownOf(plan, slide, minutes));
    const stopListening = listenToKeys('countdown', (event) => {
      const change = KEYS[event.key.toLowerCase()];
      if (!change || hasModifier(event) || isInside(event, FIELDS)) return null;
      return () => update(change);
    });
    return () => {
      stopListening();
      if (routeNow().present === true) update(turnedAway);
    };
  }, [plan, slide, minutes, update]);
  useEffect(() => {
    const { leftMs, isPaused } = countdown;
    // Schedule each tick on a whole second of the countdown, so that the display never skips a number.
    return wallClock.after(isPaused || leftMs <= 0 ? 1000 : leftMs % 1000 || 1000, () => update());
  }, [countdown, update]);
  return [countdown, update];
}

export function CountdownView(props: Props): ReactNode {
  const [countdown, update] = useCountdown(props);
  const { leftMs, minutes, isPaused } = countdown;
  const isUp = leftMs <= 0;
  const fraction = Math.min(1, Math.max(0, leftMs) / (minutes * MINUTE_MS));
  return (
    <div className="slide-countdown" data-state={isUp ? 'up' : isPaused ? 'paused' : undefined}>
      <p role="status">{isUp ? t('Time is up') : isPaused ? t('Paused') : t('Time left')}</p>
      <p role="timer">{digitsOf(countdown)}</p>
      <div className="slide-countdown-bar">
        <span style={{ scale: `${fraction} 1` }} />
      </div>
      <div className="slide-countdown-buttons">
        <Button
          icon={isPaused ? 'play' : 'pause'}
          hint={isPaused ? t('Resume the countdown') : t('Pause the countdown')}
          shortcut="P"
          disabled={isUp}
          onClick={() => update(toggled)}
        />
        <Button icon="add" hint={t('Add a minute')} shortcut="+" onClick={() => update(extended)} />
        <Button
          icon="restart"
          hint={t('Restart the countdown')}
          shortcut="R"
          onClick={() => update(restarted)}
        />
      </div>
    </div>
  );
}
