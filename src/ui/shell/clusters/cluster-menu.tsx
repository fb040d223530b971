// The menu of clusters: a new one, this one again from its beginning, all of them with their sizes.

import { useState } from 'react';
import { plural } from '../../../projections/state/format.ts';
import { Button } from '../../kit/button.tsx';
import { Icon } from '../../kit/icon.tsx';
import { Menu, MenuItem, MenuLine, SubMenu } from '../../kit/menu.tsx';
import { useModel, useSession, useSessionState } from '../../session/live.ts';
import { storeCount } from '../../session/readings.ts';
import { ExportItems } from '../../views/spacetime/export-menu.tsx';
import { share } from '../../controls/share.tsx';
import { ClusterList } from './cluster-list.tsx';
import { SettingsDialog } from '../../controls/raft/settings-dialog.tsx';
import { NewCluster } from './new-cluster.tsx';
import type { Session } from '../../../browser/protocol/session-types.ts';
import { offerUndo } from '../../controls/undo-toast.tsx';
import {
  askForFile,
  offerFile,
  say,
  sayOpened,
  undoStartOver,
  type ChosenFile,
} from '../../session/say-done.ts';
import { showNote } from '../../session/page-notes.ts';
import { showStatus } from '../../session/viewer-store.ts';

export function ClusterMenu() {
  const session = useSession();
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
        <MenuItem icon="upload" onSelect={() => void openRecording(session)}>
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

/** A script is run to its end in a thread of its own, and its recording is opened. */
async function played({ name, text }: ChosenFile) {
  showStatus(`open ${name}`, 'Running the script.');
  const { startReplays } = await import('../../../browser/page/replays.ts');
  const { call, end } = await startReplays([]);
  try {
    const read = await call.recordingOfScript(text);
    const [note] = read.ok ? read.notes : [];
    if (note !== undefined) showNote({ topic: 'quotes', text: `${name}: ${note}` });
    return read;
  } finally {
    end();
  }
}

/** A file becomes a cluster of its own; a damaged one changes nothing and says where it is wrong. */
async function openRecording(session: Session): Promise<void> {
  const file = await askForFile('.json,.txt,.loom,application/json');
  if (file === null) return;
  const read = /^\s*\{/.test(file.text)
    ? ({ ok: true, recording: file.text } as const)
    : await played(file);
  const done = read.ok ? await session.importRecording(read.recording) : read;
  sayOpened(file, done, 'It runs in its own cluster.');
}
