// Defines a row of the steps table: its text, and the lines that link it to keys.

import type { Bytes } from '../../../base/bytes.ts';
import type { Command } from '../../../sim/command.ts';
import type { StepKind } from '../../../sim/mark.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';
import type { StepPart } from '../../topics/attempts/attempt.ts';

export interface KeyLink {
  readonly key: Bytes;
  /** `read`, `ask` and `met` arrows point at the row. The others point at the key. */
  readonly type: 'read' | 'ask' | 'met' | 'lock' | 'commit' | 'unlock' | 'wait' | 'refused';
  /** The timestamp of the version that a read returned, or 0 if the key had no version yet. */
  readonly commitTs?: number;
  /** The line ends at this transaction's lock. */
  readonly lockTs?: number;
}

export interface StepsRow {
  readonly id: string;
  /** A `gap` row is a spacer for a version that no listed step wrote. An `unsent` row is a step that sent no request. */
  readonly type: StepKind | StepPart['type'] | 'start' | 'planned' | 'unsent' | 'incident' | 'gap';
  /** The row's position in the journal. */
  readonly n: number;
  /** Null if the row applies to the whole cluster. */
  readonly client: NodeId | null;
  readonly txn: string;
  readonly startTs: number | null;
  readonly label: string;
  readonly note?: string | undefined;
  /** The value that a read returned. */
  readonly value?: string;
  readonly why?: string | undefined;
  readonly tone: 'plain' | 'lock' | 'commit' | 'fault' | 'replication' | 'election';
  readonly links: readonly KeyLink[];
  /** The keys that a scan covers. */
  readonly bracket?: readonly Bytes[];
  /** The keys that get a new leader in this row. */
  readonly leads?: readonly Bytes[];
  /** The numbers of the journal records in which the row's keys changed. */
  readonly changes: readonly number[];
  /** The row's step, as `TxnStep.n`. `op` is the operation to explain when the user asks “Why?”. */
  readonly step?: number;
  readonly op?: number;
  /** Whether this is a detail row of an expanded step. */
  readonly isPart?: boolean;
  /** Set on the first row of a step that can be collapsed or expanded. */
  readonly fold?: 'open' | 'closed';
  /** Whether this step is part of an anomaly, which no serial order of the transactions can explain. */
  readonly isMarked?: boolean;
  /** For a deadlock, the waits that form the cycle, including this one. */
  readonly circle?: readonly { readonly startTs: number; readonly key: Bytes }[];
  /** The fault command to offer an Undo for. Set only while it is the latest fault. */
  readonly undo?: { readonly at: Micros; readonly command: Command };
}

export const newRow = (fields: Pick<StepsRow, 'type' | 'n'> & Partial<StepsRow>): StepsRow => ({
  id: `${fields.type}/${fields.n}/${fields.label ?? ''}`,
  client: null,
  txn: '',
  startTs: null,
  label: '',
  tone: 'plain',
  links: [],
  changes: [],
  ...fields,
});
