// Renders the dialogs of the cluster menu. The page has one instance of each, regardless of what opened it.

import { t } from '../../../language/translate.ts';
import { HistoriesDialog } from '../histories/histories-dialog.tsx';
import { SettingsDialog } from '../settings/settings-dialog.tsx';
import { Button } from '../../components/button.tsx';
import { Modal } from '../../components/modal.tsx';
import { closeDialog, openDialog, useDialog } from '../../state/selection/dialogs.ts';
import { exportFormats } from '../../views/messages/export-formats.ts';
import { useLive } from '../../state/cluster/live.ts';
import { ClusterList } from './cluster-list.tsx';
import { NewCluster } from './new-cluster.tsx';

export function ClusterDialogs() {
  const { open } = useDialog();
  return (
    <>
      <NewCluster open={open === 'new-cluster'} onClose={closeDialog} />
      <SettingsDialog open={open === 'settings'} onClose={closeDialog} />
      <ClusterList
        open={open === 'clusters'}
        onClose={closeDialog}
        onNew={() => openDialog('new-cluster')}
      />
      {open === 'histories' && <HistoriesDialog onClose={closeDialog} />}
      <ExportDialog open={open === 'export'} />
    </>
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
