// An embed's player. In a lesson, each step has an equal part of the scrubber. Otherwise the scrubber spans the run so far.

import { useEffect, useState, type CSSProperties, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { shortClock } from '../../../projections/state/format.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { backTo } from '../../actions/lesson/scene-player.ts';
import { onward } from '../../actions/lesson/talk-steps.ts';
import { Button } from '../../components/button.tsx';
import { Icon } from '../../components/icon.tsx';
import { print } from '../../navigation/address.ts';
import { pageSearch, useRoute } from '../../navigation/navigate.ts';
import { useLive, useLooking, useSessionState, type Live } from '../../state/cluster/live.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { isFree } from './embed-store.ts';
import { listenToSpace } from '../../navigation/keys.ts';

/** A replay of a whole stretch takes this long. */
const REPLAY_MS = 6000;

/** The time from the beginning of the step, or of a run without steps, until now. */
function stretchOf({ source }: Live): { from: Micros; to: Micros } {
  const began = (useScene.getState().steps.at(-2)?.at ?? 0) * 1000;
  return { from: Math.max(began, source.lookBack.begins()), to: source.liveAt() };
}

function lookAt(live: Live, share: number): void {
  const { from, to } = stretchOf(live);
  live.session.stop();
  live.source.lookBack.to(to - (1 - share) * (to - from));
}

/** The scrubber's newest position, in steps. It may move on while the lesson is still on its way to an earlier one. */
let wanted = 0;

function seek(live: Live, position: number): void {
  wanted = position;
  const { steps, phase } = useScene.getState();
  const step = Math.max(1, Math.ceil(position));
  if (phase === 'standing' && step === steps.length) lookAt(live, position - step + 1);
  else backTo(step, () => useScene.getState().failure === null && seek(live, wanted));
}

function playOrPause(live: Live): void {
  const { session, source } = live;
  const state = useScene.getState();
  if (source.looking?.replaying) return source.lookBack.toggleReplay();
  if (source.looking !== null) {
    const { from, to } = stretchOf(live);
    const parts = [{ from, to, wallMs: REPLAY_MS }];
    return source.lookBack.replay({ from: source.looking.at, to, parts });
  }
  if (session.state().playing) return session.stop();
  if (isFree(state) || state.phase === 'running') return session.play();
  return state.steps.length === state.scene?.script.length ? backTo(1) : onward(live);
}

export function Player(): ReactNode {
  const live = useLive();
  const looking = useLooking();
  const { playing } = useSessionState();
  const state = useScene();
  /** While the reader holds the thumb, it stays where they put it, even in a step that takes no time. */
  const [held, setHeld] = useState<number | null>(null);
  useEffect(() => listenToSpace(() => playOrPause(live)), [live]);
  const isMoving = looking?.replaying ?? playing;
  const free = isFree(state);
  const [at, steps] = free ? [1, 1] : [state.steps.length, state.scene?.script.length ?? 1];
  const { from, to } = stretchOf(live);
  const value = held ?? at - (looking === null ? 0 : (to - looking.at) / (to - from || 1));
  const time = looking === null ? t('Now') : t('{time}\u00a0s', { time: shortClock(looking.at) });
  return (
    <div className="embed-player">
      <Button
        look="primary"
        icon={isMoving ? 'pause' : 'play'}
        hint={isMoving ? t('Pause') : t('Play')}
        onClick={() => playOrPause(live)}
      />
      <input
        type="range"
        aria-label={t('Playhead')}
        aria-valuetext={free ? time : t('Step {at} of {steps}', { at, steps })}
        max={steps}
        step={free ? 0.005 : 0.05}
        value={value}
        style={{ '--played': `${(100 * value) / steps}%` } as CSSProperties}
        onChange={({ target: { valueAsNumber } }) => {
          setHeld(valueAsNumber);
          (free ? lookAt : seek)(live, valueAsNumber);
        }}
        onPointerUp={() => setHeld(null)}
        onKeyUp={({ key }) => /^Page/.test(key) && setHeld(null)}
        onBlur={() => setHeld(null)}
      />
    </div>
  );
}

export function OpenInLoom(): ReactNode {
  const route = useRoute((now) => now);
  const step = useScene(({ steps }) => steps.length);
  const query = new URLSearchParams(pageSearch());
  query.delete('embed');
  const here = route.screen === 'scene' && step > 0 ? { ...route, place: { step } } : route;
  return (
    <a
      className="button button-plain"
      href={location.pathname + print(here, `?${query}`)}
      target="_blank"
      rel="noreferrer"
    >
      {t('Open in Loom')}
      <Icon name="right" size={14} />
    </a>
  );
}
