// Defines the tables that map each event type to its line in the event list. To compile, every event needs a table entry
// or a place in silent.ts.

import type { Part } from '../../../language/translate.ts';
import type { EventOfType, LoomEvent } from '../../../sim/record.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';
import type { Replica } from '../../state/raft.ts';
import type { EventLine } from '../../topics/wording/event-line.ts';
import type { Family, Glyph } from '../../topics/wording/line.ts';
import type { World } from '../../state/world.ts';

/** Where and when an event happened. */
export interface Site {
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

export type LinesTable<Prefix extends string> = {
  readonly [Type in Extract<LoomEvent['type'], `${Prefix}/${string}`>]?: (
    event: EventOfType<Type>,
    site: Site,
  ) => EventLine | null;
};

/** A line that belongs to the node that reported the event, and to the event's Region. */
export function lineOf(
  { node, replica }: Site,
  glyph: Glyph,
  family: Family,
  parts: readonly Part[],
): EventLine {
  const region = replica === undefined ? {} : { region: replica.region };
  return { glyph, family, nodes: [node], parts, ...region };
}

export const elects = (site: Site, glyph: Glyph, parts: readonly Part[]): EventLine =>
  lineOf(site, glyph, 'elections', parts);

/** `index` is the log entry that the line is about. */
export const replicates = (
  site: Site,
  glyph: Glyph,
  parts: readonly Part[],
  index?: number,
): EventLine => ({
  ...lineOf(site, glyph, 'replication', parts),
  ...(index !== undefined && { index }),
});

export const serves = (site: Site, glyph: Glyph, parts: readonly Part[]): EventLine =>
  lineOf(site, glyph, 'clients', parts);

/** A client's line about one of its operations. */
export const ofOperation = (
  { node }: Site,
  op: number,
  glyph: Glyph,
  parts: readonly Part[],
): EventLine => ({ glyph, family: 'clients', nodes: [node], op, parts });

/** Marks a line whose sentence names its Region, so that a list does not name the Region again. */
export const namingRegion = (line: EventLine): EventLine => ({ ...line, namesRegion: true });
