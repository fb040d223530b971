// Draws a replica's election timer, or a leader's lease, as the rim of its disc. The rim drains as time passes, and
// each heartbeat refills it.

import { useRef, type ReactNode } from 'react';
import { timeLeft } from '../../../../projections/pictures/cluster/cards.ts';
import type { World } from '../../../../projections/state/world.ts';
import type { Micros, NodeId, RegionId } from '../../../../tikv/ids.ts';
import { setChanged } from '../../../drawing/set-changed.ts';
import { useMotion } from '../../../state/cluster/animation.ts';
import { useShown } from '../../../state/cluster/live.ts';

interface Props {
  readonly store: NodeId;
  readonly region: RegionId;
  /** The diameter of the disc, which must be the rim's positioned parent. */
  readonly size: number;
  /** Whether a leader's rim shows its lease. Otherwise it is empty. */
  readonly showsLease?: boolean;
}

interface RimLook {
  readonly mark: 'timer' | 'lease' | '';
  readonly share: number;
  readonly isOverdue: boolean;
}

const EMPTY: RimLook = { mark: '', share: 0, isOverdue: false };

function lookAt(world: World, now: Micros, { store, region, showsLease }: Props): RimLook {
  const replica = world.replicas[store]?.[region];
  const time = replica && timeLeft(world, replica, now, true);
  if (!time || (time.kind === 'lease' && !showsLease)) return EMPTY;
  const isOverdue = timeLeft(world, replica, now, false) !== null;
  return { mark: time.kind, share: time.share, isOverdue };
}

/** The rim is updated outside React. Its `data-share` is the share that it draws, from 0 to 1. */
export function Rim(props: Props): ReactNode {
  const { store, size } = props;
  const source = useShown();
  const rim = useRef<HTMLElement>(null);
  useMotion((now) => {
    if (rim.current === null) return;
    const { mark, share, isOverdue } = lookAt(source.world, now, props);
    const drawn = share.toFixed(2);
    setChanged(rim.current, 'data-mark', mark);
    rim.current.toggleAttribute('data-overdue', isOverdue);
    setChanged(rim.current, 'data-share', drawn);
    rim.current.style.setProperty('--share', drawn);
  });
  return (
    <i ref={rim} className="rim" data-names={`timer:${store}`} data-wide={size > 32 || undefined} />
  );
}
