// The pinned keys, which stay in the picture and are added up as accounts. They belong to one cluster, and survive a reload of the tab.

import type { Bytes } from '../../../base/bytes.ts';
import type { Session } from '../../../browser/protocol/session-types.ts';
import { recall, remember } from '../../platform/memory.ts';
import { setViewer, useViewer, type ViewerState } from '../selection/viewer-store.ts';

/** More have no room. */
export const PINS_MAX = 4;

/** The view with these keys pinned too, in the order of keys, as the Regions are. */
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

/** Another cluster brings its own pins, and each change is noted for the next visit. */
export function keepPins(session: Session): void {
  let cluster: string | null = null;
  const follow = () => {
    const id = session.state().cluster?.id ?? null;
    if (id === cluster || id === null) return;
    cluster = id;
    const kept = recall('sessionStorage', `pins.${id}`)?.['keys'];
    const keys = Array.isArray(kept) ? kept.filter((key) => typeof key === 'string') : [];
    setViewer({ pinned: [], draft: null });
    if (keys.length > 0) setViewer(withPins(...keys));
  };
  follow();
  session.subscribe(follow);
  useViewer.subscribe(({ pinned }, before) => {
    if (pinned !== before.pinned && cluster !== null)
      remember('sessionStorage', `pins.${cluster}`, { keys: pinned });
  });
}
