// Looks up the topic for a lesson's picture. A topic adapts the cluster diagram to the subject of the lesson.

import { resolveView, type DemoView } from '../../views/names.ts';
import { ANSWERS } from './answers.ts';
import { LOCKS } from './locks.ts';
import { SIZES } from './sizes.ts';
import { STORES } from './stores.ts';
import type { PictureTopic } from './topic.ts';
import { ZONES } from './zones.ts';

/** A placeholder for `traffic/traffic-topic.ts`, which the picture loads on demand. */
const LOAD: PictureTopic = { name: 'load', hasNoTiles: true };

export const topicOf = (picture: DemoView | null): PictureTopic | undefined =>
  [ANSWERS, LOCKS, SIZES, ZONES, STORES, LOAD].find(
    ({ name }) => name === resolveView(picture).topic,
  );
