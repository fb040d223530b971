// Lists the safety checks that apply to the open cluster, so that a check with nothing to test is not shown as passing.

import type { World } from '../../../projections/state/world.ts';
import { isCheckedIn } from '../../../sim/judges/bank.ts';
import { allJudges } from '../../../sim/judges/invariant-monitor.ts';
import type { Judge } from '../../../sim/judges/judge.ts';
import { useModel } from '../../state/cluster/live.ts';

type Check = Pick<Judge, 'id' | 'name'>;

const ALL: readonly Check[] = allJudges().map(({ id, name }) => ({ id, name }));

const clusterOf = ({ cluster }: World): World['cluster'] => cluster;

export function useChecks(): readonly Check[] {
  const cluster = useModel(clusterOf);
  return ALL.filter((check) => isCheckedIn(cluster, check));
}
