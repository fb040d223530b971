// One line of the event list: a picture, a sentence in parts, and what it is about.

import { t, type Part } from '../../../language/translate.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import type { Act } from '../../state/acts.ts';

/** The small mark before a line. */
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

/** What a filter of the list chooses from. */
export type Family = 'faults' | 'elections' | 'replication' | 'clients' | 'pd' | 'messages';

export interface Line {
  /** The line's record, or the first one if the line stands for several. */
  readonly n: number;
  /** The last record that changed the line. */
  readonly lastN: number;
  readonly at: Micros;
  readonly glyph: Glyph;
  readonly family: Family;
  readonly parts: readonly Part[];
  /** The nodes that it is about. The first one acts. */
  readonly nodes: readonly NodeId[];
  readonly region: RegionId | null;
  /** The sentence itself names that Region. */
  readonly namesRegion: boolean;
  /** The log entry that it is about. */
  readonly index: number | null;
  readonly op: number | null;
  /** The Regions that this operation is known to need so far. */
  readonly opRegions?: readonly RegionId[];
  /** What somebody did, so that the page can say the line again in a lesson's voice. */
  readonly act: Act | null;
}

/** The key includes the glyph, because a record can have both its own line and one about an overdue heartbeat. */
export const lineKey = (line: Line): string => `${line.n} ${line.glyph}`;

export const textOfParts = (parts: readonly Part[]): string =>
  parts.map(({ text }) => text).join('');

/** The sentence of a line. */
export const lineText = (line: Line): string => textOfParts(line.parts);

/** A line or a clause as a sentence of its own. */
export const asSentence = (clause: string): string => t('{clause}.', { clause });

/** A line has no final period, even if it ends with a whole sentence. This is typography: nothing is decided by it. */
export const withoutStop = (sentence: string): string => sentence.replace(/[.。]$/u, '');
