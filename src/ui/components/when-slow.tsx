// Holds back words about a wait until the wait is long enough to notice, so that they do not flash up and vanish.

import { useEffect, useState, type ReactNode } from 'react';
import { wallClock } from '../clock/wall-clock.ts';

const NOTICEABLE_MS = 1000;

export function WhenSlow({ children }: { readonly children: ReactNode }): ReactNode {
  const [isSlow, setSlow] = useState(false);
  useEffect(() => wallClock.after(NOTICEABLE_MS, () => setSlow(true)), []);
  return isSlow && children;
}
