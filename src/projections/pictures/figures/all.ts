// The registry of all figures (the diagrams that lessons show), by name.

import type { FigureName } from '../views/names.ts';
import { ELECTION } from './election/election-figure.ts';
import type { FigureDef } from './kit/figure.ts';
import { LOGS } from './logs/logs-figure.ts';
import { MAJORITY } from './majority/majority-figure.ts';
import { MERGE } from './merge/merge-figure.ts';
import { RACE } from './race/race-figure.ts';
import { FRESHNESS } from './freshness/freshness-figure.ts';
import { TIMESTAMPS } from './timestamps/timestamps-figure.ts';

export const FIGURES: Readonly<Record<FigureName, FigureDef>> = {
  logs: LOGS,
  election: ELECTION,
  majority: MAJORITY,
  timestamps: TIMESTAMPS,
  race: RACE,
  merge: MERGE,
  freshness: FRESHNESS,
};
