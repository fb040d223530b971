// Handles the gestures that all views share: a click on empty space clears the selection, and the layout holds still
// during a double tap.

import { useEffect } from 'react';
import { create } from 'zustand';
import { targetOf, touched } from '../../actions/entity-element.ts';
import { postpone } from '../../clock/timers.ts';
import { isStill } from '../../components/use-drag.ts';
import { useScreenKind } from '../../components/use-size.ts';
import { usePreview } from '../../state/selection/preview-store.ts';
import { select, useViewer, type Selection } from '../../state/selection/viewer-store.ts';
import { watchKeys } from '../../navigation/keys.ts';

// Untranslated: this is a selector.
const CONTROLS =
  'button, a, input, select, label, [role="button"], [role="slider"], [role="gridcell"]';

/** Whether a second tap or a drag may still follow. The side panel waits to open, because it would shift the diagram. */
export const useGesture = create<{ readonly isTapping: boolean }>()(() => ({ isTapping: false }));

// Untranslated: this is a selector.
const BESIDE_CLOSED_PANEL = '[data-side="closed"] main';
const DOUBLE_TAP_MS = 300;

const endTapping = (): void => useGesture.setState({ isTapping: false });

/** Installs the shared gestures, and records which element of the diagram was last pressed or focused. */
export function usePictureGestures(): void {
  const { phone } = useScreenKind();
  useEffect(() => {
    let down: { x: number; y: number; selection: Selection | null } | null = null;
    let cancelEnd: (() => void) | undefined;
    const rememberTarget = ({ target }: Event): void => {
      if (target instanceof Element && targetOf(target) !== null) touched.current = target;
    };
    const onDown = (event: PointerEvent): void => {
      rememberTarget(event);
      usePreview.setState({ asksFirst: phone || event.pointerType === 'touch' });
      down = { x: event.clientX, y: event.clientY, selection: useViewer.getState().selection };
      cancelEnd?.();
      const isInPicture =
        event.target instanceof Element && event.target.closest(BESIDE_CLOSED_PANEL);
      if (isInPicture) useGesture.setState({ isTapping: true });
    };
    const onUp = (): void => {
      if (useGesture.getState().isTapping) cancelEnd = postpone(DOUBLE_TAP_MS, endTapping);
    };
    const onClick = ({ target, x, y }: MouseEvent): void => {
      const { selection } = useViewer.getState();
      if (down?.selection !== selection || selection === null || selection.type === 'event') return;
      if (!(target instanceof Element) || target.closest('.stage') === null) return;
      if (!isStill(down, { x, y })) return;
      if (targetOf(target) === null && target.closest(CONTROLS) === null) select(null);
    };
    const stop = new AbortController();
    const { signal } = stop;
    const capturing = { signal, capture: true };
    document.addEventListener('pointerdown', onDown, capturing);
    document.addEventListener('pointerup', onUp, capturing);
    document.addEventListener('pointercancel', onUp, capturing);
    watchKeys(() => usePreview.setState({ asksFirst: false }), signal);
    document.addEventListener('focusin', rememberTarget, { signal });
    // Listen in the bubble phase, after the views' own handlers, which may have selected something.
    document.addEventListener('click', onClick, { signal });
    return () => {
      stop.abort();
      endTapping();
      usePreview.setState({ asksFirst: false });
    };
  }, [phone]);
}
