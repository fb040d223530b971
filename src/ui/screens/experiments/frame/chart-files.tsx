// The buttons that download a chart as CSV or SVG.

import type { ReactNode } from 'react';
import { t } from '../../../../language/translate.ts';
import { download } from '../../../actions/report-and-save.ts';
import { Button } from '../../../components/button.tsx';

interface Props {
  /** The file name, without its extension. */
  readonly name: string;
  readonly disabled: boolean;
  readonly csv: () => string;
  readonly svg: () => string;
}

export function ChartFiles({ name, disabled, csv, svg }: Props): ReactNode {
  const saveCsv = (): void => download(csv(), `${name}.csv`, 'text/csv');
  const saveSvg = (): void => download(svg(), `${name}.svg`, 'image/svg+xml');
  return (
    <>
      <Button icon="download" disabled={disabled} onClick={saveCsv}>
        {t('CSV')}
      </Button>
      <Button icon="download" disabled={disabled} onClick={saveSvg}>
        {t('SVG')}
      </Button>
    </>
  );
}
