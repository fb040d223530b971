// A box that scrolls, and that shows only whole lines once it is at rest: a line that an edge would cut is covered.

import { useEffect, useRef, type ComponentProps, type RefObject } from 'react';
import { Icon } from './icon.tsx';
import { throttled } from '../clock/timers.ts';

/** Measuring forces a layout, so a list that changes in every frame is measured only this often. */
const REST_MS = 150;

/** These have an outline or a drawing, so they are shown whole or not at all. */
// Untranslated: it is a selector.
const UNBREAKABLE = '.button, .chip, .why-number,  svg, input, select';

// Untranslated: it is a selector.
const CONTROLS = 'a, button, input, select, summary';

/** A larger thing is cut after all, because covering it would leave a hole. */
const TALLEST_COVERED = 72;

/** The strip at the foot in which an arrow says that there is more. */
const MORE_HEIGHT = 16;

/** The boxes of the lines and unbreakable things in `parent` that the height `y` runs through. */
function crossed(parent: Node, y: number): DOMRect[] {
  const crosses = ({ top, bottom }: DOMRect): boolean => top < y - 1 && bottom > y + 1;
  return [...parent.childNodes].flatMap((child) => {
    if (child instanceof Element) {
      const box = child.getBoundingClientRect();
      if (child.matches(UNBREAKABLE)) return crosses(box) ? [box] : [];
      // An element with `display: contents` has no box of its own.
      return crosses(box) || box.height === 0 ? crossed(child, y) : [];
    }
    const range = document.createRange();
    range.selectNodeContents(child);
    return [...range.getClientRects()].filter(crosses);
  });
}

/** The nearest height from `y` on, toward the box's middle, that runs through no line. Clearing one line can cut its neighbor. */
function clearHeight(box: HTMLElement, y: number, edge: 'top' | 'bottom'): number {
  const inward = edge === 'top' ? Math.min : Math.max;
  let clear = y;
  for (;;) {
    const next = inward(clear, ...crossed(box, clear).map((line) => line[edge]));
    if (next === clear || Math.abs(next - y) > TALLEST_COVERED) return clear;
    clear = next;
  }
}

/** The covers let the pointer through, so that a swipe can begin on them. It must not reach the controls that they hide. */
function markCovered(box: HTMLElement, isCovered: (place: DOMRect) => boolean): void {
  const controls = [...box.querySelectorAll(CONTROLS)];
  const covered = controls.map((control) => isCovered(control.getBoundingClientRect()));
  controls.forEach((control, i) => control.toggleAttribute('data-covered', covered[i]));
}

/** A click on the lower cover, which has the arrow, brings the hidden lines to the top. */
function turnPage(frame: HTMLElement, box: HTMLElement, event: MouseEvent): void {
  if (!frame.hasAttribute('data-more')) return;
  if (event.target instanceof Element && event.target.closest(CONTROLS)) return;
  const shown = box.clientHeight - parseFloat(frame.style.getPropertyValue('--cut-below'));
  const y = event.clientY - box.getBoundingClientRect().top;
  if (y < shown || y > box.clientHeight) return;
  event.stopPropagation();
  box.scrollBy({ top: shown - MORE_HEIGHT });
}

function coverCutLines(frame: HTMLElement, box: HTMLElement): void {
  const { top, bottom } = box.getBoundingClientRect();
  const hasMore = box.scrollHeight - box.scrollTop - box.clientHeight > 1;
  const above = box.scrollTop > 0 ? clearHeight(box, top, 'bottom') - top : 0;
  const below = hasMore ? bottom - clearHeight(box, bottom - MORE_HEIGHT, 'top') : 0;
  markCovered(
    box,
    (place) =>
      (place.bottom > top && place.bottom <= top + above + 1) ||
      (place.top < bottom && place.top >= bottom - below - 1),
  );
  frame.style.setProperty('--cut-above', `${above}px`);
  frame.style.setProperty('--cut-below', `${below}px`);
  frame.toggleAttribute('data-more', hasMore);
  // The keyboard must be able to scroll it, even if it holds no control.
  if (box.scrollHeight > box.clientHeight + 1) box.tabIndex = 0;
  else box.removeAttribute('tabindex');
}

function useWholeLines(ref: RefObject<HTMLDivElement | null>): void {
  useEffect(() => {
    const frame = ref.current;
    const box = frame?.firstElementChild;
    if (!frame || !(box instanceof HTMLElement)) return undefined;
    const measure = throttled(() => coverCutLines(frame, box));
    const soon = (): void => measure.request(REST_MS);
    const scrolled = (): void => {
      frame.style.removeProperty('--cut-above');
      frame.style.removeProperty('--cut-below');
      frame.removeAttribute('data-more');
      for (const control of box.querySelectorAll('[data-covered]'))
        control.removeAttribute('data-covered');
      measure.cancel();
      soon();
    };
    const clicked = (event: MouseEvent): void => turnPage(frame, box, event);
    const sizes = new ResizeObserver(() => coverCutLines(frame, box));
    const changes = new MutationObserver(soon);
    sizes.observe(box);
    changes.observe(box, {
      childList: true,
      characterData: true,
      subtree: true,
      attributeFilter: ['open'],
    });
    box.addEventListener('scroll', scrolled, { passive: true });
    box.addEventListener('click', clicked);
    return () => {
      measure.cancel();
      sizes.disconnect();
      changes.disconnect();
      box.removeEventListener('click', clicked);
      box.removeEventListener('scroll', scrolled);
    };
  }, [ref]);
}

/** It fills a flex column. Its properties go to the box that scrolls. */
export function WholeLines({ className = '', ...box }: ComponentProps<'div'>) {
  const ref = useRef<HTMLDivElement>(null);
  useWholeLines(ref);
  return (
    <div className="whole-lines" ref={ref}>
      <div className={`whole-lines-box ${className}`} {...box} />
      <span className="whole-lines-more">
        <Icon name="down" />
      </span>
    </div>
  );
}
