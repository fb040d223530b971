// Attributes a click to the entity that was pressed, even if it moves or disappears before the button is released.

import { useRef, type DOMAttributes, type MouseEvent } from 'react';
import { entityAt } from '../../actions/entity-element.ts';
import { isStill } from '../../components/use-drag.ts';

interface Press {
  readonly target: Element;
  readonly entity: Element;
  readonly x: number;
  readonly y: number;
  isHandled: boolean;
}

const pressedIn = ({ target, entity }: Press): Element => (target.isConnected ? target : entity);

/** Returns the handlers for the picture's root. */
export function useClick(onClick: (event: MouseEvent) => void): DOMAttributes<Element> {
  const last = useRef<Press>(null);
  const pressAt = ({ nativeEvent }: MouseEvent): Press | null =>
    last.current && isStill(last.current, nativeEvent) ? last.current : null;
  return {
    onPointerDownCapture({ target, button, clientX: x, clientY: y }) {
      const entity = entityAt(target)?.[1];
      const isOnEntity = button === 0 && entity !== undefined && target instanceof Element;
      last.current = isOnEntity ? { target, entity, x, y, isHandled: false } : null;
    },
    onPointerUp(event) {
      const press = pressAt(event);
      // A browser may not fire a click if the pressed element has been removed from the document.
      if (press === null || press.target.isConnected) return;
      press.isHandled = true;
      onClick({ ...event, target: press.entity });
    },
    onClick(event) {
      // A click triggered by the keyboard (`detail` is 0) has no preceding pointer press.
      const press = event.detail === 0 ? null : pressAt(event);
      if (!press?.isHandled) onClick({ ...event, target: press ? pressedIn(press) : event.target });
    },
  };
}
