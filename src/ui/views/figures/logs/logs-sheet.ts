// What every piece of the figure Logs is drawn from.

import type { Column } from '../../../../projections/pictures/figures/logs/logs-columns.ts';
import type { LogsFacts } from '../../../../projections/pictures/figures/logs/logs-facts.ts';
import type { DrawingProps } from '../kit/drawing.ts';
import type { LogsLayout } from './logs-layout.ts';

export interface LogsSheet extends Pick<
  DrawingProps<LogsFacts>,
  'facts' | 'isMarked' | 'isSecret'
> {
  /** These are the columns that the room has space for. */
  readonly columns: readonly Column[];
  /** There is one for each column: the step highlights its entry, in one log or in all. */
  readonly marked: readonly boolean[];
  readonly layout: LogsLayout;
}
