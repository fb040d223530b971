// Names the squares of “Every crash” for a link. These names are in people's links, so none may change.

import { hexOf } from '../../../base/bytes.ts';
import type { ScheduleCrash } from '../../../schedules/runs/crashes.ts';
import type { CrashSquares } from './use-squares.ts';

export function nameOfCrash({ victim, point }: ScheduleCrash): string {
  const who = victim.type === 'leader' ? `leader-${hexOf(victim.key)}` : victim.type;
  return `${who}-${point.type === 'commit' ? point.step : `step-${point.index + 1}`}`;
}

export const crashNamed = ({ grid }: CrashSquares, name?: string): ScheduleCrash | undefined =>
  grid?.victims
    .flatMap((victim) => grid.points.map((point) => ({ txn: grid.txn, point, victim })))
    .find((crash) => nameOfCrash(crash) === name);
