// The props for both layouts of the table of steps. The layouts only position these parts, so a live cluster and a
// schedule can each supply their own.

import type { CSSProperties, ReactNode } from 'react';
import type { Bytes } from '../../../base/bytes.ts';
import type { KeyStack } from '../../../projections/pictures/steps/key-stacks.ts';
import type { StepsRow } from '../../../projections/pictures/steps/row.ts';
import type { StepsTable } from '../../../projections/pictures/steps/steps-table.ts';
import type { NodeId } from '../../../tikv/ids.ts';

export interface StepRowProps {
  readonly row: StepsRow;
  readonly style?: CSSProperties;
  /** Whether the row names its transaction, as it must in the list layout. */
  readonly isNamed?: boolean;
}

/** The row and header functions must return elements with React keys. */
export interface TableParts {
  readonly table: StepsTable;
  readonly row: (props: StepRowProps, index: number) => ReactNode;
  readonly clientHead: (client: NodeId, style: CSSProperties) => ReactNode;
  readonly keyHead: (stack: KeyStack, style?: CSSProperties) => ReactNode;
  /** Says who is who in the list layout, which has no column headers. */
  readonly legend?: ReactNode;
  /** The note about omitted transactions and keys. */
  readonly older?: ReactNode;
  /** Shown after the newest row in the list layout. */
  readonly after?: ReactNode;
  /** Set while a step prompts for a key, which the user can pick by clicking its versions. `key` is the current choice. */
  readonly keyPrompt?: {
    readonly key: Bytes | undefined;
    readonly choose: (key: Bytes) => void;
  } | null;
  /** Null if the user cannot act. */
  readonly footer: {
    /** The buttons under a client's column. */
    readonly column: (client: NodeId, style: CSSProperties) => ReactNode;
    /** The buttons that add a key or a column. */
    readonly adders: ReactNode;
    /** Replaces the columns' buttons in the list layout. */
    readonly list: ReactNode;
  } | null;
}

/** Two clients and two keys need this much room side by side. */
export const MIN_COLUMNS_WIDTH = 740;
/** Outside a presentation, the table shrinks no further than this. It scrolls down or becomes a list instead. */
export const SCALE_MIN = 0.8;
export const SCROLLBAR = 10;
