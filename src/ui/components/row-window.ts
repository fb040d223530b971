// Virtualizes a long list, so that only the rows in view are rendered.

import { useCallback, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { rowsInView } from './log-rows.ts';
import { typeScale } from './use-size.ts';

interface Options {
  /** A row's height before font scaling. */
  readonly row: number;
  /** The initial scroll position. With `newest`, the list also follows new rows while it is scrolled to the end. */
  readonly anchor: 'top' | 'newest';
}

/** Virtualizes a list. Attach `box` and `onScroll` to the scrolling element, and render the rows in [from, to). */
export function useRowWindow<Box extends HTMLElement>(count: number, options: Options) {
  const { anchor } = options;
  const rowHeight = options.row * typeScale();
  const box = useRef<Box>(null);
  const isFollowing = useRef(anchor !== 'top');
  const [scroll, setScroll] = useState({ top: 0, height: 400 });
  const onScroll = useCallback(() => {
    if (box.current === null) return;
    const { scrollTop: top, clientHeight: height, scrollHeight } = box.current;
    isFollowing.current = anchor === 'newest' && top + height >= scrollHeight - rowHeight;
    setScroll((old) => (old.top === top && old.height === height ? old : { top, height }));
  }, [anchor, rowHeight]);
  const syncScroll = useCallback(() => {
    if (box.current !== null && isFollowing.current)
      box.current.scrollTop = box.current.scrollHeight;
    onScroll();
  }, [onScroll]);
  useLayoutEffect(() => {
    // Measuring forces a layout, so skip it unless the list is following new rows.
    if (count > 0 && isFollowing.current) syncScroll();
  }, [count, syncScroll]);
  useEffect(() => {
    const observer = new ResizeObserver(syncScroll);
    if (box.current !== null) observer.observe(box.current);
    return () => observer.disconnect();
  }, [syncScroll]);
  const reveal = (index: number) => {
    if (box.current === null) return;
    const start = index * rowHeight;
    const minTop = start + rowHeight - box.current.clientHeight;
    box.current.scrollTop = Math.max(minTop, Math.min(box.current.scrollTop, start));
  };
  const rows = rowsInView(scroll, rowHeight, count);
  return { ...rows, ...scroll, box, onScroll, reveal, rowHeight };
}
