// The options that a screen can pass to the cluster picture. The defaults suit the workbench.

import type { Bytes } from '../../../../base/bytes.ts';
import type { CardModel } from '../../../../projections/pictures/cluster/cards.ts';
import type { VisibleNodes } from '../../../../projections/pictures/cluster/overview.ts';
import type { CardDetail, ClientCard } from '../../../../projections/pictures/cluster/parts.ts';
import type { PictureTopic } from '../../../../projections/pictures/cluster/topics/topic.ts';
import type { Flight } from '../../../../projections/state/messages.ts';
import type { NodeId, RegionId } from '../../../../tikv/ids.ts';
import type { Box } from '../../../drawing/geometry.ts';
import type { Arrow } from '../layout/lines.ts';
import type { Tags } from './tags.tsx';

export interface PictureOptions {
  /** The Region whose column is open. */
  readonly region?: RegionId | null;
  /** Whether to draw the ring of large cards, for as long as there is one Region and the ring fits. */
  readonly prefersRing?: boolean;
  readonly detail?: CardDetail;
  readonly topic?: PictureTopic | undefined;
  /** Which nodes to show besides the stores. */
  readonly cast?: VisibleNodes;
  /** These encoded keys always have tiles, and their columns open if they are too narrow for tiles. */
  readonly keys?: readonly Bytes[];
  /** The minimum number of keys that a card in the ring shows, even if the tiles must be small. */
  readonly leastTiles?: number;
  /** If set, only the listed keys get tiles, even if more would fit. */
  readonly isExcerpt?: boolean;
  /** Whether unused sample keys are only counted in a range that has other keys. */
  readonly foldsSamples?: boolean;
  /** The Regions whose columns open if they are narrow. */
  readonly regions?: readonly RegionId[];
  /** Cards that replace the cluster's clients. */
  readonly clients?: readonly ClientCard[];
  /** Emphasizes the leaders by making the followers' tiles pale, and gives keys more room than logs. */
  readonly favorsLeaders?: boolean;
  /** Whether the corner above the stores' names is reserved for the picture's title. */
  readonly hasCorner?: boolean;
  /** A box at the picture's left edge in which the screen draws text. Message labels move out of it. */
  readonly textBox?: Box | undefined;
  /** Whether to keep showing key tiles under load, instead of replacing them with rates. */
  readonly keepsTiles?: boolean;
  /** Whether the picture has the Requests control once Requests or traffic have run. */
  readonly canSteer?: boolean;
  /** Whether a picture that can steer has that control from the start. */
  readonly offersRequests?: boolean;
  readonly hasMessages?: boolean;
  /** While time is stopped, only the messages that pass this filter are drawn. */
  readonly isMeant?: (flight: Flight) => boolean;
  /** If false, a newly written value is not highlighted in green. */
  readonly marksNews?: boolean;
  /** Labels the only column by its keys alone, for lessons that have not introduced Regions yet. */
  readonly hidesRegion?: boolean;
  /** Hides which writes will be overwritten, because that could give away a lesson's answer. */
  readonly hidesDoom?: boolean;
  /** Shows the state of the cards and columns without the notes that explain its consequences. */
  readonly isBare?: boolean;
  readonly tags?: Tags;
  /** Replaces `tags` when they depend on the cards that are drawn. */
  readonly tagsOf?: (cards: readonly CardModel[]) => Tags;
  readonly arrows?: readonly Arrow[];
  /** Called first for a click anywhere on a node. Returns whether it handled the click. */
  readonly onNode?: (node: NodeId) => boolean;
}
