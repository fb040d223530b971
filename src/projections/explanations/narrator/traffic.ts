// Narrates the cluster under traffic. The headline is the traffic diagnosis, except just after a user action. This is
// separate from `narrate` so that pages without traffic do not download it, and challenges can omit it.

import { t } from '../../../language/translate.ts';
import { SECOND, type Micros } from '../../../tikv/ids.ts';
import { newestItem } from '../../state/activity.ts';
import type { UserCommand } from '../../state/user-commands.ts';
import { nodeName } from '../../state/format.ts';
import type { World } from '../../state/world.ts';
import { isPaused } from '../../topics/cluster/selectors.ts';
import { mapRegions } from '../../topics/cluster/region-map.ts';
import { missingVoterSentence } from '../../topics/status/outage-words.ts';
import { lastLeadership } from '../../topics/status/region-status.ts';
import { bottleneckOf, currentVerdict, lastChange } from '../../topics/traffic/bottleneck.ts';
import { trafficLoad, type TrafficLoad } from '../../topics/traffic/loads.ts';
import type { BrokenInvariant } from '../events/activity-words.ts';
import { narrateDiagnosis, sendingWords } from './bottlenecks.ts';
import { faultStory } from './faults.ts';
import { narrate, workStory } from './narrate.ts';
import { fitHeadline, narrateItem } from './activity-narration.ts';
import { narrateSplit } from './fresh-split.ts';
import { isSplit } from './regions.ts';
import { narrating, type NarrationKind, type Narration } from './narration.ts';
import { missingStores, outClaims, regionClaims, problemsOf } from './cluster-problems.ts';
import { hasCuts } from '../../topics/cluster/reach.ts';
import { faultOf } from '../../../sim/commands/all.ts';

const ALARMS: readonly NarrationKind[] = ['starting', 'broken', 'stopped', 'forced', 'data-lost'];
/** Under a load, these give way by themselves once they have been read. */
const TUNED: readonly NarrationKind[] = ['tuned', 'at-risk', 'toppling'];

/** How long other headlines stay up before the traffic diagnosis returns, so that they can be read at real-time speed. */
const HEADLINE_TIME: Micros = 4 * SECOND;

export function narrateTraffic(
  world: World,
  at: Micros,
  broken: readonly BrokenInvariant[] = [],
): Narration {
  const usual = narrate(world, at, broken);
  if (ALARMS.includes(usual.kind) || TUNED.includes(usual.kind)) return usual;
  const traffic = trafficLoad(world);
  const lastCommand = world.deeds.list.at(-1);
  if (traffic === null) return narrateStoppedTraffic(world, lastCommand) ?? usual;
  const { client } = traffic;
  if (isPaused(world, client)) {
    const narrateAs = narrating('traffic', 'rest', outClaims(world, [client]));
    const what = missingVoterSentence(world, [client]);
    return narrateAs(what, t('It sends no traffic until you resume it.'));
  }
  const story = lastCommand && !isSplit(lastCommand) ? workStory(world, at) : null;
  const isOver =
    story?.narration.pace === 'rest' && at >= idleSince(world, story.until) + HEADLINE_TIME;
  if (story !== null && !isOver) return story.narration;
  const diagnosis = currentVerdict(world);
  return (
    narrateElection(world) ??
    recentEvent(world, at, lastCommand, usual) ??
    (diagnosis && narrateDiagnosis(world, diagnosis, traffic.load)) ??
    beforeDiagnosis(world, traffic, lastCommand)
  );
}

/** Returns when the narrated action became idle. For an open transaction, that is the time of its last response. */
const idleSince = (world: World, until: Micros): Micros =>
  until === Infinity ? (newestItem(world.history, 'single')?.at ?? 0) : until;

function narrateStoppedTraffic(world: World, last: UserCommand | undefined): Narration | null {
  const { lastLoad, seconds } = world.traffic;
  if (!lastLoad || !last || Object.values(world.clients).some(({ load }) => load)) return null;
  const { client } = lastLoad;
  const { command } = last;
  const isRelated =
    command.type === 'load-stop' ||
    ('node' in command && command.node === client) ||
    last.at <= (seconds.findLast(({ wanted }) => wanted > 0)?.second ?? 0) * SECOND;
  const latest = world.deeds.list.findLast((issued) => issued.command.type === 'load')?.command;
  if (!isRelated || (latest?.type === 'load' && latest.load.kind !== 'traffic')) return null;
  const out = world.nodes[client]?.status === 'up' ? [] : [client];
  return narrating('traffic', 'rest', [
    { type: 'traffic', ...bottleneckOf(world) },
    ...outClaims(world, out),
  ])(t('The traffic has stopped.'), out.length > 0 ? missingVoterSentence(world, out) : null);
}

/** Describes an election in one sentence, because at real-time speed its individual steps pass too quickly to read. */
function narrateElection(world: World): Narration | null {
  const missing = missingStores(world);
  const leaderless = problemsOf(world).vacant.flatMap(({ id }) =>
    missing.includes(lastLeadership(world, id)?.store ?? '') ? id : [],
  );
  if (leaderless.length === 0) return null;
  const { what, then } = fitHeadline(
    missingVoterSentence(world, missing),
    t('Several stores are out.'),
    mapRegions(world).length > 1
      ? t('Requests for a Region without a leader wait for its election. The other Regions go on.')
      : t('All requests wait until the other stores have elected a leader.'),
  );
  return narrating('leader-out', 'wait', [
    ...regionClaims(leaderless, 'vacant'),
    ...outClaims(world, missing),
  ])(what, then);
}

function recentEvent(
  world: World,
  at: Micros,
  last: UserCommand | undefined,
  usual: Narration,
): Narration | null {
  const since = Math.max(at - HEADLINE_TIME, last?.at ?? 0);
  const split = world.timeline.splits.findLast(
    (each) => (each.byLoad || each.isFull) && each.at > since,
  );
  if (split !== undefined) return narrateSplit(world, at, split);
  if (last === undefined || last.command.type === 'load' || last.at < at - HEADLINE_TIME)
    return null;
  const refusal = newestItem(
    world.history,
    'single',
    (item) => item.topic === 'refusal' && item.at >= since,
  );
  if (refusal !== undefined) return narrateItem(world, refusal);
  return usual.kind === 'news' && usual.claims.some(({ type }) => type === 'given')
    ? usual
    : afterFault(world, last);
}

/** Narrates the last fault or repair. After a repair, it ignores the elections that PD's leader transfers cause. */
function afterFault(world: World, issued: UserCommand): Narration | null {
  const { command } = issued;
  if (
    (command.type === 'restart' || command.type === 'resume') &&
    world.nodes[command.node]?.kind === 'store' &&
    !missingStores(world).includes(command.node)
  )
    return narrating('back', 'rest', [{ type: 'node', node: command.node, is: 'up' }])(
      t('{store} is back.', { store: nodeName(command.node) }),
      t('It first has to copy any writes that it missed.'),
    );
  if (faultOf(command)?.kind === 'cut' && !hasCuts(world))
    return narrating('back', 'rest', [{ type: 'given', command: command.type, at: issued.at }])(
      t('The network is whole again.'),
    );
  const narration = faultStory(world, issued)?.narration;
  // Do not announce a recovery while clients still send requests to the old leader.
  const bottleneck = world.verdict?.held.limit;
  const isStuck = bottleneck?.type === 'outage' && bottleneck.silent.length > 0;
  // After a reload, the headline of an idle cluster would hide the traffic, which has started again.
  return narration?.pace === 'rest' && narration.kind !== 'calm' && !isStuck ? narration : null;
}

/** Describes what is happening until there is enough data for a diagnosis. */
function beforeDiagnosis(
  world: World,
  { client, load }: TrafficLoad,
  last: UserCommand | undefined,
): Narration {
  const narrateAs = narrating('traffic', 'wait', [{ type: 'load', client }]);
  const isDiagnosed = (world.verdict?.last?.at ?? 0) > lastChange(world);
  if (last !== undefined && !isDiagnosed) {
    const { command } = last;
    if (isSplit(last))
      return narrateAs(
        t('Each part gets its own leader.'),
        t(
          'A split makes Regions: ranges of keys that can be led by different stores. PD, the planner, tries to spread their leaders.',
        ),
      );
    if (command.type === 'join' && world.nodes[command.node]?.kind === 'store')
      return narrateAs(
        t('A new store starts out empty.'),
        t('It helps only once PD, the planner, has moved busy Regions there.'),
      );
    const narration = afterFault(world, last);
    if (narration !== null) return narration;
  }
  const { what, then } = sendingWords(load);
  return narrateAs(what, then);
}
