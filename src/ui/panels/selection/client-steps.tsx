// Renders a client's manual transaction controls in the side panel, and lists the steps of one transaction.

import { useMemo, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { mayAdvise } from '../../../projections/topics/wording/advice.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { openTransactions } from '../../actions/open-transactions.ts';
import { Button } from '../../components/button.tsx';
import { useRoute } from '../../navigation/navigate.ts';
import { isOnBench } from '../../navigation/route.ts';
import { useView } from '../../state/view/use-view.ts';
import { StepButtons } from '../../views/steps/step-buttons.tsx';
import { ModeMenu, useColumn } from '../../views/steps/step-heads.tsx';
import { StepRow } from '../../views/steps/step-row.tsx';
import { useTable } from '../../views/steps/use-table.ts';

const NO_FILTER = {};

export function ClientSteps({ client }: { readonly client: NodeId }): ReactNode {
  const column = useColumn(client);
  const { stacks } = useTable(NO_FILTER);
  const hasTab = useRoute((route) => isOnBench(route) || route.screen === 'first');
  if (useView() === 'steps' || !mayAdvise('begin')) return null;
  return (
    <section className="client-steps" aria-label={t('Transaction')}>
      <div className="step-head">
        <ModeMenu column={column} />
        {hasTab && (
          <Button look="text" onClick={openTransactions}>
            {t('Open Transactions')}
          </Button>
        )}
      </div>
      <StepButtons client={client} keys={stacks.map(({ key }) => key)} />
    </section>
  );
}

export function TransactionSteps({ startTs }: { readonly startTs: number }): ReactNode {
  const { rows } = useTable(useMemo(() => ({ only: startTs }), [startTs]));
  return (
    <ol className="step-list" aria-label={t('Steps')}>
      {rows.map((row) => (
        <StepRow key={row.id} row={row} />
      ))}
    </ol>
  );
}
