// The data and layout shared by all parts of the Logs figure.

import type { LogsColumn } from '../../../../projections/pictures/figures/logs/logs-columns.ts';
import type { LogsFacts } from '../../../../projections/pictures/figures/logs/logs-facts.ts';
import type { DrawingProps } from '../kit/drawing.ts';
import type { LogsLayout } from './logs-layout.ts';

export interface LogsContext extends Pick<
  DrawingProps<LogsFacts>,
  'facts' | 'isMarked' | 'isSecret'
> {
  /** The columns that fit. */
  readonly columns: readonly LogsColumn[];
  /** For each column, whether the step highlights its entry, in one log or in all. */
  readonly marked: readonly boolean[];
  readonly layout: LogsLayout;
}
