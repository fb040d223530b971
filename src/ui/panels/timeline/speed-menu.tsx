// Renders the speed menu, with the speed slider and the other actions that move through time.

import { DropdownMenu } from 'radix-ui';
import type { KeyboardEvent } from 'react';
import { t } from '../../../language/translate.ts';
import { isFollowing } from '../../actions/playground.ts';
import { ActionItems } from '../action-bar/action-menu.tsx';
import { Button } from '../../components/button.tsx';
import { Icon } from '../../components/icon.tsx';
import { Menu } from '../../components/menu.tsx';
import { Slider } from '../../components/slider.tsx';
import { secondWords, speedName } from '../../state/selection/speed-words.ts';
import { MILLISECOND, SPEEDS, stepped, stopOf } from '../../state/selection/speed.ts';
import { useIsPast, useSession, useSessionState } from '../../state/cluster/live.ts';

export function SpeedMenu() {
  const state = useSessionState();
  const isPast = useIsPast();
  // A playground always runs in real time, so the speed can be changed only while viewing its past.
  const isFixed = isFollowing(state) && !isPast;
  return (
    <Menu
      side="top"
      opener={
        <Button look="plain" className="speed-button">
          {speedName(isFixed ? 1000 * MILLISECOND : state.speed)}
          <Icon name="down" size={14} />
        </Button>
      }
    >
      {!isFixed && <SpeedSlider />}
      <ActionItems menu="speed" />
    </Menu>
  );
}

const ARROWS: Readonly<Record<string, 1 | -1>> = { ArrowLeft: -1, ArrowRight: 1 };

/** Tab cannot reach a control inside a menu, so the slider is wrapped in a menu item that handles the arrow keys. */
function SpeedSlider() {
  const session = useSession();
  const { speed } = useSessionState();
  const onKeyDown = (event: KeyboardEvent): void => {
    const step = ARROWS[event.key];
    if (step !== undefined && event.target === event.currentTarget)
      session.setSpeed(stepped(speed, step));
  };
  return (
    <DropdownMenu.Item
      className="speed-entry"
      onSelect={(event) => event.preventDefault()}
      onKeyDown={onKeyDown}
    >
      <span aria-live="polite">{secondWords(speed)}</span>
      <Slider
        className="slider"
        name={t('Speed')}
        max={SPEEDS.length - 1}
        value={stopOf(speed)}
        valueText={secondWords(speed)}
        onChoose={(stop) => session.setSpeed(SPEEDS[stop] ?? 'max')}
      />
    </DropdownMenu.Item>
  );
}
