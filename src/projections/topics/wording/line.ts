// Defines a line of the event list: an icon, a sentence in parts, and the nodes, Region and entry that it refers to.

import { t, type TextPart } from '../../../language/translate.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import type { RecordedAct } from '../../state/acts.ts';

/** The icon before a line. */
export type Glyph =
  | 'fault'
  | 'heal'
  | 'start'
  | 'bug'
  | 'timer'
  | 'pre-vote'
  | 'candidate'
  | 'vote-asked'
  | 'vote-yes'
  | 'vote-no'
  | 'leader'
  | 'follower'
  | 'append'
  | 'append-answer'
  | 'conflict'
  | 'commit'
  | 'client'
  | 'answer'
  | 'refused'
  | 'undetermined'
  | 'read'
  | 'lost'
  | 'overdue'
  | 'heartbeats'
  | 'pd';

/** The categories by which the list can be filtered. */
export type LineFamily = 'faults' | 'elections' | 'replication' | 'clients' | 'pd' | 'messages';

export interface ListLine {
  /** The number of the journal record behind this line, or of the first record if it summarizes several. */
  readonly n: number;
  /** The number of the last journal record that updated this line. */
  readonly lastN: number;
  readonly at: Micros;
  readonly glyph: Glyph;
  readonly family: LineFamily;
  /** The whole sentence, without a final period. */
  readonly parts: readonly TextPart[];
  /** The nodes involved, starting with the one that acts. */
  readonly nodes: readonly NodeId[];
  readonly region: RegionId | null;
  /** True if the line's text already mentions `region`. */
  readonly namesRegion: boolean;
  /** The index of the log entry involved. */
  readonly index: number | null;
  readonly op: number | null;
  /** The Regions that this operation is known to need so far. */
  readonly opRegions?: readonly RegionId[];
  /** The command or operator behind the line, so that the page can reword it from a lesson's perspective. */
  readonly act: RecordedAct | null;
}

/** Returns a unique key. It includes the icon, since a record can produce a second line about an overdue heartbeat. */
export const lineKey = (line: ListLine): string => `${line.n} ${line.glyph}`;

export const textOfParts = (parts: readonly TextPart[]): string =>
  parts.map(({ text }) => text).join('');

export const lineText = (line: ListLine): string => textOfParts(line.parts);

/** Turns a line or a clause into a sentence by adding a period. */
export const asSentence = (clause: string): string => t('{clause}.', { clause });

/** Removes a sentence's final period, because lines in the event list have none. */
export const withoutPeriod = (sentence: string): string => sentence.replace(/[.。]$/u, '');
