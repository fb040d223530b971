// Defines the content of a line in the event list, before its position and time are assigned.

import type { NodeId } from '../../../tikv/ids.ts';
import type { RecordedAct } from '../../state/acts.ts';
import type { ListLine } from './line.ts';

export interface EventLine extends Pick<ListLine, 'glyph' | 'family' | 'parts' | 'nodes'> {
  /** Set if the line describes messages being sent. Those sent to several stores in one step share a line. */
  readonly sending?: Sending;
  /** The command or operator behind the line. */
  readonly act?: RecordedAct;
  readonly region?: number;
  readonly namesRegion?: boolean;
  readonly index?: number;
  readonly op?: number;
}

export interface Sending {
  readonly from: NodeId;
  /** The first and last entry indexes of an append. Null for a vote request. */
  readonly entries: readonly [first: number, last: number] | null;
}
