// The built-in experiments as they are written, in the order of the road. A list can name them without loading their reader.

import { commitPaths } from './commit-paths.ts';
import { distance } from './distance.ts';
import { electionRange } from './election-range.ts';
import { hotKeys } from './hot-keys.ts';
import { replicas } from './replicas.ts';
import { scaleOut } from './scale-out.ts';
import { splitChance } from './split-chance.ts';

export const EXPERIMENT_SOURCES = [
  electionRange,
  splitChance,
  replicas,
  distance,
  hotKeys,
  scaleOut,
  commitPaths,
];
