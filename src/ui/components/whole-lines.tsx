// A scrolling box that shows only complete lines. Once scrolling stops, any line cut by an edge is covered.

import { useEffect, useRef, type ComponentProps } from 'react';
import { Icon } from './icon.tsx';
import { throttled } from '../clock/timers.ts';

/** The minimum time between measurements. Measuring forces a layout, and a list may change on every frame. */
const THROTTLE_MS = 150;

/** These elements have an outline or a drawing, so they are shown completely or not at all. */
// Untranslated: this is a CSS selector.
const UNBREAKABLE = '.button, .chip, .why-number,  svg, input, select';

// Untranslated: this is a CSS selector.
const CONTROLS = 'a, button, input, select, summary';

/** The maximum height of an element that is hidden when cut off. Hiding anything taller would leave a large gap. */
const TALLEST_COVERED = 72;

/** The height of the bottom strip, where an arrow indicates more content. */
const MORE_HEIGHT = 16;

/** The rectangles of the lines and unbreakable elements in `parent` that cross the height `y`. */
function rectsCrossing(parent: Node, y: number): DOMRect[] {
  const crosses = ({ top, bottom }: DOMRect): boolean => top < y - 1 && bottom > y + 1;
  return [...parent.childNodes].flatMap((child) => {
    if (child instanceof Element) {
      const box = child.getBoundingClientRect();
      if (child.matches(UNBREAKABLE)) return crosses(box) ? [box] : [];
      // An element with `display: contents` has no box of its own.
      return crosses(box) || box.height === 0 ? rectsCrossing(child, y) : [];
    }
    const range = document.createRange();
    range.selectNodeContents(child);
    return [...range.getClientRects()].filter(crosses);
  });
}

/** Moves `y` toward the middle of the box until it cuts through no line. It loops because clearing one line can cut another. */
function nearestClearY(box: HTMLElement, y: number, edge: 'top' | 'bottom'): number {
  const inward = edge === 'top' ? Math.min : Math.max;
  let clear = y;
  for (;;) {
    const next = inward(clear, ...rectsCrossing(box, clear).map((line) => line[edge]));
    if (next === clear || Math.abs(next - y) > TALLEST_COVERED) return clear;
    clear = next;
  }
}

/** Marks the controls hidden under a cover, so that they ignore clicks. Covers let pointer events through for swiping. */
function markCovered(box: HTMLElement, isCovered: (rect: DOMRect) => boolean): void {
  const controls = [...box.querySelectorAll(CONTROLS)];
  const covered = controls.map((control) => isCovered(control.getBoundingClientRect()));
  controls.forEach((control, i) => control.toggleAttribute('data-covered', covered[i]));
}

/** Scrolls down by one page when the user clicks the bottom strip with the arrow. */
function turnPage(frame: HTMLElement, box: HTMLElement, event: MouseEvent): void {
  if (!frame.hasAttribute('data-more')) return;
  if (event.target instanceof Element && event.target.closest(CONTROLS)) return;
  const visibleHeight = box.clientHeight - parseFloat(frame.style.getPropertyValue('--cut-below'));
  const y = event.clientY - box.getBoundingClientRect().top;
  if (y < visibleHeight || y > box.clientHeight) return;
  event.stopPropagation();
  box.scrollBy({ top: visibleHeight - MORE_HEIGHT });
}

function coverCutLines(frame: HTMLElement, box: HTMLElement): void {
  const { top, bottom } = box.getBoundingClientRect();
  const hasMore = box.scrollHeight - box.scrollTop - box.clientHeight > 1;
  const above = box.scrollTop > 0 ? nearestClearY(box, top, 'bottom') - top : 0;
  const below = hasMore ? bottom - nearestClearY(box, bottom - MORE_HEIGHT, 'top') : 0;
  const isCovered = (rect: DOMRect): boolean =>
    (rect.bottom > top && rect.bottom <= top + above + 1) ||
    (rect.top < bottom && rect.top >= bottom - below - 1);
  markCovered(box, isCovered);
  frame.style.setProperty('--cut-above', `${above}px`);
  frame.style.setProperty('--cut-below', `${below}px`);
  frame.toggleAttribute('data-more', hasMore);
  // The box must be scrollable by keyboard, even if it contains no control.
  if (box.scrollHeight > box.clientHeight + 1) box.tabIndex = 0;
  else box.removeAttribute('tabindex');
}

/** Keeps the covers up to date as the box scrolls, resizes or changes. Returns a function that stops doing so. */
function watchCutLines(frame: HTMLElement, box: HTMLElement): () => void {
  const measure = throttled(() => coverCutLines(frame, box));
  const scheduleMeasure = (): void => measure.request(THROTTLE_MS);
  const onScroll = (): void => {
    frame.style.removeProperty('--cut-above');
    frame.style.removeProperty('--cut-below');
    frame.removeAttribute('data-more');
    for (const control of box.querySelectorAll('[data-covered]'))
      control.removeAttribute('data-covered');
    measure.cancel();
    scheduleMeasure();
  };
  const onClick = (event: MouseEvent): void => turnPage(frame, box, event);
  const sizes = new ResizeObserver(() => coverCutLines(frame, box));
  const changes = new MutationObserver(scheduleMeasure);
  sizes.observe(box);
  changes.observe(box, {
    childList: true,
    characterData: true,
    subtree: true,
    attributeFilter: ['open'],
  });
  box.addEventListener('scroll', onScroll, { passive: true });
  box.addEventListener('click', onClick);
  return () => {
    measure.cancel();
    sizes.disconnect();
    changes.disconnect();
    box.removeEventListener('click', onClick);
    box.removeEventListener('scroll', onScroll);
  };
}

/** A scrolling box that fills a flex column and hides partly visible lines. Props are passed to the scrolling element. */
export function WholeLines({ className = '', ...box }: ComponentProps<'div'>) {
  const ref = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const frame = ref.current;
    const scroller = frame?.firstElementChild;
    return frame && scroller instanceof HTMLElement ? watchCutLines(frame, scroller) : undefined;
  }, []);
  return (
    <div className="whole-lines" ref={ref}>
      <div className={`whole-lines-box ${className}`} {...box} />
      <span className="whole-lines-more">
        <Icon name="down" />
      </span>
    </div>
  );
}
