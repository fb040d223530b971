// Adds a former leader's step-down to the explanation of its present role, which would otherwise not mention it.

import {
  during,
  having,
  isOf,
  last,
  type Query,
  type ReplicaRef,
} from '../../../topics/journal/search.ts';
import { lastStart } from '../../../topics/raft/past-state.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import { ofKind, type Cause } from '../answer/cause.ts';
import type { Explanation } from '../blame/explanation.ts';
import { chosenSteps, stepOf } from '../blame/summary-steps.ts';
import { leaderLost } from '../causes/elections.ts';

/** Returns the step-down that ended the replica's last leadership before `at`, if that is how it ended. */
export function lastStepDown(query: Query, member: ReplicaRef, at: Micros): Cause | null {
  const won = last(query, 'raft/became-leader', at, isOf(member));
  const causes = won === null ? [] : leaderLost(query, won, { from: at, to: at });
  return ofKind(causes, 'stepped-down')[0] ?? null;
}

/** A step-down stops mattering once the replica has restarted, or has seen its successor replaced. */
function isRecent(query: Query, member: ReplicaRef, { record }: Cause): boolean {
  const { at } = query.world;
  const since = { from: record.at, to: at };
  const followed = during(query, 'raft/became-follower', since, isOf(member));
  const successors = [...new Set(followed.map(({ event }) => event.term))].filter((term) => {
    const won = last(query, 'raft/became-leader', at, having({ region: member.region, term }));
    return won !== null && won.id.node !== member.store;
  });
  return successors.length <= 1 && (lastStart(query, member, at)?.n ?? -1) < record.n;
}

export function withStepDown(query: Query, member: ReplicaRef, usual: Explanation): Explanation {
  const down = lastStepDown(query, member, query.world.at);
  if (down === null || !isRecent(query, member, down)) return usual;
  const { brief, roots, grounds = roots } = usual;
  const { steps, symptom } = brief;
  const chosen = chosenSteps({
    root: steps[0] ?? null,
    symptom: (symptom === null ? null : steps[symptom]) ?? null,
    turns: [stepOf(down), ...steps.toReversed()],
    end: null,
  });
  return { ...usual, brief: { ...brief, ...chosen }, roots: [...roots, down], grounds };
}
