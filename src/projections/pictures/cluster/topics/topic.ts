// Defines a topic: a set of overrides that adapts the cluster diagram to the subject of a lesson, such as locks or zones.

import type { Bytes } from '../../../../base/bytes.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import type { FigureVerdict } from '../../figures/kit/figure.ts';
import type { World } from '../../../state/world.ts';
import type { TopicName } from '../../views/view-row.ts';
import type { RangeCards } from '../cards.ts';
import type { Overview } from '../overview.ts';

export interface PictureTopic {
  readonly name: TopicName;
  readonly hasNoTiles?: true;
  /** Returns a title and a short description for the picture. If this is omitted, the picture keeps its usual title. */
  heading?(world: World): { readonly title: string; readonly about: string };
  /** Sums up the current outcome. The lesson's fixed text cannot do that, because the step's controls change it. */
  verdict?(world: World): FigureVerdict;
  /** Returns the encoded keys that the picture must always draw as tiles. */
  keys?(world: World): readonly Bytes[];
  /** `overview` and `cards` receive the picture's default model as `usual`, and return an adjusted copy. */
  overview?(world: World, usual: Overview): Overview;
  cards?(world: World, now: Micros, usual: RangeCards): RangeCards;
}

export const overviewOn = (
  topic: PictureTopic | undefined,
  world: World,
  usual: Overview,
): Overview =>
  topic === undefined ? usual : { ...(topic.overview?.(world, usual) ?? usual), topic: topic.name };

export const cardsOn = (
  topic: PictureTopic | undefined,
  world: World,
  now: Micros,
  usual: RangeCards,
): RangeCards => topic?.cards?.(world, now, usual) ?? usual;
