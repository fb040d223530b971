// Shows the time left on a replica's election timer or lease as text and, in the ring, as a bar along its card's edge.

import { useRef, type ReactNode } from 'react';
import { fitting } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import {
  timeLeft,
  type CardModel,
  type TimeLeft,
} from '../../../../projections/pictures/cluster/cards.ts';
import { setText } from '../../../drawing/set-changed.ts';
import { useMotion } from '../../../state/cluster/animation.ts';
import { keepSmooth } from '../../../state/cluster/frame-loop.ts';
import { useShown } from '../../../state/cluster/live.ts';

interface Props {
  readonly card: CardModel;
  /** Whether to show leases and all election timers. Otherwise a timer appears only when heartbeats are overdue. */
  readonly showsAlways?: boolean;
  readonly hasBar?: boolean;
  /** The width available for the text. */
  readonly room: number;
}

function wordings({ kind, left }: TimeLeft, canOmitLabel: boolean): string[] {
  const time = t('{seconds}\u00a0s', { seconds: (Math.ceil(left / 100_000) / 10).toFixed(1) });
  const fallbacks = canOmitLabel ? [time, ''] : [''];
  if (kind === 'lease') return [t('lease {time}', { time }), ...fallbacks];
  return [t('asks for votes in {time}', { time }), t('asks in {time}', { time }), ...fallbacks];
}

/** The timer is updated outside React, because every heartbeat resets it. */
export function Timer({ card, showsAlways = false, hasBar, room }: Props): ReactNode {
  const { store, region, status, notes } = card;
  const source = useShown();
  const bar = useRef<HTMLElement>(null);
  const label = useRef<HTMLElement>(null);
  const drawnShare = useRef(0);
  useMotion((now) => {
    if (label.current === null) return;
    const replica = source.world.replicas[store]?.[region];
    const time = replica === undefined ? null : timeLeft(source.world, replica, now, showsAlways);
    // Show no countdown text for a candidate, which is already asking for votes and shows their count instead.
    const hasWords = time !== null && (status === 'follower' || status === 'leader');
    // Show the time without a label only if the card has no notes. Otherwise it would look like part of the last note.
    const words = hasWords ? fitting(wordings(time, notes.length === 0), 14, room) : '';
    setText(label.current, words);
    const { share = 0, kind = '' } = time ?? {};
    if (bar.current === null || share === drawnShare.current) return;
    keepSmooth();
    drawnShare.current = share;
    bar.current.style.scale = `${share} 1`;
    bar.current.dataset['mark'] = kind;
  });
  return (
    <>
      {hasBar && <i ref={bar} className="replica-timer" data-names={`timer:${store}`} />}
      <span ref={label} className="replica-time" />
    </>
  );
}
