// Renders the dialog that lists the open cluster's histories (alternative branches of its run).

import { t } from '../../../language/translate.ts';
import { Modal } from '../../components/modal.tsx';
import { useSessionState } from '../../state/cluster/live.ts';
import { HistoryRows } from './history-rows.tsx';

export function HistoriesDialog({ onClose }: { readonly onClose: () => void }) {
  const { cluster, histories } = useSessionState();
  if (cluster === null) return null;
  return (
    <Modal
      title={t('Histories')}
      about={t(
        'Acting in the past starts a new history. Open an earlier one to continue from its end. To compare a run with and without an action, press What if beside that action.',
      )}
      onClose={onClose}
    >
      <HistoryRows cluster={cluster} histories={histories} onOpened={onClose} />
    </Modal>
  );
}
