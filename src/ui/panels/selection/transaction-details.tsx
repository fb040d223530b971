// Renders the details of a selected transaction: its steps, the account totals and its timestamps.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { longName } from '../../../projections/state/format.ts';
import { Button } from '../../components/button.tsx';
import { useModel } from '../../state/cluster/live.ts';
import { select } from '../../state/selection/viewer-store.ts';
import { usePinned } from '../../state/view/use-view.ts';
import { Totals } from '../../views/cluster/account-totals.tsx';
import { CompareButton } from '../../views/commit-paths/compare-button.tsx';
import { ClientSteps, TransactionSteps } from './client-steps.tsx';
import { transactionModel } from './transaction-model.ts';
import { nameWord } from '../../../projections/topics/transactions/txn-words.ts';

export function TransactionFacts({ startTs }: { readonly startTs: number }): ReactNode {
  const model = useModel((world, now) => transactionModel(world, now, startTs), [startTs]);
  const pinned = usePinned();
  if (model === null) return null;
  const { client, isUnfinished, writes, accounts, rivals, reason, fields } = model;
  return (
    <div className="txn-facts">
      <TransactionSteps startTs={startTs} />
      {isUnfinished && <ClientSteps client={client} />}
      {/* Skip the totals if all these accounts are pinned, because they are then shown below the diagram. */}
      {accounts.some((key) => !pinned.includes(key)) && <Totals keys={accounts} hasBoth />}
      <div className="txn-line">
        {rivals.map((rival) => (
          <Button
            key={rival.startTs}
            look="small"
            onClick={() => select({ type: 'transaction', startTs: rival.startTs })}
          >
            {t('Transaction {name}', { name: nameWord(rival.name) })}
          </Button>
        ))}
        <Button look="small" onClick={() => select({ type: 'node', node: client })}>
          {longName(client)}
        </Button>
        {writes && (
          <Button look="small" icon="kill" onClick={() => select({ type: 'dying', client })}>
            {t('Kill {client} at a step', { client })}
          </Button>
        )}
      </div>
      {reason !== null && <p>{reason}</p>}
      <CompareButton startTs={startTs} />
      <p className="txn-line">
        {fields.map(([name, value]) => (
          <code key={name}>
            {name} <b>{value}</b>
          </code>
        ))}
      </p>
    </div>
  );
}
