// Lists the formats for exporting the view or the journal to other programs. The export code is loaded on demand.

import { t } from '../../../language/translate.ts';
import type { IconName } from '../../components/icon.tsx';
import { showStatus } from '../../state/selection/viewer-store.ts';
import type { Live } from '../../state/cluster/live.ts';

interface ExportFormat {
  readonly icon: IconName;
  readonly label: string;
  readonly save: () => void;
}

export function exportFormats(live: Live): ExportFormat[] {
  const saveAs = (format: 'svg' | 'mermaid' | 'perfetto') => () =>
    void import('./export-view.ts')
      .then(({ SAVE }) => SAVE[format](live))
      .catch((error: unknown) =>
        showStatus('export', t('The export failed: {reason}', { reason: String(error) }), true),
      );
  return [
    { icon: 'stage', label: t('This view as SVG'), save: saveAs('svg') },
    { icon: 'zigzag', label: t('Messages as a Mermaid diagram'), save: saveAs('mermaid') },
    { icon: 'list', label: t('Journal as a Perfetto trace'), save: saveAs('perfetto') },
  ];
}
