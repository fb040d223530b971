// Words what needs attention: a title and a line for each alarm.

import { assertNever } from '../../../base/assert.ts';
import { t } from '../../../language/translate.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import type { Alarm, AlarmKind } from './alarms.ts';
import { membersIn } from '../cluster/questions.ts';
import type { Impairment } from './region-status.ts';
import { commas, duration, nodeName, shown } from '../../state/format.ts';
import { majoritiesOf } from '../../state/membership.ts';
import { linkKey, type World } from '../../state/world.ts';
import { missingVoters, troubleWords } from './outage-words.ts';
import { neededCount } from '../raft/quorum-words.ts';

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

const IMPAIRMENTS: Readonly<Record<Impairment, (store: string) => string>> = {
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
