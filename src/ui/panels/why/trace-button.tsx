// The buttons that open the trace of an operation, of a transaction, or of the traffic's slowest request.

import { useState, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import type { TraceSubject } from '../../../projections/explanations/why/explained-trace.ts';
import { slowestSecond } from '../../../projections/topics/traffic/example-requests.ts';
import { txnLabel } from '../../../projections/topics/transactions/txn-words.ts';
import { openSlowest } from '../../actions/open-slowest.ts';
import { openTrace } from '../../actions/open-trace.ts';
import { queryAt } from '../../actions/why-answer.ts';
import { Button } from '../../components/button.tsx';
import { useLive } from '../../state/cluster/live.ts';
import type { Selection } from '../../state/selection/viewer-store.ts';

type Traceable = Extract<Selection, { type: TraceSubject['type'] }>;

export function TraceButton({ of: target, look = 'small' }: { of: Traceable; look?: string }) {
  const { source } = useLive();
  const subject = (): TraceSubject => {
    if (target.type === 'operation') return { type: 'operation', op: target.op };
    const { startTs } = target;
    return { type: 'transaction', name: txnLabel(source.live, startTs), startTs };
  };
  return (
    <Button look={look} className="trace-button" onClick={() => openTrace(subject())}>
      {t('Open the trace')}
    </Button>
  );
}

/** Opens the trace of the slowest request on record. Renders nothing if no request can be traced. */
export function SlowestButton(): ReactNode {
  const live = useLive();
  // Search the whole run, because Why moves the picture back to the steps of its answer.
  const [second] = useState(() =>
    slowestSecond(queryAt(live, live.source.live, live.source.liveAt())),
  );
  if (second === null) return null;
  return (
    <Button look="text" className="trace-button" onClick={() => openSlowest(live, second)}>
      {t('Trace a slow request')}
    </Button>
  );
}
