// The gestures that are the same in every view: a double-click opens Details, and a click on empty space clears the selection.

import { useEffect } from 'react';
import { STILL_PX } from '../../views/cluster/use-drag.ts';
import { targetOf, touched } from '../../actions/thing-element.ts';
import { showDetails } from '../../actions/touch.ts';
import { useScreenKind } from '../../components/use-size.ts';
import { useAim } from '../../state/selection/aim-store.ts';
import { thingOf } from '../../state/selection/things.ts';
import { select, useViewer, type Selection } from '../../state/selection/viewer-store.ts';
import { useLive } from '../../state/cluster/live.ts';
import { watchKeys } from '../../navigation/keys.ts';

// Untranslated: this is a selector.
const CONTROLS =
  'button, a, input, select, label, [role="button"], [role="slider"], [role="gridcell"]';

/** The gestures also note which element of the picture was last pressed or focused. */
export function usePictureGestures(frame: Element): void {
  const live = useLive();
  const { phone } = useScreenKind();
  useEffect(() => {
    let down: { x: number; y: number; selection: Selection | null } | null = null;
    let usedTool = false;
    const note = ({ target }: Event): void => {
      if (target instanceof Element && targetOf(target) !== null) touched.current = target;
    };
    const onDown = (event: PointerEvent): void => {
      note(event);
      useAim.setState({ asksFirst: phone || event.pointerType === 'touch' });
      down = { x: event.clientX, y: event.clientY, selection: useViewer.getState().selection };
    };
    const onPress = ({ detail }: MouseEvent): void => {
      if (detail === 1) usedTool = useViewer.getState().tool !== null;
    };
    const onClick = ({ target, clientX, clientY }: MouseEvent): void => {
      const { selection } = useViewer.getState();
      if (down?.selection !== selection || thingOf(selection) === null) return;
      if (!(target instanceof Element) || target.closest('.stage') === null) return;
      const isStill = Math.hypot(clientX - down.x, clientY - down.y) <= STILL_PX;
      if (isStill && targetOf(target) === null && target.closest(CONTROLS) === null) select(null);
    };
    const onDouble = ({ target }: MouseEvent): void => {
      const [thing, element] = targetOf(target) ?? [];
      const isInPicture = element?.closest('.stage, .stage-head');
      if (thing !== undefined && isInPicture && !usedTool) showDetails(live, thing);
    };
    const stop = new AbortController();
    const { signal } = stop;
    const early = { signal, capture: true };
    document.addEventListener('pointerdown', onDown, early);
    document.addEventListener('mousedown', onPress, early);
    watchKeys(() => useAim.setState({ asksFirst: false }), signal);
    frame.addEventListener('focusin', note, { signal });
    // These come after the views' own handlers, which may have selected something.
    document.addEventListener('click', onClick, { signal });
    document.addEventListener('dblclick', onDouble, { signal });
    return () => {
      stop.abort();
      useAim.setState({ asksFirst: false });
    };
  }, [frame, live, phone]);
}
