// The menu entries that save the view or the journal for other programs. The code that does it is fetched on demand.

import { Button } from '../../kit/button.tsx';
import { Menu, MenuItem } from '../../kit/menu.tsx';
import { useLive } from '../../world/live.ts';
import { showStatus } from '../../viewer/viewer-store.ts';

const FORMATS = [
  ['svg', 'stage', 'This view as SVG'],
  ['mermaid', 'zigzag', 'Messages as a Mermaid diagram'],
  ['perfetto', 'list', 'Journal as a Perfetto trace'],
] as const;

export function ExportItems() {
  const live = useLive();
  return FORMATS.map(([format, icon, words]) => (
    <MenuItem
      key={format}
      icon={icon}
      onSelect={() =>
        void import('./export-view.ts')
          .then(({ SAVE }) => SAVE[format](live))
          .catch((error: unknown) =>
            showStatus('export', `The export failed: ${String(error)}`, true),
          )
      }
    >
      {words}
    </MenuItem>
  ));
}

/** Beside Share it is only an arrow. */
export const ExportMenu = ({ brief = false }: { brief?: boolean }) => (
  <Menu
    align="end"
    opener={
      brief ? (
        <Button
          look="bare small"
          className="share-more"
          icon="down"
          aria-label="More ways to share"
        />
      ) : (
        <Button look="small" icon="download">
          Export
        </Button>
      )
    }
  >
    <ExportItems />
  </Menu>
);
