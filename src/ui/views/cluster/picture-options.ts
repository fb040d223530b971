// What a screen can ask of the picture. Every option has a default, which is the workbench's.

import type { Bytes } from '../../../base/bytes.ts';
import type { Card, Detail } from '../../../projections/picture/cards.ts';
import type { Cast } from '../../../projections/picture/overview.ts';
import type { ClientCard } from '../../../projections/picture/parts.ts';
import type { Topic } from '../../../projections/picture/topics/topic.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import type { Placing } from './layout/glide.ts';
import type { Arrow } from './layout/lines.ts';
import type { Tags } from './parts/tags.tsx';

export interface PictureOptions {
  /** It is null for the whole cluster. */
  readonly region: RegionId | null;
  readonly detail?: Detail;
  readonly topic?: Topic;
  readonly cast?: Cast;
  /** These encoded keys always have tiles, and their rows stay open. */
  readonly keys?: readonly Bytes[];
  /** A card has no more tiles than this, even if more would fit. */
  readonly mostTiles?: number;
  /** The rows of these Regions open as far as they fit, and the others close. */
  readonly regions?: readonly RegionId[];
  /** These cards take the place of the cluster's clients. */
  readonly clients?: readonly ClientCard[];
  /** The followers' tiles are small and pale, and the leaders' stores are wide, so that those are read first. */
  readonly favorsLeaders?: boolean;
  /** If the screen moves or scales the picture, its things glide from where they were. */
  readonly placing?: Placing;
  readonly hasMessages?: boolean;
  readonly tags?: Tags;
  /** It takes the place of `tags` where they depend on the cards that are drawn. */
  readonly tagsOf?: (cards: readonly Card[]) => Tags;
  readonly arrows?: readonly Arrow[];
  /** A Region's picture has a sentence, unless the screen says one of its own. */
  readonly hasSentence?: boolean;
  /** It gets a click anywhere on a node first, and returns whether it has used the click. */
  readonly onNode?: (node: NodeId) => boolean;
}
