// Lists the safety checks that apply to the open cluster, so that a check with nothing to test is not shown as passing.

import type { World } from '../../../projections/state/world.ts';
import { allJudges } from '../../../sim/judges/invariant-monitor.ts';
import type { Judge } from '../../../sim/judges/judge.ts';
import { useModel } from '../../state/cluster/live.ts';

type Check = Pick<Judge, 'id' | 'name'>;

/** The name of the check that needs accounts in the cluster's configuration. */
export const SAME_TOTAL = 'same-total';

const ALL: readonly Check[] = allJudges().map(({ id, name }) => ({ id, name }));
const WITHOUT_TOTAL = ALL.filter(({ name }) => name !== SAME_TOTAL);

const hasAccounts = ({ cluster }: World): boolean => (cluster.accounts ?? []).length > 0;

export const useChecks = (): readonly Check[] => (useModel(hasAccounts) ? ALL : WITHOUT_TOTAL);
