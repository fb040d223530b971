// Narrates the cluster under traffic. The headline is the traffic diagnosis, except just after a user action. This is
// separate from `narrate` so that pages without traffic do not download it, and challenges can omit it.

import { t } from '../../../language/translate.ts';
import { SECOND, type Micros } from '../../../tikv/ids.ts';
import { newestItem } from '../../state/activity.ts';
import type { Deed } from '../../state/deeds.ts';
import { nodeName } from '../../state/format.ts';
import type { World } from '../../state/world.ts';
import { isPaused } from '../../topics/cluster/questions.ts';
import { mapRegions } from '../../topics/cluster/region-map.ts';
import { troubleSentence } from '../../topics/status/outage-words.ts';
import { lastLeadership } from '../../topics/status/region-status.ts';
import { bottleneckOf, currentVerdict, lastChange } from '../../topics/traffic/bottleneck.ts';
import { trafficLoad, type TrafficLoad } from '../../topics/traffic/loads.ts';
import type { BrokenInvariant } from '../events/activity-words.ts';
import { diagnosis, sendingWords } from './bottlenecks.ts';
import { faultStory } from './faults.ts';
import { narrate, workStory } from './narrate.ts';
import { headed, itemNews } from './news.ts';
import { isSplit } from './regions.ts';
import { telling, type Kind, type Told } from './told.ts';
import { missingStores, outClaims, regionClaims, troublesOf } from './troubles.ts';
import { hasCuts } from '../../topics/cluster/reach.ts';
import { faultOf } from '../../../sim/commands/all.ts';

const ALARMS: readonly Kind[] = ['starting', 'broken', 'stopped', 'forced', 'data-lost'];

/** Traffic runs at real speed, so other headlines stay up this long to be readable. */
const STILL_NEWS: Micros = 4 * SECOND;

export function narrateTraffic(
  world: World,
  at: Micros,
  broken: readonly BrokenInvariant[] = [],
): Told {
  const usual = narrate(world, at, broken);
  if (ALARMS.includes(usual.kind)) return usual;
  const traffic = trafficLoad(world);
  const last = world.deeds.list.at(-1);
  if (traffic === null) return stopped(world, last) ?? usual;
  const { client } = traffic;
  if (isPaused(world, client))
    return telling(
      'traffic',
      'rest',
      outClaims(world, [client]),
    )(troubleSentence(world, [client]), t('It sends no traffic until you resume it.'));
  const work = last && !isSplit(last) ? workStory(world, at) : null;
  const isOver = work?.told.pace === 'rest' && at >= restsFrom(world, work.until) + STILL_NEWS;
  if (work !== null && !isOver) return work.told;
  const verdict = currentVerdict(world);
  return (
    election(world) ??
    news(world, at, last, usual) ??
    (verdict && diagnosis(world, verdict, traffic.load)) ??
    meanwhile(world, traffic, last)
  );
}

/** An open transaction's story has no end, so it counts as idle from its last response. */
const restsFrom = (world: World, until: Micros): Micros =>
  until === Infinity ? (newestItem(world.history, 'single')?.at ?? 0) : until;

function stopped(world: World, last: Deed | undefined): Told | null {
  const { lastLoad, seconds } = world.traffic;
  if (!lastLoad || !last || Object.values(world.clients).some(({ load }) => load)) return null;
  const { client } = lastLoad;
  const { command } = last;
  const isAboutIt =
    command.type === 'load-stop' ||
    ('node' in command && command.node === client) ||
    last.at <= (seconds.findLast(({ wanted }) => wanted > 0)?.second ?? 0) * SECOND;
  const ranLast = world.deeds.list.findLast((deed) => deed.command.type === 'load')?.command;
  if (!isAboutIt || (ranLast?.type === 'load' && ranLast.load.kind !== 'traffic')) return null;
  const out = world.nodes[client]?.status === 'up' ? [] : [client];
  return telling('traffic', 'rest', [
    { type: 'traffic', ...bottleneckOf(world) },
    ...outClaims(world, out),
  ])(t('The traffic has stopped.'), out.length > 0 ? troubleSentence(world, out) : null);
}

/** At real speed, an election ends before its steps could be read, so one sentence covers all of it. */
function election(world: World): Told | null {
  const missing = missingStores(world);
  const vacant = troublesOf(world).vacant.flatMap(({ id }) =>
    missing.includes(lastLeadership(world, id)?.store ?? '') ? id : [],
  );
  if (vacant.length === 0) return null;
  const { what, then } = headed(
    troubleSentence(world, missing),
    t('Several stores are out.'),
    mapRegions(world).length > 1
      ? t('Requests for a Region without a leader wait for its election. The other Regions go on.')
      : t('All requests wait until the other stores have elected a leader.'),
  );
  return telling('leader-out', 'wait', [
    ...regionClaims(vacant, 'vacant'),
    ...outClaims(world, missing),
  ])(what, then);
}

function news(world: World, at: Micros, last: Deed | undefined, usual: Told): Told | null {
  const since = Math.max(at - STILL_NEWS, last?.at ?? 0);
  const split = world.timeline.splits.findLast((each) => each.byLoad && each.at > since);
  if (split !== undefined)
    return telling(
      'split',
      'rest',
      regionClaims([split.made], 'split-off'),
    )(
      t('A busy Region split by itself.'),
      t(
        'Its reads stayed above the threshold for ten seconds. Each part can now have a leader on a different store.',
      ),
    );
  if (last === undefined || last.command.type === 'load' || last.at < at - STILL_NEWS) return null;
  const refusal = newestItem(
    world.history,
    'single',
    (item) => item.topic === 'refusal' && item.at >= since,
  );
  if (refusal !== undefined) return itemNews(world, refusal);
  return usual.kind === 'news' && usual.claims.some(({ type }) => type === 'given')
    ? usual
    : afterFault(world, last);
}

/** PD's leader transfers after a repair are elections too, but are not worth reporting. */
function afterFault(world: World, deed: Deed): Told | null {
  const { command } = deed;
  if (
    (command.type === 'restart' || command.type === 'resume') &&
    world.nodes[command.node]?.kind === 'store' &&
    !missingStores(world).includes(command.node)
  )
    return telling('back', 'rest', [{ type: 'node', node: command.node, is: 'up' }])(
      t('{store} is back.', { store: nodeName(command.node) }),
      t('It first has to copy any writes that it missed.'),
    );
  if (faultOf(command)?.kind === 'cut' && !hasCuts(world))
    return telling('back', 'rest', [{ type: 'given', command: command.type, at: deed.at }])(
      t('The network is whole again.'),
    );
  const told = faultStory(world, deed)?.told;
  // An election has not ended the outage while requests still go to the old leader.
  const limit = world.verdict?.held.limit;
  const isStuck = limit?.type === 'outage' && limit.silent.length > 0;
  return told?.pace === 'rest' && !isStuck ? told : null;
}

/** Describes what is happening until there is enough data for a diagnosis. */
function meanwhile(world: World, { client, load }: TrafficLoad, last: Deed | undefined): Told {
  const tell = telling('traffic', 'wait', [{ type: 'load', client }]);
  const isJudged = (world.verdict?.last?.at ?? 0) > lastChange(world);
  if (last !== undefined && !isJudged) {
    const { command } = last;
    if (isSplit(last))
      return tell(
        t('Each part gets its own leader.'),
        t(
          'A split makes Regions: ranges of keys that can be led by different stores. PD, the planner, tries to spread their leaders.',
        ),
      );
    if (command.type === 'join' && world.nodes[command.node]?.kind === 'store')
      return tell(
        t('A new store starts out empty.'),
        t('It helps only once PD, the planner, has moved busy Regions there.'),
      );
    const told = afterFault(world, last);
    if (told !== null) return told;
  }
  const { what, then } = sendingWords(load);
  return tell(what, then);
}
