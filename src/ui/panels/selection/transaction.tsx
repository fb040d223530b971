// The details of a selected transaction, starting with its stages, its commit point and what is currently stored.

import { Fragment, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { longName, shown } from '../../../projections/state/format.ts';
import { offerKillSteps } from '../../actions/offer-kill-steps.ts';
import { Button } from '../../components/button.tsx';
import { useModel } from '../../state/cluster/live.ts';
import { select } from '../../state/selection/viewer-store.ts';
import { usePinned } from '../../state/view/use-view.ts';
import { Totals } from '../../views/cluster/totals.tsx';
import { CompareButton } from '../../views/commit-paths/compare-button.tsx';
import { Rows } from './fact-parts.tsx';
import { transactionModel, type TransactionModel } from './transaction-model.ts';

export function TransactionFacts({ startTs }: { readonly startTs: number }): ReactNode {
  const model = useModel((world, now) => transactionModel(world, now, startTs), [startTs]);
  const pinned = usePinned();
  if (model === null) return null;
  const { client, steps, deciding, accounts, rivals, reason, keys, fields } = model;
  return (
    <div className="txn-facts">
      <ol className="txn-stages">
        {steps.map(({ words, state }, i) => (
          <Fragment key={i}>
            <li
              data-state={state}
              data-tone={state === 'running' ? 'lock' : undefined}
              aria-current={state === 'running' || state === 'blocked' ? 'step' : undefined}
            >
              {words}
            </li>
            {i === deciding && <li className="commit-point">{t('commit point')}</li>}
          </Fragment>
        ))}
      </ol>
      {/* If all of these accounts are pinned, their totals are already shown below the picture. */}
      {accounts.some((key) => !pinned.includes(key)) && <Totals keys={accounts} hasBoth />}
      <div className="txn-line">
        {rivals.map((rival) => (
          <Button
            key={rival.startTs}
            look="small"
            onClick={() => select({ type: 'transaction', startTs: rival.startTs })}
          >
            {t('Transaction {name}', { name: rival.name })}
          </Button>
        ))}
        <Button look="small" onClick={() => select({ type: 'node', node: client })}>
          {longName(client)}
        </Button>
        {deciding >= 0 && (
          <Button look="small" icon="kill" onClick={() => offerKillSteps(client)}>
            {t('Kill {client} at a step', { client })}
          </Button>
        )}
      </div>
      {keys.length > 0 && <Keys keys={keys} />}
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

const Keys = ({ keys }: Pick<TransactionModel, 'keys'>): ReactNode => (
  <Rows
    heads={[t('Key'), t('version read'), t('writes (context: a column)'), t('state')]}
    rows={keys.map(({ key, cells }) => [{ words: shown(key), to: { type: 'key', key } }, ...cells])}
  />
);
