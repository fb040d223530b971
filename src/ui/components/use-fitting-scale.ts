// Finds the scale at which a picture fits without scrolling. Each picture adapts its layout to the space it gets, so a
// smaller scale gives it more space, and only measuring the DOM shows whether that is enough.

import { useLayoutEffect, useState, type RefObject } from 'react';
import type { Size } from './use-size.ts';
import { throttled } from '../clock/timers.ts';

/** The smallest size that a diagram is laid out for. If there is more space than `ROOMY`, the diagram is scaled up. */
const MIN_SIZE: Size = { width: 360, height: 340 };
const ROOMY: Size = { width: 900, height: 500 };

const SHRINK = 0.93;
const SHRINKS_MAX = 14;
const CHECK_AFTER_MS = 100;

/** Checks whether an element needs scrolling. Figures count too, because a long summary line can overflow them. */
const overflows = (element: Element): boolean =>
  (element.scrollHeight > element.clientHeight || element.scrollWidth > element.clientWidth) &&
  (element.matches('figure') || getComputedStyle(element).overflow.includes('auto'));

/** A factor that decreases from 1 until nothing in the frame scrolls. It resets if the size or `content` changes. */
export function useShrinking(
  frame: RefObject<HTMLElement | null>,
  size: Size | null,
  content: string,
): number {
  const key = `${size?.width} ${size?.height} ${content}`;
  const [last, setLast] = useState({ key, shrinks: 0 });
  const shrinks = last.key === key ? last.shrinks : 0;
  useLayoutEffect(() => {
    const element = frame.current;
    if (element === null || shrinks === SHRINKS_MAX) return undefined;
    const check = (): void => {
      if ([...element.querySelectorAll('*')].some(overflows))
        setLast({ key, shrinks: shrinks + 1 });
    };
    const throttle = throttled(check);
    const observer = new MutationObserver(() => throttle.request(CHECK_AFTER_MS));
    observer.observe(element, {
      subtree: true,
      childList: true,
      attributeFilter: ['height', 'data-x', 'data-y'],
    });
    check();
    return () => {
      observer.disconnect();
      throttle.cancel();
    };
  }, [frame, key, shrinks]);
  return SHRINK ** shrinks;
}

/** Returns the scale at which a picture fits into `size`. The picture is enlarged only if `size` exceeds `roomy`. */
export function useFittingScale(
  frame: RefObject<HTMLElement | null>,
  size: Size | null,
  content: string,
  roomy = ROOMY,
): number {
  const factor = useShrinking(frame, size, content);
  if (!size?.width || !size.height) return 1;
  const scaleFor = ({ width, height }: Size): number =>
    Math.min(size.width / width, size.height / height);
  return Math.min(scaleFor(MIN_SIZE), Math.max(1, scaleFor(roomy))) * factor;
}
