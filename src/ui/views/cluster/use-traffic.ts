// Decides whether a picture shows traffic and, if so, loads the components for it.

import { useLayoutEffect } from 'react';
import { create } from 'zustand';
import { showsTraffic } from '../../../projections/pictures/cluster/traffic/shows-traffic.ts';
import { isBusy, isHeavy } from '../../../projections/topics/traffic/loads.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { useLive, useModel } from '../../state/cluster/live.ts';
import { useMessageVisibility } from '../../state/cluster/message-visibility.ts';
import type { PictureOptions } from './parts/picture-options.ts';
import type * as Parts from './traffic/traffic-parts.ts';
import { FOLLOWED_MAX } from '../../state/cluster/idle-delay.ts';

export type TrafficParts = typeof Parts;

const useParts = create<{ readonly code: TrafficParts | null }>(() => ({ code: null }));

const loadParts = async (): Promise<void> =>
  useParts.setState({ code: await import('./traffic/traffic-parts.ts') });

/**
 * Returns the traffic components if the picture should show rates instead of keys, or else null. An opened Region, the
 * bank, an external program and lesson topics other than `load` always show keys.
 */
export function useTraffic(options: PictureOptions): TrafficParts | null {
  const { region = null, topic, clients, favorsLeaders, keepsTiles } = options;
  const prefersRates = useModel(showsTraffic) && !clients && !favorsLeaders && !keepsTiles;
  const isNeeded = region === null && (topic ? topic.name === 'load' : prefersRates);
  useLayoutEffect(() => void (isNeeded && loadParts()), [isNeeded]);
  return useParts(({ code }) => (isNeeded ? code : null));
}

/** The highest speed (virtual time per real second) at which individual messages can be followed under heavy load. */
const SLOW: Micros = 100_000;

/** Whether too much is happening to draw messages and timers. */
export function useIsBusy(): boolean {
  const { playing, rate } = useMessageVisibility();
  const { lookBack } = useLive().source;
  return useModel(
    (world) => {
      if (!isBusy(world)) return false;
      if (lookBack.story !== undefined) return lookBack.looking?.replaying === true;
      const isFast = rate > (isHeavy(world) ? SLOW : FOLLOWED_MAX);
      return isFast && (lookBack.isLive ? playing : lookBack.playsAtSpeed);
    },
    [lookBack, playing, rate],
  );
}
