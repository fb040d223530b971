// Says on every screen that the cluster has changed to another history, and leads back.

import { useEffect } from 'react';
import { Button } from '../../kit/button.tsx';
import { CloseButton } from '../../kit/close-button.tsx';
import { noteDone, showHistoryNote, useHistoryNote } from '../../actions/history-note.ts';
import { useSession } from '../../world/live.ts';

const SHOWN_MS = 9000;
const close = (): void => showHistoryNote(null);

export function HistoryToast() {
  const session = useSession();
  const { note } = useHistoryNote();
  // Its button would lead to a history of another cluster.
  useEffect(
    () => session.onRecords({ reset: close, rewind: () => undefined, records: () => undefined }),
    [session],
  );
  useEffect(() => {
    if (note === null) return undefined;
    const timer = setTimeout(close, SHOWN_MS);
    return () => clearTimeout(timer);
  }, [note]);
  const back = note?.back;
  const goBack = async (number: number) => noteDone('opened', await session.histories.open(number));
  return (
    <div className="history-toast" role="status" data-testid="history-note">
      {note !== null && (
        <div className="toast">
          <span>{note.words}</span>
          {back && (
            <Button look="small" onClick={() => void goBack(back.number)}>
              {back.label}
            </Button>
          )}
          <CloseButton closes="Close" onClose={close} />
        </div>
      )}
    </div>
  );
}
