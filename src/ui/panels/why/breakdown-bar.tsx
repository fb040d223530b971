// Renders a breakdown of where a load's requests spend their time, in the same style as a trace's bar.

import type { PropsWithChildren, ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import type { WhySummary } from '../../../projections/explanations/why/answer/summary.ts';
import { breakdownSentence } from '../../../projections/topics/traffic/wait-breakdown.ts';
import { CostBar } from '../../drawing/waterfall.tsx';

type Props = PropsWithChildren<{ readonly brief: WhySummary }>;

export function BreakdownBar({ brief: { breakdown = [] }, children }: Props): ReactNode {
  if (breakdown.length === 0) return null;
  const parts = breakdown.map(({ percent, ...part }) => ({
    ...part,
    size: percent,
    shown: t('{percent}%', { percent }),
  }));
  return (
    <CostBar parts={parts} ariaLabel={breakdownSentence(breakdown)}>
      {children}
    </CostBar>
  );
}
