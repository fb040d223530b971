// Answers why PD sends clients where it does, why it gave up a Region's last operator, and what a member of PD is.

import { paragraph, t } from '../../language/translate.ts';
import { storeNode, type NodeId, type RegionId } from '../../tikv/ids.ts';
import { journalWords } from '../journal/journal-sentences.ts';
import { clock, nodeName } from '../state/format.ts';
import { statements } from '../clients/failure-words.ts';
import { asSentence } from '../wording/line.ts';
import { planWords, rejectionWords } from '../pd/operator-words.ts';
import { groupWords, memberSentence } from '../pd/pd-group-words.ts';
import { answer, decided, type Root } from './cause.ts';
import { operatorWaits } from './disk-waits.ts';
import { outages } from './obstacles.ts';
import { pdInaction } from './pd-inaction.ts';
import { pdLeadership } from './pd-leadership.ts';
import { newest, present, type Asked } from '../journal/search.ts';

export const whyMember = (asked: Asked, member: NodeId): Root[] => [
  answer(null, memberSentence(asked.world, member), () => outages(asked, member, present(asked))),
  answer(null, paragraph(groupWords(asked.world)), () => pdLeadership(asked)),
];

export const whyRoute = (asked: Asked, region: RegionId): Root[] =>
  [knownRoute, silentLeader, ignoredHeartbeat, abandonedOperator, pdInaction].flatMap(
    (find) => find(asked, region) ?? [],
  );

function knownRoute(asked: Asked, region: RegionId): Root {
  const known = asked.world.pd.regions[region];
  if (known === undefined) return answer(null, t('PD knows no Region {region}.', { region }));
  const { version, confVer } = known.region.epoch;
  return answer(
    newest(asked, 'pd/region-learned', ({ event }) => event.region.id === region),
    t(
      'PD sends clients of Region {region} to {store}, which reported at {time} that it is the leader, with version {version}, conf_ver {confVer}, term {term}.',
      {
        region,
        store: nodeName(storeNode(known.leader.storeId)),
        time: clock(known.learnedAt),
        version,
        confVer,
        term: known.term,
      },
    ),
  );
}

/** PD keeps a silent leader until another one sends a heartbeat. */
function silentLeader({ world }: Asked, region: RegionId): Root | null {
  const leader = world.pd.regions[region]?.leader.storeId;
  if (leader === undefined) return null;
  const store = nodeName(storeNode(leader));
  const state = world.pd.stores[leader]?.state;
  // pd-ctl's word for a deleted store does not say whether it is alive.
  const isGone = state === 'Offline' && world.nodes[storeNode(leader)]?.status !== 'up';
  if (!isGone && state !== 'Disconnected' && state !== 'Down') return null;
  return answer(
    null,
    t(
      '{store} is {state, select, Disconnected {disconnected} Down {down} other {not running}}, but PD knows no other leader yet, so clients still try {store} first.',
      { store, state },
    ),
  );
}

function ignoredHeartbeat(asked: Asked, region: RegionId): Root | null {
  const refused = newest(asked, 'pd/heartbeat-refused', ({ event }) => event.regionId === region);
  if (refused === null) return null;
  const { leader, verdict } = refused.event;
  const store = nodeName(storeNode(leader.storeId));
  return decided(
    refused,
    t('PD ignored a heartbeat from {store} at {time}', { store, time: clock(refused.at) }),
    verdict,
  );
}

/** The Region's last operator, if it ended before it was done. */
function abandonedOperator(asked: Asked, region: RegionId): Root | null {
  const operator = asked.world.pd.ended.findLast(({ plan }) => plan.regionId === region);
  if (operator === undefined || operator.why === null) return null;
  const statement = t('PD gave up its plan to {operation}, because {reason}', {
    operation: planWords(region, operator.plan.steps),
    reason: journalWords(operator.why),
  });
  return answer(
    newest(asked, 'pd/operator-ended', ({ event }) => event.regionId === region),
    asSentence(statements(statement, rejectionWords(operator))),
    () => operatorWaits(asked, operator),
  );
}
