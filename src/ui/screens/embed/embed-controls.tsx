// Renders the playback buttons and slider of an embedded Loom.

import { useEffect, useState, type CSSProperties, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { Button } from '../../components/button.tsx';
import { listenToSpace } from '../../navigation/keys.ts';
import { useLive, usePastView, useSessionState } from '../../state/cluster/live.ts';

interface Props {
  readonly max: number;
  readonly step: number;
  /** The slider positions at which to draw a tick, one for each user action or lesson step. */
  readonly marks?: readonly number[];
  /** These two functions receive the past time being shown, or null for the present. */
  readonly positionOf: (past: Micros | null) => number;
  readonly wordsOf: (past: Micros | null) => string;
  readonly onSeek: (position: number) => void;
  /** Toggles between playing and paused. */
  readonly onPlay: () => void;
  readonly onReplay?: () => void;
}

export function Controls(props: Props): ReactNode {
  const { max, step, marks = [], positionOf, wordsOf, onSeek, onPlay, onReplay } = props;
  const { lookBack } = useLive().source;
  const { playing } = useSessionState();
  const isMoving = usePastView()?.replaying ?? playing;
  /** The slider's position during a drag. It keeps the thumb where the reader put it, even in a step with zero duration. */
  const [dragged, setDragged] = useState<number | null>(null);
  useEffect(
    () =>
      listenToSpace(() => {
        setDragged(null);
        onPlay();
      }),
    [onPlay],
  );
  const value = dragged ?? positionOf(lookBack.targetAt);
  const styleAt = (position: number) => ({ '--position': position / max }) as CSSProperties;
  return (
    <div className="embed-player">
      <Button
        look="primary"
        icon={isMoving ? 'pause' : 'play'}
        hint={isMoving ? t('Pause') : t('Play')}
        onClick={onPlay}
      />
      {onReplay && (
        <Button
          look="plain"
          className="embed-replay"
          icon="previous"
          aria-label={t('Replay')}
          onClick={onReplay}
        >
          <span>{t('Replay')}</span>
        </Button>
      )}
      <div className="embed-slider">
        {marks.map((position, i) => (
          <span key={i} className="embed-mark" style={styleAt(position)} />
        ))}
        <input
          type="range"
          aria-label={t('Playhead')}
          aria-valuetext={wordsOf(lookBack.targetAt)}
          min={0}
          max={max}
          step={step}
          value={value}
          style={styleAt(value)}
          // Not `onChange`, which React fires again on release with the rendered value, possibly undoing a quick click.
          onInput={({ currentTarget: { valueAsNumber } }) => {
            setDragged(valueAsNumber);
            onSeek(valueAsNumber);
          }}
          onPointerUp={() => setDragged(null)}
          onKeyUp={({ key }) => /^Page/.test(key) && setDragged(null)}
          onBlur={() => setDragged(null)}
        />
      </div>
    </div>
  );
}
