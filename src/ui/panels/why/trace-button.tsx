// The button that opens the trace of an operation or a transaction.

import { t } from '../../../language/translate.ts';
import type { TraceSubject } from '../../../projections/explanations/why/traced.ts';
import { txnLabel } from '../../../projections/topics/transactions/txn-words.ts';
import { openTrace } from '../../actions/open-trace.ts';
import { Button } from '../../components/button.tsx';
import { useLive } from '../../state/cluster/live.ts';
import type { Selection } from '../../state/selection/viewer-store.ts';

type Traceable = Extract<Selection, { type: TraceSubject['type'] }>;

export function TraceButton({
  of,
  look = 'small',
}: {
  readonly of: Traceable;
  readonly look?: string;
}) {
  const { source } = useLive();
  const subject = (): TraceSubject =>
    of.type === 'operation'
      ? { type: 'operation', op: of.op }
      : { type: 'transaction', name: txnLabel(source.live, of.startTs), startTs: of.startTs };
  return (
    <Button look={look} className="trace-button" onClick={() => openTrace(subject())}>
      {t('Open the trace')}
    </Button>
  );
}
