// Manages pinned keys. The picture always shows them, and adds up their values like account balances. Each cluster has
// its own pins, and they survive a reload of the tab.

import type { Bytes } from '../../../base/bytes.ts';
import type { Session } from '../../../browser/protocol/session-types.ts';
import { readLocal, writeLocal } from '../../platform/web-storage.ts';
import { setViewer, useViewer, type ViewerState } from '../selection/viewer-store.ts';

/** The maximum number of pinned keys that fit in the picture. */
export const PINS_MAX = 4;

/** Returns the state update that adds these pins. Pins are sorted by key, to match the order of the Regions. */
export function withPins(...keys: readonly Bytes[]): Partial<ViewerState> {
  const { pinned } = useViewer.getState();
  const all = [...new Set([...pinned, ...keys])].slice(-PINS_MAX);
  const [from, to] = all;
  const draft = from === undefined || to === undefined ? null : { from, to, asks: false };
  return { pinned: all.toSorted(), view: null, draft };
}

export function withoutPin(key: Bytes): Partial<ViewerState> {
  const { pinned } = useViewer.getState();
  return { pinned: pinned.filter((each) => each !== key), view: null };
}

/** Restores a cluster's pins when it is opened, and saves them whenever they change. */
export function persistPins(session: Session): void {
  let cluster: string | null = null;
  const follow = () => {
    const id = session.state().cluster?.id ?? null;
    if (id === cluster || id === null) return;
    cluster = id;
    const stored = readLocal('sessionStorage', `pins.${id}`)?.['keys'];
    const keys = Array.isArray(stored) ? stored.filter((key) => typeof key === 'string') : [];
    setViewer({ pinned: [], draft: null });
    if (keys.length > 0) setViewer(withPins(...keys));
  };
  follow();
  session.subscribe(follow);
  useViewer.subscribe(({ pinned }, before) => {
    if (pinned !== before.pinned && cluster !== null)
      writeLocal('sessionStorage', `pins.${cluster}`, { keys: pinned });
  });
}
