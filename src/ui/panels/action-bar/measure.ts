// Measures the picture for what stands on it: the bar, the client's form and the outline of a target.

import { useLayoutEffect, useRef } from 'react';
import { THINGS } from '../../actions/thing-element.ts';
import type { Box } from '../../drawing/geometry.ts';
import { poll } from '../../clock/timers.ts';

/** Relative to the picture's frame, which the bar is positioned in. */
export function boxIn(frame: Element, of: Element | Range): Box {
  const outer = frame.getBoundingClientRect();
  const { left, top, width, height } = of.getBoundingClientRect();
  return { x: Math.round(left - outer.left), y: Math.round(top - outer.top), width, height };
}

/** A link is a line, so only its middle counts. It is null for a thing that has scrolled out of sight. */
export function thingBox(frame: Element, element: Element | null): Box | null {
  if (element === null) return null;
  // In a ring, a store's button is only the name on its card.
  const store = element.matches('[data-on]') ? element.getAttribute('data-node') : null;
  const box = boxIn(frame, (store && frame.querySelector(`[data-menu-of=${store}]`)) || element);
  const x = box.x + box.width / 2;
  const y = box.y + box.height / 2;
  if (x < 0 || y < 0 || x > frame.clientWidth || y > frame.clientHeight) return null;
  return element.matches('[data-link]') ? { x: x - 8, y: y - 8, width: 16, height: 16 } : box;
}

/** Lines may pass under the bar, and messages move on. */
// Untranslated: this is a selector.
const PASSING =
  '[data-link], [data-message], [data-passing], .thing-bar, .thing-note, .aim-mark, style, title';
// Untranslated: this is a selector.
const SOLID = `${THINGS}, button, input, select, canvas, table, [role="slider"], [role="button"], .st-picture, .drawer`;

/** The boxes of everything that the bar must not cover: things, controls and text. */
export function takenIn(frame: Element, except = PASSING): Box[] {
  const outer = frame.getBoundingClientRect();
  const boxes: Box[] = [];
  const take = (of: Element | Range): void => {
    const { left, top, width, height } = of.getBoundingClientRect();
    if (width > 1 && height > 1)
      boxes.push({ x: left - outer.left, y: top - outer.top, width, height });
  };
  const range = document.createRange();
  const visit = (parent: Element): void => {
    for (const node of parent.childNodes) {
      if (node instanceof Element) {
        if (node.matches(PASSING) || node.matches(except)) continue;
        if (node.matches(SOLID)) take(node);
        else visit(node);
      } else if (node.textContent?.trim()) {
        range.selectNodeContents(node);
        take(range);
      }
    }
  };
  visit(frame);
  return boxes;
}

/** A thing moves without telling anyone, so it is looked for this often while something stands beside it. */
const LOOK_MS = 100;

/** A button that moved between the press and the release would lose its click. */
// Untranslated: this is a selector.
const isPressed = (frame: Element): boolean => frame.querySelector('.thing-bar:active') !== null;

/** Calls `measure` after each render, when the frame changes its size, and several times a second, except while a bar is pressed. */
export function useMeasuring(frame: Element, measure: () => void): void {
  const latest = useRef(measure);
  useLayoutEffect(() => {
    latest.current = (): void => {
      if (!isPressed(frame)) measure();
    };
    latest.current();
  });
  useLayoutEffect(() => {
    const look = (): void => latest.current();
    const stopLooking = poll(LOOK_MS, look);
    const observer = new ResizeObserver(look);
    // The cluster's picture gets its new layout only after its frame has a new size.
    for (const part of [frame, ...frame.querySelectorAll('.cluster-picture')])
      observer.observe(part);
    return () => {
      stopLooking();
      observer.disconnect();
    };
  }, [frame]);
}
