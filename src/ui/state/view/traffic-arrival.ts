// Provides the headline for the first seconds after the user has left their own cluster for Traffic.

import { create } from 'zustand';
import { t } from '../../../language/translate.ts';
import type { Narration } from '../../../projections/explanations/narrator/narration.ts';
import type { World } from '../../../projections/state/world.ts';
import { SECOND, type Micros } from '../../../tikv/ids.ts';
import type { WorldSource } from '../cluster/world-source.ts';

/** Traffic runs at real speed. The new picture draws the eye first, so the headline has to outlast that. */
const SHOWN_FOR: Micros = 20 * SECOND;

interface Arrival {
  readonly history: number;
  readonly at: Micros;
}

export const useArrival = create<Arrival | null>(() => null);

export const noteArrival = (source: WorldSource): void =>
  useArrival.setState({ history: source.history, at: source.liveAt() });

/** Returns null once the headline's time is up, or the user has acted. */
export function arrivalHeadline(
  { history }: WorldSource,
  { deeds }: World,
  now: Micros,
): Pick<Narration, 'what' | 'then' | 'claims'> | null {
  const arrival = useArrival.getState();
  if (arrival?.history !== history || now < arrival.at || now >= arrival.at + SHOWN_FOR)
    return null;
  if ((deeds.list.at(-1)?.at ?? 0) > arrival.at) return null;
  return {
    what: t('Your own cluster is waiting.'),
    then: t('This separate one is set up for heavy traffic. “Leave Traffic” takes you back.'),
    claims: [],
  };
}
