// What people read of each event, a table per family. An event needs an entry, or a place in silent.ts, to compile.

import type { JournalRecord } from '../../sim/record.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';
import type { Replica } from '../state/raft.ts';
import type { EventLine } from '../words/event-line.ts';
import { nodeName } from '../state/format.ts';
import type { Family, Glyph, Part } from '../words/line.ts';
import type { World } from '../state/world.ts';

/** Where and when an event happened. */
export interface Scene {
  /** As it was before the event. */
  readonly world: World;
  readonly at: Micros;
  /** The node that tells it. */
  readonly node: NodeId;
  /** The node's replica of the event's Region. */
  readonly replica: Replica | undefined;
}

type LoomEvent = JournalRecord['event'];
type Of<Type extends LoomEvent['type']> = Extract<LoomEvent, { readonly type: Type }>;

export type LinesTable<Prefix extends string> = {
  readonly [Type in Extract<LoomEvent['type'], `${Prefix}/${string}`>]?: (
    event: Of<Type>,
    scene: Scene,
  ) => EventLine | null;
};

/** A line of the node that tells it, whose name comes first, and of the Region that it is about. */
export function lineOf(
  { node, replica }: Scene,
  glyph: Glyph,
  family: Family,
  ...[does = '', ...more]: readonly (string | Part)[]
): EventLine {
  const me = nodeName(node);
  const first =
    typeof does === 'string' ? `${me} ${does}` : { ...does, text: `${me} ${does.text}` };
  const region = replica === undefined ? {} : { region: replica.region };
  return { glyph, family, nodes: [node], pieces: [first, ...more], ...region };
}

type Does = readonly (string | Part)[];

export const elects = (scene: Scene, glyph: Glyph, ...does: Does): EventLine =>
  lineOf(scene, glyph, 'elections', ...does);

/** `index`: the entry that it is about. */
export const replicates = (
  scene: Scene,
  glyph: Glyph,
  does: string,
  index?: number,
): EventLine => ({
  ...lineOf(scene, glyph, 'replication', does),
  ...(index !== undefined && { index }),
});

export const serves = (scene: Scene, glyph: Glyph, ...does: Does): EventLine =>
  lineOf(scene, glyph, 'clients', ...does);
