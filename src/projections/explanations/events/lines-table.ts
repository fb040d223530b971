// Defines the tables that map each event type to its line in the event list. An event that is in neither a table nor
// silent.ts is a compile error.

import type { TextPart } from '../../../language/translate.ts';
import type { EventOfType, LoomEvent } from '../../../sim/record.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';
import type { Replica } from '../../state/raft.ts';
import type { EventLine } from '../../topics/wording/event-line.ts';
import type { LineFamily, Glyph } from '../../topics/wording/line.ts';
import type { World } from '../../state/world.ts';

type Parts = readonly TextPart[];

/** Where and when an event happened. */
export interface EventContext {
  /** The world as it was before the event. */
  readonly world: World;
  readonly at: Micros;
  /** The node that reported the event. */
  readonly node: NodeId;
  /** The node's display name, such as `S1`. */
  readonly name: string;
  /** The node's replica of the event's Region. */
  readonly replica: Replica | undefined;
}

/** A line as the tables return it. Without `nodes`, it is attributed to the reporting node and to the event's Region. */
export type TableLine = Omit<EventLine, 'nodes'> & Partial<Pick<EventLine, 'nodes'>>;

export type LinesTable<Prefix extends string> = {
  readonly [Type in Extract<LoomEvent['type'], `${Prefix}/${string}`>]?: (
    event: EventOfType<Type>,
    site: EventContext,
  ) => TableLine | null;
};

export const lineOf = (glyph: Glyph, family: LineFamily, parts: Parts): TableLine => ({
  glyph,
  family,
  parts,
});

export const electionLine = (glyph: Glyph, parts: Parts): TableLine =>
  lineOf(glyph, 'elections', parts);

/** Builds a replication line. `index` is the log entry that it refers to. */
export const replicationLine = (glyph: Glyph, parts: Parts, index?: number): TableLine => ({
  ...lineOf(glyph, 'replication', parts),
  ...(index !== undefined && { index }),
});

export const clientLine = (glyph: Glyph, parts: Parts): TableLine =>
  lineOf(glyph, 'clients', parts);

/** Builds a line about one of a client's operations. */
export const operationLine = (op: number, glyph: Glyph, parts: Parts): TableLine => ({
  ...clientLine(glyph, parts),
  op,
});

/** Marks a line whose sentence already names its Region, so that the list does not repeat it. */
export const namingRegion = (line: TableLine): TableLine => ({ ...line, namesRegion: true });
