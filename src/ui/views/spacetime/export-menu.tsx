// The ways to save the view or the journal for other programs. The code that does it is fetched on demand.

import { t } from '../../../language/translate.ts';
import { Button } from '../../kit/button.tsx';
import type { IconName } from '../../kit/icon.tsx';
import { Menu, MenuItem } from '../../kit/menu.tsx';
import { showStatus } from '../../viewer/viewer-store.ts';
import { useLive, type Live } from '../../world/live.ts';

interface ExportFormat {
  readonly icon: IconName;
  readonly label: string;
  readonly save: () => void;
}

export function exportFormats(live: Live): ExportFormat[] {
  const as = (format: 'svg' | 'mermaid' | 'perfetto') => () =>
    void import('./export-view.ts')
      .then(({ SAVE }) => SAVE[format](live))
      .catch((error: unknown) =>
        showStatus('export', t('The export failed: {reason}', { reason: String(error) }), true),
      );
  return [
    { icon: 'stage', label: t('This view as SVG'), save: as('svg') },
    { icon: 'zigzag', label: t('Messages as a Mermaid diagram'), save: as('mermaid') },
    { icon: 'list', label: t('Journal as a Perfetto trace'), save: as('perfetto') },
  ];
}

export function ExportMenu() {
  const live = useLive();
  return (
    <Menu
      align="end"
      opener={
        <Button look="small" icon="download">
          {t('Export')}
        </Button>
      }
    >
      {exportFormats(live).map(({ icon, label, save }) => (
        <MenuItem key={label} icon={icon} onSelect={save}>
          {label}
        </MenuItem>
      ))}
    </Menu>
  );
}
