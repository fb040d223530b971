// Shows how many requests the clients skip, beside their rate. Its space is reserved even at zero, so nothing shifts.

import type { ReactNode } from 'react';
import {
  skippedWordings,
  skipReason,
} from '../../../../projections/pictures/cluster/traffic/traffic-words.ts';
import { TrafficWhy } from './traffic-why.tsx';

interface Props {
  readonly rate: number;
  readonly isShort: boolean;
}

export function Skipped({ rate, isShort }: Props): ReactNode {
  const [long, short] = skippedWordings(rate);
  const words = isShort ? short : long;
  return (
    <span className="traffic-skipped" data-short={isShort || undefined}>
      {rate > 0 && (
        <TrafficWhy className="traffic-count" text={words} title={skipReason()}>
          {words}
        </TrafficWhy>
      )}
    </span>
  );
}
