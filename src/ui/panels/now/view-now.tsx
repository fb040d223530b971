// What the open view adds to Now, below the headline.

import type { ReactNode } from 'react';
import { useViewWords } from '../../state/selection/view-words.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { DyingPanel, TransferPanel } from '../../views/bank/transfer-panel.tsx';
import { VersionsPanel } from '../../views/versions/versions-panel.tsx';
import { ComparePanel } from '../../views/commit-paths/compare-panel.tsx';
import { TxnList } from '../../views/transactions/txn-list.tsx';
import { SpacetimeDetails } from '../../views/messages/lazy.tsx';
import { usePinned } from '../../state/view/pins.ts';
import { useView } from '../../state/view/use-view.ts';

export interface ViewBody {
  readonly body: ReactNode;
  /** It takes the place of the suggestions and of What happened. */
  readonly isWhole: boolean;
}

const whole = (body: ReactNode): ViewBody => ({
  body: <div className="view-now">{body}</div>,
  isWhole: true,
});

/** `then` is the line below the headline, which a view need not repeat. */
export function useViewBody(then: string | null): ViewBody {
  const view = useView();
  const isBank = usePinned().length > 0;
  const dying = useViewer(({ selection }) =>
    selection?.type === 'dying' ? selection.client : null,
  );
  const hasEvent = useViewer(({ selection }) => selection?.type === 'event');
  if (isBank)
    return whole(dying === null ? <TransferPanel startTs={null} /> : <DyingPanel client={dying} />);
  if (view === 'chronicle')
    return whole(
      <>
        <VersionsPanel />
        <TxnList withEnded />
      </>,
    );
  if (view === 'compare') return whole(<ComparePanel />);
  if (view === 'spacetime' && hasEvent) return whole(<SpacetimeDetails />);
  return { body: <Remarks then={then} hasTransactions={view !== 'spacetime'} />, isWhole: false };
}

function Remarks({ then, hasTransactions }: { then: string | null; hasTransactions: boolean }) {
  const note = useViewWords((words) => words.note);
  return (
    <div className="view-now">
      {note !== undefined && note !== then && <p className="job-note view-note">{note}</p>}
      {hasTransactions && <TxnList />}
    </div>
  );
}
