// What a screen can ask of the picture. Every option has a default, which is the workbench's.

import type { Bytes } from '../../../base/bytes.ts';
import type { Card, Detail } from '../../../projections/pictures/cluster/cards.ts';
import type { Cast } from '../../../projections/pictures/cluster/overview.ts';
import type { ClientCard } from '../../../projections/pictures/cluster/parts.ts';
import type { Topic } from '../../../projections/pictures/cluster/topics/topic.ts';
import type { Flight } from '../../../projections/state/messages.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import type { Placing } from './layout/glide.ts';
import type { Arrow } from './layout/lines.ts';
import type { Tags } from './parts/tags.tsx';

export interface PictureOptions {
  /** It is null for the whole cluster. */
  readonly region: RegionId | null;
  readonly detail?: Detail;
  readonly topic?: Topic | undefined;
  readonly cast?: Cast;
  /** These encoded keys always have tiles, and their rows stay open. */
  readonly keys?: readonly Bytes[];
  /** A card shows this many keys, even if their tiles have to be small. */
  readonly leastTiles?: number;
  /** Only the keys and Regions that are named here get tiles and open rows, even if more would fit. */
  readonly isExcerpt?: boolean;
  /** The rows of these Regions open before all others, as far as they fit. */
  readonly regions?: readonly RegionId[];
  /** These cards take the place of the cluster's clients. */
  readonly clients?: readonly ClientCard[];
  /** The followers' tiles are small and pale, and the leaders' stores are wide, so that those are read first. */
  readonly favorsLeaders?: boolean;
  /** If the screen moves or scales the picture, its things glide from where they were. */
  readonly placing?: Placing;
  /** The clients leave the corner above the rows' names to the picture's title. */
  readonly hasCorner?: boolean;
  /** The picture is about keys, so no load replaces them with rates. */
  readonly keepsTiles?: boolean;
  /** Under traffic, the clients' card has its controls. Without this, it only names the load. */
  readonly canSteer?: boolean;
  readonly hasMessages?: boolean;
  /** While time is stopped, only these messages are drawn. */
  readonly isMeant?: (flight: Flight) => boolean;
  /** If it is false, a value that was just written is not green. */
  readonly marksNews?: boolean;
  /** If it is false, a log without room for its entries' names is left out. */
  readonly hasLogMarks?: boolean;
  /** The reader has not met Regions yet, so the only row goes by its keys. */
  readonly hidesRegion?: boolean;
  readonly hidesDoom?: boolean;
  /** The cards and rows show their state, without the notes that say what follows from it. */
  readonly isBare?: boolean;
  readonly tags?: Tags;
  /** It takes the place of `tags` where they depend on the cards that are drawn. */
  readonly tagsOf?: (cards: readonly Card[]) => Tags;
  readonly arrows?: readonly Arrow[];
  /** It gets a click anywhere on a node first, and returns whether it has used the click. */
  readonly onNode?: (node: NodeId) => boolean;
}
