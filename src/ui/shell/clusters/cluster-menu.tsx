// The menu of clusters: a new one, this one again from its beginning, all of them with their sizes.

import { useState } from 'react';
import { plural } from '../../../projections/state/format.ts';
import { Button } from '../../kit/button.tsx';
import { Icon } from '../../kit/icon.tsx';
import { Menu, MenuItem, MenuLine, SubMenu } from '../../kit/menu.tsx';
import { useLive, useModel, useSessionState } from '../../world/live.ts';
import { storeCount } from '../../world/readings.ts';
import { ExportItems } from '../../views/spacetime/export-menu.tsx';
import { share } from '../../controls/share.tsx';
import { ClusterList } from './cluster-list.tsx';
import { SettingsDialog } from '../../controls/raft/settings-dialog.tsx';
import { NewCluster } from './new-cluster.tsx';
import type { Session } from '../../../browser/protocol/session-types.ts';
import { offerUndo } from '../../controls/undo-toast.tsx';
import { offerFile, say, undoStartOver } from '../../actions/say-done.ts';
import { chooseRecording } from '../../controls/open-file.tsx';

export function ClusterMenu() {
  const live = useLive();
  const { session } = live;
  const { cluster } = useSessionState();
  const [dialog, setDialog] = useState<'new' | 'list' | 'settings' | null>(null);
  const stores = useModel(storeCount);
  const close = () => setDialog(null);
  return (
    <>
      <Menu
        opener={
          <Button look="plain" className="cluster-trigger">
            <span className="cluster-name">{cluster?.name ?? 'Clusters'}</span>
            <Icon name="down" />
          </Button>
        }
      >
        {cluster !== null && (
          <p className="menu-label">
            {plural(stores || cluster.stores, 'store')}, seed {cluster.seed}
          </p>
        )}
        <MenuItem icon="add" onSelect={() => setDialog('new')}>
          New cluster
        </MenuItem>
        <MenuItem icon="restart" onSelect={() => void startOver(session)}>
          Start over
        </MenuItem>
        <MenuItem
          icon="undo"
          disabled={cluster?.canUndo !== true}
          onSelect={() => void undoStartOver(session)}
        >
          Undo start over
        </MenuItem>
        <MenuLine />
        <MenuItem icon="filter" onSelect={() => setDialog('settings')}>
          Settings
        </MenuItem>
        <MenuItem icon="disk" onSelect={() => setDialog('list')}>
          All clusters
        </MenuItem>
        <MenuItem icon="send" onSelect={() => void share(session)}>
          Copy a link to this moment
        </MenuItem>
        <MenuItem icon="download" onSelect={() => void saveRecording(session)}>
          Save the recording
        </MenuItem>
        <SubMenu icon="download" word="Export">
          <ExportItems />
        </SubMenu>
        <MenuItem icon="folder" onSelect={() => void chooseRecording(live)}>
          Open a recording
        </MenuItem>
      </Menu>
      <NewCluster open={dialog === 'new'} onClose={close} />
      <SettingsDialog open={dialog === 'settings'} onClose={close} />
      <ClusterList open={dialog === 'list'} onClose={close} onNew={() => setDialog('new')} />
    </>
  );
}

async function startOver(session: Session): Promise<void> {
  const done = await session.clusters.startOver();
  say('start over', done, 'The cluster starts again with the same seed.');
  if (!done.ok || session.state().cluster?.canUndo !== true) return;
  offerUndo({ words: 'The cluster started over.', undo: () => undoStartOver(session) });
}

async function saveRecording(session: Session): Promise<void> {
  const name = session.state().cluster?.name ?? 'loom';
  const text = await session.exportRecording();
  offerFile(text, `${name.replace(/[^\p{L}\p{N}]+/gu, '-').toLowerCase()}.loom.json`);
}
