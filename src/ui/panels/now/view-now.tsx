// What the open view adds to Now, below the headline.

import type { ReactNode } from 'react';
import { useViewWords } from '../../state/selection/view-words.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { DyingPanel, TransferPanel } from '../transfer/transfer-panel.tsx';
import { TxnList } from '../../views/transactions/txn-list.tsx';
import { usePinned } from '../../state/view/pins.ts';
import { useView } from '../../state/view/use-view.ts';
import { VIEW_PARTS } from '../../views/view-components.tsx';
import { Loading } from '../../components/loading.tsx';

export interface ViewBody {
  readonly body: ReactNode;
  /** It takes the place of the suggestions and of What happened. */
  readonly isWhole: boolean;
}

const whole = (body: ReactNode): ViewBody => ({
  body: (
    <div className="view-now">
      <Loading>{body}</Loading>
    </div>
  ),
  isWhole: true,
});

/** `then` is the line below the headline, which a view need not repeat. */
export function useViewBody(then: string | null): ViewBody {
  const { Panel, EventPanel } = VIEW_PARTS[useView()];
  const isBank = usePinned().length > 0;
  const dying = useViewer(({ selection }) =>
    selection?.type === 'dying' ? selection.client : null,
  );
  const txn = useViewer(({ selection }) =>
    selection?.type === 'transaction' ? selection.startTs : null,
  );
  const hasEvent = useViewer(({ selection }) => selection?.type === 'event');
  if (dying !== null) return whole(<DyingPanel client={dying} />);
  if (isBank) return whole(<TransferPanel startTs={txn} />);
  const Own = (hasEvent ? EventPanel : undefined) ?? Panel;
  if (Own !== undefined) return whole(<Own />);
  return {
    body: <Remarks then={then} hasTransactions={EventPanel === undefined} txn={txn} />,
    isWhole: txn !== null,
  };
}

interface RemarksProps {
  readonly then: string | null;
  readonly hasTransactions: boolean;
  /** The selected transaction. The list stays above its steps, because it may have the focus. */
  readonly txn: number | null;
}

function Remarks({ then, hasTransactions, txn }: RemarksProps) {
  const note = useViewWords((words) => words.note);
  return (
    <div className="view-now">
      {note !== undefined && note !== then && <p className="job-note view-note">{note}</p>}
      {hasTransactions && <TxnList />}
      {txn !== null && <TransferPanel startTs={txn} />}
    </div>
  );
}
