// The built-in experiments' source data, in course order. Code can list them from here without loading the parser.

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
