// Renders the dialogs of the cluster menu. The page has one instance of each, regardless of what opened it.

import { t } from '../../../language/translate.ts';
import { chooseRecording } from '../../actions/files/take-file.ts';
import { SettingList } from '../settings/setting-list.tsx';
import { Button } from '../../components/button.tsx';
import { Modal } from '../../components/modal.tsx';
import { closeDialog, openDialog, useDialog } from '../../state/selection/dialogs.ts';
import { exportFormats } from '../../views/messages/export-formats.ts';
import { useLive, useSessionState } from '../../state/cluster/live.ts';
import { HistoryRows } from '../histories/history-rows.tsx';
import { ClusterRows } from './cluster-list.tsx';
import { NewClusterForm } from './new-cluster.tsx';

export function ClusterDialogs() {
  const { open } = useDialog();
  return (
    <>
      <Modal
        className="dialog-narrow"
        title={t('New cluster')}
        about={t('Your other clusters do not change.')}
        open={open === 'new-cluster'}
        onClose={closeDialog}
        onOpenAutoFocus={(event) => {
          event.preventDefault();
          document.querySelector<HTMLInputElement>('.store-choice input:checked')?.focus();
        }}
        closes={null}
      >
        <NewClusterForm onClose={closeDialog} />
      </Modal>
      <Modal
        className="settings"
        title={t('Settings of this cluster')}
        about={t(
          'Loom is slower and smaller than TiKV, so that you can watch. A change applies to every node from now on, and is part of the recording.',
        )}
        closes={t('Close settings')}
        open={open === 'settings'}
        onClose={closeDialog}
      >
        <SettingList />
      </Modal>
      <ClustersDialog open={open === 'clusters'} />
      {open === 'histories' && <HistoriesDialog />}
      <ExportDialog open={open === 'export'} />
    </>
  );
}

function ClustersDialog({ open }: { readonly open: boolean }) {
  const live = useLive();
  return (
    <Modal title={t('Clusters in this browser')} open={open} onClose={closeDialog} closes={null}>
      <ClusterRows onOpened={closeDialog}>
        <div className="dialog-actions">
          <Button
            icon="folder"
            onClick={() => {
              closeDialog();
              void chooseRecording(live);
            }}
          >
            {t('Open a recording')}
          </Button>
          <Button icon="add" onClick={() => openDialog('new-cluster')}>
            {t('New cluster')}
          </Button>
          <Button look="primary" onClick={closeDialog}>
            {t('Done (context: closes a dialog)')}
          </Button>
        </div>
      </ClusterRows>
    </Modal>
  );
}

function ExportDialog({ open }: { readonly open: boolean }) {
  const live = useLive();
  return (
    <Modal
      className="dialog-narrow"
      title={t('Export')}
      about={t('These files are for other programs. Loom cannot open them.')}
      open={open}
      onClose={closeDialog}
    >
      <div className="export-choices">
        {exportFormats(live).map(({ icon, label, save }) => (
          <Button
            key={label}
            icon={icon}
            onClick={() => {
              closeDialog();
              save();
            }}
          >
            {label}
          </Button>
        ))}
      </div>
    </Modal>
  );
}

function HistoriesDialog() {
  const { cluster, histories } = useSessionState();
  if (cluster === null) return null;
  return (
    <Modal
      title={t('Histories')}
      about={t(
        'Acting in the past starts a new history. Open an earlier one to continue from its end. To compare a run with and without an action, press What if beside that action.',
      )}
      onClose={closeDialog}
    >
      <HistoryRows cluster={cluster} histories={histories} onOpened={closeDialog} />
    </Modal>
  );
}
