// Finds the rule decision that best explains an election that nobody has won yet.

import { t } from '../../../../language/translate.ts';
import { nodeName } from '../../../state/format.ts';
import type { RegionId } from '../../../../tikv/ids.ts';
import { leaderOf, replicasOf } from '../../../topics/cluster/questions.ts';
import { stateIn } from '../../../topics/cluster/replica-state.ts';
import { having, newest, type Asked } from '../../../topics/journal/search.ts';
import { ruleAlone } from '../../../topics/rules/decisions.ts';
import { answer, ofKind, type Root } from '../answer/cause.ts';
import { lastCampaign, lastElection, leadership } from './elections.ts';
import { voteRuling } from './rulings.ts';

/** Returns the newest refusal of a vote, or else the timeout that starts a campaign. Returns null if no election is due. */
export function electionRuling(asked: Asked, region: RegionId): Root | null {
  const { world } = asked;
  const isVacant = leaderOf(world, region) === null;
  const voters = replicasOf(world, region).filter((replica) => {
    const state = stateIn(world, replica);
    return state === 'candidate' || (isVacant && state === 'follower');
  });
  const won = lastElection(asked, region, world.at);
  // A campaign is over once any store has won, or its candidate has heard from a leader again.
  const [asking] = voters
    .flatMap((replica) =>
      lastCampaign(asked, replica, world.at).filter(
        ({ record }) => record.at >= (replica.heardAt ?? 0),
      ),
    )
    .filter(({ record }) => record.n > (won?.n ?? -1))
    .toSorted((a, b) => b.record.n - a.record.n);
  if (asking === undefined) {
    const isCounting =
      isVacant && voters.some(({ timer, sleep }) => timer !== null && !sleep.asleep);
    return isCounting
      ? {
          ...answer(null, ''),
          decision: ruleAlone(asked, 'raft/election-timeout'),
          heading: t('The followers’ election timers are running.'),
        }
      : null;
  }
  const refusal = newest(asked, 'raft/voted', having({ region, granted: false }));
  if (refusal !== null && refusal.n > asking.record.n) return voteRuling(asked, refusal);
  // If too few stores can answer, that explains more than the timeout does.
  if (ofKind(leadership(asked, region, world.at), 'no-majority').length > 0) return null;
  const decision = asking.decision ?? ruleAlone(asked, 'raft/vote-majority');
  const heading = t('{store} does not have enough votes yet.', {
    store: nodeName(asking.record.id.node),
  });
  return { ...answer(asking.record, ''), decision, heading };
}
