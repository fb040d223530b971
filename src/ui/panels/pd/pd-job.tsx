// PD's stores and moves: what PD is doing, how it sees each store, and which schedulers it runs.

import { t } from '../../../language/translate.ts';
import { asSentence } from '../../../projections/topics/wording/line.ts';
import { evictionAction } from '../../actions/table/scheduler-actions.ts';
import { Button } from '../../components/button.tsx';
import { useLive, useModel } from '../../state/cluster/live.ts';
import { pdStores } from '../details/inspect-cluster.ts';
import { Table } from '../details/inspector.tsx';
import { JobFrame } from '../job-frame/job-frame.tsx';
import { pdCard } from '../regions/region-card.ts';
import { showRegion } from '../regions/region-parts.tsx';

type Operator = ReturnType<typeof pdCard>['operators'][number];

export function PdJob() {
  const live = useLive();
  const pd = useModel(pdCard);
  const stores = useModel(pdStores);
  const eviction = useModel((world) => evictionAction(world).label, []);
  return (
    <JobFrame title={t('PD’s stores and moves')}>
      <p className="job-answer">{pd.answer}</p>
      {pd.repair !== null && <p className="job-note">{pd.repair}</p>}
      {pd.refused !== null && <p className="job-note">{pd.refused}</p>}
      <Table table={stores} />
      {pd.operators.length > 0 && (
        <section className="job-part">
          <h3 className="job-label">{t('Operators')}</h3>
          <ul>
            {pd.operators.map((operator) => (
              <OperatorRow key={operator.id} operator={operator} />
            ))}
          </ul>
          {pd.moreOperators > 0 && (
            <p className="panel-empty">
              {t('and {more, number} more', { more: pd.moreOperators })}
            </p>
          )}
        </section>
      )}
      <section className="job-part">
        <h3 className="job-label">{t('Schedulers')}</h3>
        <ul className="panel-empty">
          {pd.schedulers.map((name) => (
            <li key={name}>{name}</li>
          ))}
        </ul>
        <Button look="small" onClick={() => evictionAction(live.source.world).run(live)}>
          {eviction}
        </Button>
      </section>
      <p className="job-part">{pd.timestamps}</p>
    </JobFrame>
  );
}

const OperatorRow = ({ operator }: { readonly operator: Operator }) => (
  <li>
    <button type="button" className="job-row" onClick={() => showRegion(operator.region)}>
      <strong>
        {t('Region {region}: {change}', { region: operator.region, change: operator.desc })}
      </strong>
      <span>{operator.why}</span>
      <small>{operator.progress}</small>
      {operator.rejected !== null && <small>{asSentence(operator.rejected)}</small>}
    </button>
  </li>
);
