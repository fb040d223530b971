// The name of a key, with its menu: also what a click on its bars does, for those who have no mouse.

import { useState } from 'react';
import { textOf, type Bytes } from '../../../base/bytes.ts';
import { shown } from '../../../projections/state/format.ts';
import { txnName } from '../../../projections/transactions/txn-words.ts';
import { withPins } from '../../world/pins.ts';
import { Menu, MenuItem } from '../../kit/menu.tsx';
import { useModel } from '../../world/live.ts';
import { select, setViewer } from '../../viewer/viewer-store.ts';
import { foundIn } from './chronicle-model.ts';
import { setChronicle } from '../../viewer/chronicle-store.ts';

export function KeyMenu({ name, read }: { name: Bytes; read: number }) {
  const { says, by, writer } = useModel(
    (world) => {
      const found = foundIn(world, name, read);
      return { ...found, writer: found.by === null ? null : txnName(world, found.by) };
    },
    [name, read],
  );
  const [open, setOpen] = useState(false);
  return (
    <Menu
      opener={
        <button
          type="button"
          className="chronicle-key-name ellipsis"
          title={textOf(name)}
          aria-label={`${shown(name)}: ${says}`}
          onContextMenu={(event) => {
            event.preventDefault();
            setOpen(true);
          }}
        >
          {shown(name)}
        </button>
      }
      root={{ modal: false, open, onOpenChange: setOpen }}
    >
      <MenuItem icon="versions" onSelect={() => select({ type: 'key', key: name })}>
        Show its versions
      </MenuItem>
      {by !== null && (
        <MenuItem icon="check" onSelect={() => select({ type: 'transaction', startTs: by })}>
          Show who wrote {says}: {writer}
        </MenuItem>
      )}
      <MenuItem icon="target" onSelect={() => setViewer(withPins(name))}>
        Pin to the stage
      </MenuItem>
      <MenuItem
        icon="close"
        onSelect={() => setChronicle(({ hidden }) => ({ hidden: [...hidden, name] }))}
      >
        Hide this row
      </MenuItem>
    </Menu>
  );
}
