// What needs attention: a title and a line for each alarm, and one sentence over the whole picture.

import { mergesInSight } from '../facts/merge.ts';
import { mergeSentence } from './merge-words.ts';
import { transactionsInSight } from '../facts/transaction.ts';
import { transactionsSentence } from './txn-sentence.ts';
import { assertNever } from '../../base/assert.ts';
import type { RegionId } from '../../tikv/ids.ts';
import type { Alarm, AlarmKind } from '../facts/alarms.ts';
import { loadWords } from './request-words.ts';
import { majoritiesOf } from '../state/membership.ts';
import { withoutRoom } from '../state/pd.ts';
import { membersIn, storesOf } from '../facts/questions.ts';
import { groupsOf, mapRegions, splitsUnderWay, type MappedRegion } from '../facts/region-map.ts';
import { linkKey, type StableWorld, type World } from '../state/world.ts';
import {
  capital,
  clock,
  commas,
  counted,
  duration,
  longName,
  nodeName,
  nodeNames,
  shown,
} from '../state/format.ts';
import { roomHeadline } from './operator-words.ts';
import { neededCount } from './quorum-words.ts';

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

/** `name`: what the Region is called, `R5` or `Region 5`. */
export function alarmWords(world: World, alarm: Alarm, name = `R${alarm.region}`): AlarmWords {
  const store = alarm.store === null ? 'No store' : nodeName(alarm.store);
  const other = alarm.other === null ? null : nodeName(alarm.other);
  switch (alarm.kind) {
    case 'unavailable': {
      const region = mapRegions(world).find(({ id }) => id === alarm.region);
      const of = region?.voters.length ?? 0;
      const needs = neededCount(majoritiesOf(membersIn(world, alarm.region)));
      return {
        title: `${name} is unavailable`,
        line: `${alarm.count} of ${of} stores up, ${needs} needed`,
      };
    }
    case 'leaderless':
      return {
        title: `${name} has no leader`,
        line: other === null ? 'no election yet' : `${other} was the last one`,
      };
    case 'election':
      return {
        title: `${name} is electing a leader`,
        line: `${store} asks for votes in term ${commas(alarm.count)}`,
      };
    case 'two-leaders':
      return {
        title: `${name} has two leaders`,
        line: `${store} in the newer term, ${other ?? ''} in an older one`,
      };
    case 'old-lock': {
      const key = alarm.key === null ? '' : `${shown(alarm.key)}, `;
      return {
        title: `${name} has an old lock`,
        line: `${key}expired ${duration(alarm.count)} ago`,
      };
    }
    case 'lag':
      return {
        title: `${name}: ${store} is ${commas(alarm.count)} entries behind`,
        line: lagReason(world, alarm),
      };
  }
  return assertNever(alarm.kind);
}

function lagReason(world: World, { store, other }: Alarm): string {
  if (store === null || other === null) return '';
  const link = world.links[linkKey(other, store)];
  if (link?.cut === true) return `the link from ${nodeName(other)} is cut`;
  if (link?.changed === true)
    return `the link from ${nodeName(other)} takes ${duration(link.latency)}`;
  return `the leader is ${nodeName(other)}`;
}

/** One sentence over the picture: what is broken, else what needs attention, else what is going on, or that all is quiet. */
export function weaveSentence(world: World, alarms: readonly Alarm[]): string {
  const mapped = mapRegions(world);
  const regions = mapped.length;
  if (regions === 0) return 'The cluster is starting. The stores are registering with PD.';
  const torn = groupsOf(world);
  if (torn.length > 1) return tearWords(torn);
  const down = downStores(world);
  const before = down === null ? '' : `${down} `;
  const split = down === null && regions <= MANY ? splitWords(world, mapped, alarms) : null;
  if (split !== null) return split;
  const merge = down === null && alarms.length === 0 ? mergesInSight(world).at(-1) : undefined;
  if (merge !== undefined) return mergeSentence(merge);
  const [first] = alarms;
  const work = workWords(world);
  if (first === undefined) {
    const [waits] = withoutRoom(world.pd);
    if (waits !== undefined) return `${before}${roomHeadline(waits)}`;
    if (down !== null) return `${before}Every Region has a leader.`;
    const under = transactionsInSight(world, world.at);
    return transactionsSentence(world, under) ?? work ?? quietWords(regions);
  }
  if (alarms.length > 3 || regions > MANY) {
    const well = `${commas(regions - alarms.length)} of ${commas(regions)} Regions are ${work === null ? 'quiet' : 'fine'}.`;
    const few = `${capital(counted(alarms.length))} ${alarms.length === 1 ? 'needs' : 'need'} attention.`;
    return `${before}${well} ${few}`;
  }
  return `${before}${alarmSentence(world, first)}`;
}

/** With more Regions than this, no single one is mentioned. */
const MANY = 24;

function quietWords(regions: number): string {
  if (regions === 1) return 'The only Region is quiet.';
  return regions === 2 ? 'Both Regions are quiet.' : `All ${counted(regions)} Regions are quiet.`;
}

/** What keeps the cluster busy; null: nothing does. */
function workWords(world: World): string | null {
  const parts: string[] = [];
  for (const { node, load } of Object.values(world.clients))
    if (load !== null) parts.push(`${node} runs a load: ${loadWords(load.load)}.`);
  const waiting = Object.values(world.clients).filter(
    ({ load, open }) => load === null && open.length > 0,
  );
  if (parts.length === 0 && waiting.length > 0)
    parts.push(
      `${nodeNames(waiting.map(({ node }) => node))} ${waiting.length === 1 ? 'is' : 'are'} waiting for an answer.`,
    );
  const hot = Object.entries(world.pd.flow).filter(
    ([id, flow]) => flow.hot && world.regions[Number(id)] !== undefined,
  );
  if (hot.length > 0)
    parts.push(
      hot.length === 1
        ? `Region ${hot[0]?.[0]} is hot.`
        : `${capital(counted(hot.length))} Regions are hot.`,
    );
  const moved = [...new Set(Object.values(world.pd.operators).map(({ plan }) => plan.regionId))];
  if (moved.length > 0)
    parts.push(
      moved.length === 1
        ? `PD is changing Region ${moved[0]}.`
        : `PD is changing ${counted(moved.length)} Regions.`,
    );
  // A load alone says nothing about the Regions.
  if (parts.length === 1) parts.push('No Region needs attention.');
  return parts.length === 0 ? null : parts.join(' ');
}

/** A split that is under way, if nothing but its own elections needs attention. */
function splitWords(
  world: World,
  regions: readonly MappedRegion[],
  alarms: readonly Alarm[],
): string | null {
  const [split] = splitsUnderWay(world, regions);
  if (split === undefined) return null;
  const parts = [split.left.id, split.right.id];
  const own = ({ kind, region }: Alarm) => kind === 'election' && parts.includes(region);
  if (!alarms.every(own)) return null;
  const { left, right, applied, late } = split;
  const have = `${nodeNames(applied)} ${applied.length === 1 ? 'has' : 'have'} applied the split`;
  const not = `${nodeNames(late)} ${late.length === 1 ? 'has' : 'have'} not yet`;
  return `Regions ${left.id} and ${right.id} are splitting at ${right.from}. ${have}, ${not}.`;
}

function alarmSentence(world: World, alarm: Alarm): string {
  const name = `Region ${alarm.region}`;
  if (alarm.kind === 'two-leaders')
    return `${name} has two leaders in different terms. Only the newer one can commit.`;
  const { title, line } = alarmWords(world, alarm, name);
  return `${title}: ${line}.`;
}

function tearWords(groups: readonly (readonly string[])[]): string {
  const [small] = groups.toSorted((a, b) => a.length - b.length);
  if (small === undefined) return '';
  return small.length === 1
    ? `${nodeNames(small)} is cut off from every other store.`
    : `${nodeNames(small)} reach each other, but no other store.`;
}

function downStores(world: World): string | null {
  const down = storesOf(world).filter((store) => {
    const status = world.nodes[store]?.status;
    return status === 'down' || status === 'destroyed';
  });
  const [one] = down;
  if (one === undefined) return null;
  return down.length === 1 ? `${longName(one)} is down.` : `${nodeNames(down)} are down.`;
}

/** Of a store that is down or paused: `down`, `since 11.9`. */
export function outWords(world: StableWorld, store: string): readonly [string, string] | null {
  const node = world.nodes[store];
  if (node === undefined || node.status === 'up') return null;
  return [node.status, `since ${clock(node.since).slice(0, -2)}`];
}
