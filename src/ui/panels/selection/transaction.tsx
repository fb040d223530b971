// The facts of a selected transaction, below its title and actions.

import type { ReactNode } from 'react';
import { CompareButton } from '../../views/commit-paths/compare-button.tsx';
import { TransactionSteps } from '../transfer/transfer-panel.tsx';

export { DyingPanel } from '../transfer/transfer-panel.tsx';

export const TransactionFacts = ({ startTs }: { readonly startTs: number }): ReactNode => (
  <>
    <TransactionSteps startTs={startTs} />
    <CompareButton startTs={startTs} />
  </>
);
