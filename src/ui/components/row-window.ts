// Virtualizes a long list of equally tall rows with TanStack Virtual, so that only the rows in view are rendered.
//
// That library has timers of its own, which are the only ones in `ui` that do not come from ui/clock.

import { elementScroll, useVirtualizer, type VirtualizerOptions } from '@tanstack/react-virtual';
import { useRef } from 'react';
import { typeScale } from './use-size.ts';

type Options = Partial<VirtualizerOptions<HTMLDivElement, Element>>;

/** `row` is a row's height before font scaling. Attach `box` to the scrolling element. */
export function useRowWindow(count: number, row: number, options?: Options) {
  const box = useRef<HTMLDivElement>(null);
  const rowHeight = row * typeScale();
  // oxlint-disable-next-line react/incompatible-library -- Loom does not use React Compiler.
  const list = useVirtualizer({
    count,
    getScrollElement: () => box.current,
    estimateSize: () => rowHeight,
    overscan: 8,
    // The browser reports a scroll only in the next frame, so a jump to new rows would first paint an empty box.
    scrollToFn(offset, how, instance) {
      elementScroll(offset, how, instance);
      box.current?.dispatchEvent(new Event('scroll'));
    },
    // That report can come from a layout effect, where React refuses to flush.
    useFlushSync: false,
    ...options,
  });
  return { box, list, rowHeight };
}
