// Why PD sends clients where it does: the newest heartbeat that it accepted, and the newest that it ignored. And why
// the Region's last operator did not succeed.

import { storeNode, type RegionId } from '../../tikv/ids.ts';
import { clock, nodeName } from '../state/format.ts';
import { planWords, rejectionWords } from '../words/operator-words.ts';
import { newest, plainly, reason, type Asked, type Reason } from './reason.ts';

export function whyRoute(asked: Asked, region: RegionId): Reason[] {
  return [
    routeOf(asked, region),
    ...inVain(asked, region),
    ...passedOver(asked, region),
    ...givenUp(asked, region),
  ];
}

function routeOf(asked: Asked, id: RegionId): Reason {
  const known = asked.world.pd.regions[id];
  if (known === undefined) return plainly(`PD knows no Region ${id}.`);
  const { region, leader, term, learnedAt } = known;
  const { version, confVer } = region.epoch;
  const sentence = `PD sends clients of Region ${id} to ${nodeName(storeNode(leader.storeId))}, which reported at ${clock(learnedAt)} that it is the leader, with version ${version}, conf_ver ${confVer}, term ${term}`;
  const learned = newest(asked, 'pd/region-learned').find(({ event }) => event.region.id === id);
  return learned === undefined ? plainly(`${sentence}.`) : reason(sentence, learned);
}

/** PD keeps a silent leader until another one sends a heartbeat. */
function inVain({ world }: Asked, id: RegionId): Reason[] {
  const leader = world.pd.regions[id]?.leader.storeId;
  if (leader === undefined) return [];
  const name = nodeName(storeNode(leader));
  const state = world.pd.stores[leader]?.state;
  // pd-ctl's word for a deleted store does not say whether it is alive.
  const isGone = state === 'Offline' && world.nodes[storeNode(leader)]?.status !== 'up';
  if (!isGone && state !== 'Disconnected' && state !== 'Down') return [];
  return [
    plainly(
      `${name} is ${state === 'Offline' ? 'not running' : state.toLowerCase()}, but PD knows no other leader yet, so clients still try ${name} first.`,
    ),
  ];
}

/** The newest heartbeat of the Region that PD refused. */
function passedOver(asked: Asked, id: RegionId): Reason[] {
  const refused = newest(asked, 'pd/heartbeat-refused').find(({ event }) => event.regionId === id);
  if (refused === undefined) return [];
  const { leader, verdict } = refused.event;
  const by = nodeName(storeNode(leader.storeId));
  return [reason(`PD ignored a heartbeat from ${by} at ${clock(refused.at)}`, refused, verdict)];
}

/** The Region's last operator, if it ended before it was done. */
function givenUp(asked: Asked, id: RegionId): Reason[] {
  const last = asked.world.pd.ended.findLast(({ plan }) => plan.regionId === id);
  const ended = newest(asked, 'pd/operator-ended').find(({ event }) => event.regionId === id);
  if (last === undefined || last.why === null) return [];
  const rejected = rejectionWords(last);
  const sentence = `PD gave up its plan to ${planWords(id, last.plan.steps)}, because ${last.why}${rejected === null ? '' : `. ${rejected}`}`;
  return [ended === undefined ? plainly(`${sentence}.`) : reason(sentence, ended)];
}
