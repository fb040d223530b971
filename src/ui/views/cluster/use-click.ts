// Attributes a click to the entity that was pressed, even if it has moved or disappeared by the time of the release.

import { useRef, type DOMAttributes, type MouseEvent } from 'react';
import { drawnAt } from '../../actions/thing-element.ts';
import { isStill } from '../../components/use-drag.ts';

interface Press {
  readonly target: Element;
  readonly thing: Element;
  readonly x: number;
  readonly y: number;
  isHandled: boolean;
}

/** Returns the handlers for the picture's root. */
export function useClick(onClick: (event: MouseEvent) => void): DOMAttributes<Element> {
  const last = useRef<Press>(null);
  const pressAt = ({ nativeEvent }: MouseEvent): Press | null =>
    last.current && isStill(last.current, nativeEvent) ? last.current : null;
  return {
    onPointerDownCapture({ target, button, clientX: x, clientY: y }) {
      const thing = drawnAt(target)?.[1];
      const isOnThing = button === 0 && thing !== undefined && target instanceof Element;
      last.current = isOnThing ? { target, thing, x, y, isHandled: false } : null;
    },
    onPointerUp(event) {
      const press = pressAt(event);
      // A browser may send no click once the pressed element has left the document.
      if (press === null || press.target.isConnected) return;
      press.isHandled = true;
      onClick({ ...event, target: press.thing });
    },
    onClick(event) {
      // A click from the keyboard has no press.
      const press = event.detail === 0 ? null : pressAt(event);
      if (!press?.isHandled) onClick({ ...event, target: press?.thing ?? event.target });
    },
  };
}
