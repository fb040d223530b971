// Decides what the lines and conditions of a scene mean.

import { MEANINGS } from '../lab/dialects.ts';
import type { Dialect } from '../projections/state/dialect.ts';
import type { Scene } from './scene-format.ts';

export const dialectOfScene = (_scene: Scene): Dialect => MEANINGS.early.dialect;
