// The arrow that shows that the cluster picture goes on below its frame. A phone has no scrollbar to show that.

import { useEffect, useState, type ReactNode, type RefObject } from 'react';
import { Icon } from '../../components/icon.tsx';
import { px } from '../../drawing/place.ts';

/** This much of the picture is only its margin. */
const MARGIN = 8;

interface Props {
  readonly scroller: RefObject<HTMLElement | null>;
  /** The height of the frame. */
  readonly height: number;
  /** The height of the picture. */
  readonly full: number;
}

export function MoreBelow({ scroller, height, full }: Props): ReactNode {
  const [hasMore, setHasMore] = useState(false);
  useEffect(() => {
    const box = scroller.current;
    if (box === null) return undefined;
    const measure = (): void =>
      setHasMore(full - height - box.scrollTop * (height / box.clientHeight) > MARGIN);
    measure();
    box.addEventListener('scroll', measure, { passive: true });
    return () => box.removeEventListener('scroll', measure);
  }, [scroller, height, full]);
  if (!hasMore) return null;
  return (
    <span className="cluster-more" style={{ top: px(height) }}>
      <Icon name="down" size={16} />
    </span>
  );
}
