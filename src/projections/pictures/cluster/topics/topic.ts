// A topic adds to the picture of the cluster what one kind of lesson speaks of.

import type { Bytes } from '../../../../base/bytes.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import type { FigureVerdict } from '../../figures/kit/figure.ts';
import type { World } from '../../../state/world.ts';
import type { TopicName } from '../../views/view-row.ts';
import type { OpenRows } from '../cards.ts';
import type { Overview } from '../overview.ts';

export interface Topic {
  readonly name: TopicName;
  readonly hasNoTiles?: true;
  /** Without a heading, the picture keeps its usual title. */
  heading?(world: World): { readonly title: string; readonly about: string };
  /** It answers a step's handles, whose outcome the lesson's own words cannot know. */
  verdict?(world: World): FigureVerdict;
  /** These encoded keys always have tiles. */
  keys?(world: World): readonly Bytes[];
  overview?(world: World, usual: Overview): Overview;
  rows?(world: World, now: Micros, usual: OpenRows): OpenRows;
}

export const overviewOn = (topic: Topic | undefined, world: World, usual: Overview): Overview =>
  topic === undefined ? usual : { ...(topic.overview?.(world, usual) ?? usual), topic: topic.name };

export const rowsOn = (
  topic: Topic | undefined,
  world: World,
  now: Micros,
  usual: OpenRows,
): OpenRows => topic?.rows?.(world, now, usual) ?? usual;
