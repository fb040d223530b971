// Narrates a fault or a repair while nothing else is in progress, and describes the cluster when it is idle.

import { paragraph, t } from '../../../language/translate.ts';
import { isPdNode, PD_NODE, type Micros, type NodeId, type RegionId } from '../../../tikv/ids.ts';
import { pdNode } from '../../topics/cluster/pd-group.ts';
import {
  hasLoad,
  hasManyRegions,
  leaderOf,
  replicasOf,
  storesOf,
  termSpans,
} from '../../topics/cluster/selectors.ts';
import { canTalk, hasCuts } from '../../topics/cluster/reach.ts';
import {
  reaches,
  mapRegions,
  isLinkOpen,
  reachesMajority,
  type MappedRegion,
} from '../../topics/cluster/region-map.ts';
import { canElect } from '../../topics/pd/pd-group-words.ts';
import type { UserCommand } from '../../state/user-commands.ts';
import { duration, capital, counted, nameIn, nodeName, nodeNames } from '../../state/format.ts';
import type { World } from '../../state/world.ts';
import { availabilityOf, type Availability } from '../../topics/status/availability.ts';
import { missingVoterSentence } from '../../topics/status/outage-words.ts';
import { lastLeadership } from '../../topics/status/region-status.ts';
import { narrateItem, fitHeadline } from './activity-narration.ts';
import { narrateTransfers } from './transfers.ts';
import { sameDataHeadline } from './same-data.ts';
import {
  itemClaims,
  withClaims,
  narrating,
  type Claim,
  type Story,
  type Narration,
  type Wording,
} from './narration.ts';
import {
  isInElection,
  isLeaderless,
  isSound,
  missingStores,
  outClaims,
  pdOutage,
  regionClaims,
  regionsName,
  problemsOf,
} from './cluster-problems.ts';
import { newestItem, newestTie, snapshotNeedOf } from '../../state/activity.ts';
import { needSentence } from '../../topics/raft/catch-up-words.ts';
import { faultOf } from '../../../sim/commands/all.ts';
import {
  affectsService,
  bringsBack,
  soleTargetOf,
  type CommandFault,
} from '../../../sim/commands/fault.ts';
import { operatorOn } from '../../state/pd.ts';

/** Whether a command is a fault or repair to narrate. Clock and rule changes are not: they have no immediate effect. */
export function isFault({ command }: UserCommand): boolean {
  const kind = faultOf(command)?.kind;
  return kind !== undefined && kind !== 'clock' && kind !== 'rule';
}

export function narrateStartup(world: World): Narration {
  const claims: Claim[] = [{ type: 'regions', count: 0 }];
  const lacksPd = (world.nodes[PD_NODE]?.incarnation ?? 0) > 0 && !canElect(world);
  const narrateAs = narrating('starting', lacksPd ? 'rest' : 'wait', claims);
  return lacksPd
    ? narrateAs(
        t('The cluster can’t start without PD.'),
        t('Each store has to register with PD first.'),
      )
    : narrateAs(
        t('The cluster is starting.'),
        t('Each store reads its disk and registers with PD.'),
      );
}

export const replicaCount = (world: World, store: NodeId): number =>
  mapRegions(world).filter(({ stores }) => stores.includes(store)).length;

export function narrateHealthy(world: World): Narration {
  const regions = mapRegions(world).length;
  const stores = storesOf(world).map(
    (store) => ({ type: 'replicas', store, count: replicaCount(world, store) }) as const,
  );
  const count = stores.filter((each) => each.count > 0).length;
  const number = capital(counted(count));
  const narrateAs = narrating('calm', 'rest', [{ type: 'regions', count: regions }, ...stores]);
  if (regions > 1)
    return narrateAs(
      t(
        '{count, plural, one {One computer keeps {regions} Regions.} other {{number} computers share {regions} Regions.}}',
        { count, number, regions: counted(regions) },
      ),
      t('Each Region is a range of keys.'),
    );
  if (count === stores.length) return narrateAs(sameDataHeadline(count));
  return narrateAs(
    t(
      '{count, plural, one {One of {stores} computers keeps all the data.} other {{number} of {stores} computers keep the same data.}}',
      { count, number, stores: counted(stores.length) },
    ),
  );
}

export function faultStory(world: World, issued: UserCommand): Story | null {
  const fault = faultOf(issued.command);
  if (fault === null) return null;
  let narration = affectsService(fault) ? afterFault(world, issued, fault) : null;
  if (fault.kind === 'election')
    narration = narrateElections(world, issued) ?? takenOver(world, issued.at);
  return narration && { narration, until: issued.at };
}

/** Returns the single node that a fault targets, if any. Links cut or restored at the same instant count as one fault. */
function targetOf({ deeds }: World, { at }: UserCommand, fault: CommandFault): NodeId | null {
  if (fault.kind !== 'cut') return soleTargetOf(fault);
  const links = deeds.list.flatMap((issued) => {
    const other = issued.at === at ? faultOf(issued.command) : null;
    return other?.kind === 'cut' && other.does === fault.does ? other.links : [];
  });
  return soleTargetOf({ nodes: [], links });
}

function afterFault(world: World, issued: UserCommand, fault: CommandFault): Narration | null {
  const node = targetOf(world, issued, fault);
  if (node !== null && world.nodes[node]?.kind !== 'store')
    return isPdNode(node) ? pdOutage(world) : null;
  const missing = missingStores(world);
  const election = narrateElections(world, issued);
  if (election !== null) return election;
  if (bringsBack(fault)) return catchingUp(world, issued.at) ?? repaired(world, node);
  if (missing.length === 0)
    return fault.kind === 'power-cut' ? narrateHealthy(world) : pdOutage(world);
  if (node !== null && !missing.includes(node)) return null;
  return takenOver(world, issued.at) ?? storesOut(world);
}

function leaderNeededSentence(world: World): string {
  const ids = problemsOf(world).vacant.map(({ id }) => id);
  return t('{regions} {count, plural, one {needs} other {need}} a leader.', {
    regions: regionsName(ids),
    count: ids.length,
  });
}

/** Narrates a split vote, until a store campaigns in the next term. */
export function narrateTie(world: World): Narration | null {
  const { vacant: leaderless } = problemsOf(world);
  if (leaderless.length === 0) return null;
  const item = newestTie(world.history, ({ region, term }) => {
    const last = termSpans(world, region).at(-1);
    return (
      last?.term === term && last.leader === null && leaderless.some(({ id }) => id === region)
    );
  });
  return item ? { ...narrateItem(world, item), kind: 'tied', pace: 'wait' } : null;
}

/** Narrates ongoing elections. It names no candidates or counts, because those change faster than anyone can read. */
export function narrateElections(world: World, issued: UserCommand | undefined): Narration | null {
  // Under a load, PD moves leaders all the time, and each move would take the headline for a few milliseconds.
  const isMoving = (id: RegionId): boolean => {
    const operator = operatorOn(world.pd, id);
    return hasLoad(world) && operator?.plan.steps[operator.step]?.type === 'TransferLeader';
  };
  const leaderless = problemsOf(world).vacant.filter(({ id }) => !isMoving(id));
  const [first] = leaderless;
  if (first === undefined) return null;
  const since = issued?.at ?? 0;
  const missing = missingStores(world);
  const vacantIds = leaderless.map(({ id }) => id);
  const claims = regionClaims(vacantIds, 'vacant');
  const transfer = narrateTransfers(world, vacantIds, claims);
  if (transfer !== null) return transfer;
  const pace = leaderless.some(({ status }) => status.kind === 'electing') ? 'watch' : 'wait';
  if (world.timeline.campaigns.some((each) => each.at >= since && isInElection(world, each)))
    return narrating('electing', pace, [...claims, { type: 'campaigned', since }])(
      t('The stores vote for a leader.'),
      isSound(world)
        ? t('The winner needs a majority, and only a store with every confirmed write can win.')
        : null,
    );
  const narrateAs = narrating('leader-out', pace, claims);
  if (issued?.command.type === 'power-cut')
    return withClaims(
      narrateAs(
        t('Every computer lost power.'),
        t(
          'The cluster was closed or reloaded. The stores that were running restart from their disks.',
        ),
      ),
      [{ type: 'given', command: 'power-cut', at: since }],
    );
  const old = lastLeadership(world, first.id)?.store;
  if (old === undefined || !missing.includes(old))
    return narrateAs(
      leaderNeededSentence(world),
      t('The first store whose election timer runs out will ask for votes.'),
    );
  const lost = missing.flatMap((store) => {
    const region = vacantIds.find((id) => lastLeadership(world, id)?.store === store);
    return region === undefined ? [] : ({ type: 'led', store, region } as const);
  });
  const stores = lost.map(({ store }) => store);
  const { what, then } =
    stores.length > 1 ? lostLeadersWords(world, stores) : lostLeaderWords(world, first.id, old);
  return withClaims(narrateAs(what, then), [...outClaims(world, stores), ...lost]);
}

const lostLeadersWords = (world: World, stores: readonly NodeId[]): Wording =>
  fitHeadline(
    missingVoterSentence(world, stores),
    t('Several stores are out.'),
    waitingRegionsWords(world, stores),
  );

const regionsLedByOthers = (world: World, stores: readonly NodeId[]): MappedRegion[] =>
  mapRegions(world).filter(({ id }) => !stores.includes(lastLeadership(world, id)?.store ?? ''));

/** Says which Regions wait because these stores are out. It sets them apart only if all other Regions have a leader. */
function waitingRegionsWords(world: World, stores: readonly NodeId[]): string {
  const count = stores.length;
  const others = regionsLedByOthers(world, stores);
  if (others.length === 0)
    return t(
      '{count, plural, one {It} other {They}} led every Region, so each one has to wait for a new leader.',
      { count },
    );
  return paragraph([
    t('Each Region that {count, plural, one {it} other {they}} led has to elect a new leader.', {
      count,
    }),
    others.some(({ id }) => isLeaderless(world, id)) ? null : t('Only those Regions have to wait.'),
  ]);
}

function lostLeaderWords(world: World, region: RegionId, old: NodeId): Wording {
  const isMany = hasManyRegions(world);
  const running = replicasOf(world, region)
    .map(({ store }) => store)
    .filter((store) => world.nodes[store]?.status === 'up');
  const reachable = running.filter((store) => store !== old && isLinkOpen(world, old, store));
  const isCutOff = running.includes(old) && !reachesMajority(world, region, old);
  if (!isMany && isCutOff && reachable.length > 0)
    return {
      what: t('{store} is cut off from the majority.', { store: nodeName(old) }),
      then: t('{stores} can still hear it, but a leader needs answers from a majority.', {
        stores: nodeNames(reachable),
      }),
    };
  return {
    what:
      world.nodes[old]?.status !== 'down'
        ? missingVoterSentence(world, [old])
        : t('{store}, {isMany, select, true {a} other {the}} leader, is down.', {
            store: nodeName(old),
            isMany: regionsLedByOthers(world, [old]).length > 0,
          }),
    then: isMany
      ? waitingRegionsWords(world, [old])
      : t(
          'The other computers, or stores, no longer hear from it. The first whose timer runs out will ask for votes.',
        ),
  };
}

/** Returns the store most recently elected as the Region's leader at or before `at`. */
const leaderAt = (world: World, region: RegionId, at: Micros): NodeId | null =>
  termSpans(world, region).findLast(({ leaderFrom }) => leaderFrom !== null && leaderFrom <= at)
    ?.leader ?? null;

function takenOver(world: World, since: Micros): Narration | null {
  const missing = missingStores(world);
  const changes = mapRegions(world).flatMap((region) => {
    const from = leaderAt(world, region.id, since);
    // The first winner ended the outage. PD may have moved the leadership to another store since.
    const store = termSpans(world, region.id).find(
      ({ leader, leaderFrom }) =>
        leader !== null && (leaderFrom ?? 0) > since && !missing.includes(leader),
    )?.leader;
    return from !== null && missing.includes(from) && store ? { region, from, store } : [];
  });
  if (changes.length === 0) return null;
  const successors = [...new Set(changes.map(({ store }) => store))].toSorted();
  const claims = changes.map(({ region, store }): Claim => ({
    type: 'led',
    store,
    region: region.id,
  }));
  const item = newestItem(world.history, 'elections', ({ at }) => at >= since);
  const tie = newestTie(
    world.history,
    ({ at, region }) =>
      at >= Math.min(since, item?.gap?.from ?? since) &&
      changes.some((each) => each.region.id === region),
  );
  const then = paragraph([
    item?.gap
      ? t(
          '{count, plural, one {{regions} had no leader for} other {{regions} had no leader for up to}} {time}{isTied, select, true {, with a split vote} other {}}.',
          {
            regions: hasManyRegions(world)
              ? regionsName(changes.map(({ region }) => region.id))
              : t('The stores'),
            count: changes.length,
            time: duration(item.gap.to - item.gap.from),
            isTied: tie !== undefined,
          },
        )
      : missingVoterSentence(world, missing),
    t('{stores} took over{isSound, select, true {, with every confirmed write} other {}}.', {
      stores: nodeNames(successors),
      isSound: isSound(world),
    }),
    missing.length > 1 ? majoritySentence(world) : null,
  ]);
  const narrateAs = narrating('taken-over', 'rest', [
    ...claims,
    ...outClaims(world, missing),
    ...itemClaims(item),
    ...(tie ? [tie] : []),
  ]);
  if (!isSound(world)) return narrateAs(t('A new leader has taken over.'), then);
  return withClaims(
    narrateAs(t('Nothing is lost.'), then),
    changes.map((change) => ({ type: 'inherited', ...change, region: change.region.id })),
  );
}

function quorumSentence(world: World, availability: Availability): string | null {
  const leader = leaderOf(world, availability.region.id)?.store ?? '';
  // Do not claim that enough stores work if the leader is impaired, for example by a bad disk, because no store will
  // replace it.
  if (!availability.working.includes(leader)) return null;
  const working = counted(availability.working.length);
  const voters = counted(availability.voters.length);
  for (const node of [leader, pdNode(world)]) {
    const cut = Object.values(world.nodes).filter(
      ({ id, kind }) => kind === 'client' && !canTalk(world, id, node),
    );
    if (cut.length > 0)
      return t('{working} of {voters} are enough, but {clients} can’t reach {node}.', {
        working: capital(working),
        voters,
        clients: nodeNames(cut.map(({ id }) => id)),
        node: nameIn(world, node),
      });
  }
  return t('Nobody has to wait: {working} of {voters} are enough.', { working, voters });
}

/** Says why the cluster works although stores are out. Beyond three replicas, it counts those of the worst-hit Region. */
export function majoritySentence(world: World): string {
  const all = mapRegions(world).map((region) => availabilityOf(world, region));
  const [worst] = all.toSorted((a, b) => a.working.length - b.working.length);
  const voters = worst?.voters.length ?? 0;
  if (!worst || voters <= 3 || all.some((each) => each.voters.length !== voters))
    return t('Every Region still has a majority.');
  return t('Every Region still has a majority: at least {working} of its {voters} replicas work.', {
    working: counted(worst.working.length),
    voters: counted(voters),
  });
}

function storesOut(world: World): Narration {
  const missing = missingStores(world);
  const regions = mapRegions(world);
  const only = regions.length === 1 && regions[0] ? availabilityOf(world, regions[0]) : null;
  const { what, then } = fitHeadline(
    missingVoterSentence(world, missing),
    t('Several stores are out.'),
    (only && quorumSentence(world, only)) ?? majoritySentence(world),
  );
  const ids = regions.map(({ id }) => id);
  const working = regionClaims(ids, 'working');
  return narrating('store-out', 'rest', [...outClaims(world, missing), ...working])(what, then);
}

/** Describes the cluster's state when nothing is in progress. */
export const narrateStatus = (world: World): Narration =>
  pdOutage(world) ?? (missingStores(world).length > 0 ? storesOut(world) : narrateHealthy(world));

function catchingUp(world: World, since: Micros): Narration | null {
  for (const { store, lacks, snapshots, need: received } of world.returning) {
    const leaders = lacks.flatMap(({ region, index }) => {
      const leader = leaderOf(world, region);
      const isBehind = (world.replicas[store]?.[region]?.applied ?? 0) < index;
      const isMember = mapRegions(world).some(
        ({ id, stores }) => id === region && stores.includes(store),
      );
      return leader && isBehind && isMember && reaches(world, leader.store, store) ? leader : [];
    });
    const [first] = leaders;
    if (first === undefined || missingStores(world).includes(store)) continue;
    const sending = leaders.find(({ progress }) =>
      progress.some((peer) => peer.store === store && peer.state === 'snapshot'),
    );
    const need =
      snapshots === 0 && sending
        ? snapshotNeedOf(world.snapshotNeeds, store, sending.region)
        : received;
    const narrateAs = narrating('returning', 'watch', [
      { type: 'node', node: store, is: 'up' },
      { type: 'behind', store, region: (need ?? first).region, need },
    ]);
    return snapshots > 0 || sending
      ? narrateAs(
          t('{store} needs a snapshot.', { store: nodeName(store) }),
          needSentence(world, need),
        )
      : narrateAs(
          t('{store} is behind the others.', { store: nodeName(store) }),
          t('The leader first finds out which entries it lacks.'),
        );
  }
  const item = newestItem(world.history, 'caught-up', ({ at }) => at >= since);
  return item ? { ...narrateItem(world, item), kind: 'back' } : null;
}

function repaired(world: World, node: NodeId | null): Narration | null {
  const regions = mapRegions(world);
  const missing = missingStores(world);
  if (missing.length > 0 && (node === null || missing.includes(node))) return storesOut(world);
  const servers = Object.values(world.nodes).filter(({ kind }) => kind !== 'client');
  const up = servers.filter(({ status }) => status === 'up').map(({ id }) => id);
  const claims = up.map((id): Claim => ({ type: 'node', node: id, is: 'up' }));
  const isFullyUp = up.length === servers.length && !hasCuts(world);
  const isRepaired =
    node === null ? isFullyUp : up.includes(node) && world.nodes[node]?.generation === 1;
  if (!isRepaired) return null;
  const what =
    node === null
      ? t('The network is whole again.')
      : t('{store} is back.', { store: nodeName(node) });
  const lags = ({ id, voters }: MappedRegion): boolean =>
    voters.some(
      (store) =>
        !missing.includes(store) &&
        world.replicas[store]?.[id]?.leader !== leaderOf(world, id)?.store,
    );
  const catchUp = t('A store that was away learns who leads from the next heartbeat.');
  if (!hasLoad(world) && regions.some(lags))
    return narrating('returning', 'wait', claims)(what, catchUp);
  const leader = regions.length === 1 ? leaderOf(world, regions[0]?.id ?? 0) : null;
  if (!isFullyUp || leader === null) return narrating('back', 'rest', claims)(what, catchUp);
  const { store, region } = leader;
  return narrating('back', 'rest', [...claims, { type: 'leads', store, region }])(
    t('All computers are back.'),
    t('They follow {leader} now.', { leader: nodeName(store) }),
  );
}
