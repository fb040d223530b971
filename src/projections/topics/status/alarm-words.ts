// Words what needs attention: a title and a line for each alarm, and one sentence over the whole picture.

import { assertNever } from '../../../base/assert.ts';
import { paragraph, t } from '../../../language/translate.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import type { Alarm, AlarmKind } from './alarms.ts';
import { mergesInSight } from '../pd/merge.ts';
import { membersIn, storesOf } from '../cluster/questions.ts';
import { groupsOf, mapRegions, splitsUnderWay, type MappedRegion } from '../cluster/region-map.ts';
import { regionStatus, type Impairment } from './region-status.ts';
import { storeStatus } from '../cluster/store-status.ts';
import { transactionsInSight } from '../transactions/transaction.ts';
import {
  capital,
  commas,
  counted,
  duration,
  longName,
  nodeName,
  nodeNames,
  shown,
} from '../../state/format.ts';
import { majoritiesOf } from '../../state/membership.ts';
import { withoutRoom } from '../../state/pd.ts';
import { linkKey, type World } from '../../state/world.ts';
import { mergeSentence } from '../pd/merge-words.ts';
import { roomHeadline } from '../pd/operator-words.ts';
import { missingVoters, troubleWords } from './outage-words.ts';
import { neededCount } from '../raft/quorum-words.ts';
import { loadWords } from '../clients/request-words.ts';
import { transactionsSentence } from '../transactions/txn-sentence.ts';

export interface AlarmWords {
  readonly title: string;
  readonly line: string;
}

export interface WordedAlarm extends AlarmWords {
  readonly region: RegionId;
  readonly kind: AlarmKind;
}

export const wordedAlarm = (world: World, alarm: Alarm): WordedAlarm => ({
  region: alarm.region,
  kind: alarm.kind,
  ...alarmWords(world, alarm),
});

/** `region` is what the Region is called: `R5` or `Region 5`. */
export function alarmWords(world: World, alarm: Alarm, region = `R${alarm.region}`): AlarmWords {
  switch (alarm.kind) {
    case 'no-majority':
      return {
        title: t('{region} is unavailable', { region }),
        line: noMajorityLine(world, alarm),
      };
    case 'forced':
      return {
        title: t('{region} has a forced leader', { region }),
        line: t('{store} serves no requests yet', { store: nodeName(alarm.leader.store) }),
      };
    case 'leaderless':
      return {
        title: t('{region} has no leader', { region }),
        line: t('{store} was the last one', { store: nodeName(alarm.lastLeader) }),
      };
    case 'impaired':
      return {
        title: t('{region} has a leader in trouble', { region }),
        line: IMPAIRMENTS[alarm.impairment](nodeName(alarm.leader.store)),
      };
    case 'electing': {
      const [{ store, campaign }] = alarm.candidates;
      return {
        title: t('{region} is electing a leader', { region }),
        line: t('{store} asks for votes in term {term}', {
          store: nodeName(store),
          term: commas(campaign.term),
        }),
      };
    }
    case 'rivals': {
      const store = nodeName(alarm.leader.store);
      const rival = nodeName(alarm.rivals[0].store);
      return {
        title: t('{region} has two leaders', { region }),
        line: alarm.isSameTerm
          ? t('{store} and {rival} in the same term', { store, rival })
          : t('{store} in the newer term, {rival} in an older one', { store, rival }),
      };
    }
    case 'old-lock':
      return {
        title: t('{region} has an old lock', { region }),
        line: t('{key}, expired {time} ago', {
          key: shown(alarm.key),
          time: duration(alarm.expiredFor),
        }),
      };
    case 'lag':
      return {
        title: t('{region}: {store} is {behind, plural, one {# entry} other {# entries}} behind', {
          region,
          store: nodeName(alarm.store),
          behind: alarm.behind,
        }),
        line: lagReason(world, alarm.store, alarm.leader),
      };
  }
  return assertNever(alarm);
}

export const IMPAIRMENTS: Readonly<Record<Impairment, (store: string) => string>> = {
  paused: (store) => t('{store} is paused', { store }),
  'cut-off': (store) => t('{store} reaches no majority', { store }),
  'disk-stuck': (store) => t('{store}’s disk is stuck', { store }),
  'disk-full': (store) => t('{store}’s disk is full', { store }),
  'disk-almost-full': (store) => t('{store}’s disk is almost full', { store }),
};

function noMajorityLine(world: World, alarm: Extract<Alarm, { kind: 'no-majority' }>): string {
  const { region, availability, alive, tooFewAlive } = alarm;
  if (!tooFewAlive) return troubleWords(world, missingVoters(world, [availability]));
  return t('{alive} of {voters} stores up, {needed} needed', {
    alive: alive.length,
    voters: availability.voters.length,
    needed: neededCount(majoritiesOf(membersIn(world, region))),
  });
}

function lagReason(world: World, follower: NodeId, leaderStore: NodeId): string {
  const link = world.links[linkKey(leaderStore, follower)];
  const leader = nodeName(leaderStore);
  if (link?.cut === true) return t('the link from {leader} is cut', { leader });
  if (link?.changed === true)
    return t('the link from {leader} takes {time}', { leader, time: duration(link.latency) });
  return t('the leader is {leader}', { leader });
}

/** With more Regions than this, no single one is mentioned. */
const MANY = 24;

/**
 * The headline of the picture: what is broken, or else what needs attention, or else what is going on. With `countsReplicas`,
 * a cluster at rest says how its replicas are spread.
 */
export function clusterSentence(
  world: World,
  alarms: readonly Alarm[],
  { countsReplicas = false } = {},
): string {
  const regions = mapRegions(world);
  if (regions.length === 0)
    return t('The cluster is starting. The stores are registering with PD.');
  const [smallest, ...larger] = groupsOf(world).toSorted((a, b) => a.length - b.length);
  if (smallest !== undefined && larger.length > 0) return partitionSentence(smallest);
  const down = downSentence(world);
  const split = down === null && regions.length <= MANY ? splitWords(world, regions, alarms) : null;
  if (split !== null) return split;
  const [first] = alarms;
  if (first === undefined) return calmWords(world, down, countsReplicas);
  if (alarms.length <= 3 && regions.length <= MANY)
    return paragraph([down, alarmSentence(world, first)]);
  const well = commas(regions.length - alarms.length);
  const all = commas(regions.length);
  const count = alarms.length;
  return paragraph([
    down,
    workWords(world) === null
      ? t('{well} of {all} Regions are quiet.', { well, all })
      : t('{well} of {all} Regions are fine.', { well, all }),
    t('{number} {count, plural, one {needs} other {need}} attention.', {
      number: capital(counted(count)),
      count,
    }),
  ]);
}

/** The headline while there is no alarm. `down` is the sentence about stores that are down. */
function calmWords(world: World, down: string | null, countsReplicas: boolean): string {
  const regions = mapRegions(world);
  const merge = down === null ? mergesInSight(world).at(-1) : undefined;
  if (merge !== undefined) return mergeSentence(merge);
  const [stranded] = withoutRoom(world.pd);
  if (stranded !== undefined) return paragraph([down, roomHeadline(stranded)]);
  if (down !== null) {
    // A Region raises no alarm before its first election.
    const areAllLed = regions.every(({ id }) => regionStatus(world, id).kind === 'led');
    return paragraph([down, areAllLed ? t('Every Region has a leader.') : null]);
  }
  return (
    transactionsSentence(world, transactionsInSight(world, world.at)) ??
    (countsReplicas ? spreadWords(world, regions) : null) ??
    workWords(world) ??
    t(
      '{count, plural, =1 {The only Region is quiet.} =2 {Both Regions are quiet.} other {All {number} Regions are quiet.}}',
      { count: regions.length, number: counted(regions.length) },
    )
  );
}

/** How evenly the stores share the replicas. Null while a load runs, because that is the news then. */
function spreadWords(world: World, regions: readonly MappedRegion[]): string | null {
  if (Object.values(world.clients).some(({ load }) => load !== null)) return null;
  const counts = storesOf(world)
    .filter((store) => storeStatus(world, store).kind !== 'retired')
    .map((store) => ({
      store,
      count: regions.filter(({ stores }) => stores.includes(store)).length,
    }));
  const least = Math.min(...counts.map(({ count }) => count));
  const most = Math.max(...counts.map(({ count }) => count));
  const emptiest = counts.filter(({ count }) => count === least).map(({ store }) => store);
  if (emptiest.length === 0) return null;
  return paragraph([
    least === most
      ? t('Each store holds {most, plural, one {# replica} other {# replicas}}.', { most })
      : t(
          '{stores} {count, plural, one {holds} other {hold}} {least, plural, =0 {no replica} one {# replica} other {# replicas}}, and the fullest store holds {most}.',
          { stores: nodeNames(emptiest), count: emptiest.length, least, most },
        ),
    operatorsSentence(world),
  ]);
}

/** What keeps the cluster busy. Null if nothing does. */
function workWords(world: World): string | null {
  const sentences = [
    ...clientSentences(world),
    hotSentence(world),
    operatorsSentence(world),
  ].filter((sentence) => sentence !== null);
  if (sentences.length === 0) return null;
  // A load alone says nothing about the Regions.
  return paragraph([...sentences, sentences.length === 1 ? t('No Region needs attention.') : null]);
}

function clientSentences(world: World): string[] {
  const clients = Object.values(world.clients);
  const loads = clients.flatMap(({ node, load }) =>
    load === null
      ? []
      : t('{client} runs a load: {load}.', { client: node, load: loadWords(load.load) }),
  );
  const waiting = clients.filter(({ open }) => open.length > 0).map(({ node }) => node);
  if (loads.length > 0 || waiting.length === 0) return loads;
  return [
    t('{clients} {count, plural, one {is} other {are}} waiting for an answer.', {
      clients: nodeNames(waiting),
      count: waiting.length,
    }),
  ];
}

function hotSentence({ pd, regions }: World): string | null {
  const hot = Object.entries(pd.flow)
    .filter(([id, flow]) => flow.hot && regions[Number(id)] !== undefined)
    .map(([id]) => id);
  const [region] = hot;
  if (region === undefined) return null;
  return hot.length > 1
    ? t('{number} Regions are hot.', { number: capital(counted(hot.length)) })
    : t('Region {region} is hot.', { region });
}

function operatorsSentence({ pd }: World): string | null {
  const changed = new Set(Object.values(pd.operators).map(({ plan }) => plan.regionId));
  const [region] = changed;
  if (region === undefined) return null;
  return changed.size > 1
    ? t('PD is changing {number} Regions.', { number: counted(changed.size) })
    : t('PD is changing Region {region}.', { region });
}

/** A split that is under way, if nothing but its own elections needs attention. */
function splitWords(
  world: World,
  regions: readonly MappedRegion[],
  alarms: readonly Alarm[],
): string | null {
  const [split] = splitsUnderWay(world, regions);
  if (split === undefined) return null;
  const { left, right, applied, late } = split;
  const isItsElection = ({ kind, region }: Alarm) =>
    kind === 'electing' && (region === left.id || region === right.id);
  if (!alarms.every(isItsElection)) return null;
  return paragraph([
    t('Regions {left} and {right} are splitting at {key}.', {
      left: left.id,
      right: right.id,
      key: right.from ?? '',
    }),
    t(
      '{done} {doneCount, plural, one {has} other {have}} applied the split, {late} {lateCount, plural, one {has} other {have}} not yet.',
      {
        done: nodeNames(applied),
        doneCount: applied.length,
        late: nodeNames(late),
        lateCount: late.length,
      },
    ),
  ]);
}

function alarmSentence(world: World, alarm: Alarm): string {
  const { region } = alarm;
  if (alarm.kind === 'rivals' && !alarm.isSameTerm)
    return t('Region {region} has two leaders in different terms. Only the newer one can commit.', {
      region,
    });
  const { title, line } = alarmWords(world, alarm, t('Region {region}', { region }));
  return t('{what}: {reason}.', { what: title, reason: line });
}

const partitionSentence = (smallestGroup: readonly NodeId[]): string =>
  t(
    '{count, plural, one {{stores} is cut off from every other store.} other {{stores} reach each other, but no other store.}}',
    { stores: nodeNames(smallestGroup), count: smallestGroup.length },
  );

function downSentence(world: World): string | null {
  const down = storesOf(world).filter((store) => {
    const { kind } = storeStatus(world, store);
    return kind === 'down' || kind === 'destroyed';
  });
  const [first] = down;
  if (first === undefined) return null;
  return down.length > 1
    ? t('{stores} are down.', { stores: nodeNames(down) })
    : t('{store} is down.', { store: longName(first) });
}
