// The wait that cost an operation the most, as the second half of a sentence.

import { t } from '../../language/translate.ts';
import type { Micros, RegionId } from '../../tikv/ids.ts';
import { hasManyRegions } from '../cluster/questions.ts';
import { duration, nameIn, nodeName, seconds, shown } from '../state/format.ts';
import type { Delay, Journey } from './delays.ts';
import type { LeaderGap } from './leader-gaps.ts';
import type { Asked } from '../journal/search.ts';
import { lengthOf } from './time-bar.ts';

export const regionWords = ({ world }: Asked, region: RegionId): string =>
  hasManyRegions(world) ? t('Region {region}', { region }) : t('the Region');

export function gapEffect(asked: Asked, gap: LeaderGap): string {
  const time = duration(lengthOf(gap));
  const region = regionWords(asked, gap.region);
  const isOver = gap.next !== null;
  if (gap.kind === 'vacant')
    return t('{region} {isOver, select, true {had} other {has had}} no leader for {time}', {
      region,
      isOver,
      time,
    });
  return t('{region} {isOver, select, true {had} other {has had}} no working leader for {time}', {
    region,
    isOver,
    time,
  });
}

/** `spent` is the time of the bar's part. */
export function delayEffect(asked: Asked, journey: Journey, delay: Delay, spent: Micros): string {
  if (delay.gap !== undefined) return gapEffect(asked, delay.gap);
  const client = nodeName(journey.client);
  const node = nameIn(asked.world, delay.node ?? journey.client);
  const time = seconds(spent);
  const isOver = journey.ended !== null || journey.span.to < asked.world.at;
  const waited = (awaited: string): string =>
    t('{client} {isOver, select, true {waited} other {has waited}} {time} for {awaited}', {
      client,
      isOver,
      time,
      awaited,
    });
  switch (delay.kind) {
    case 'paused':
      return t('it did nothing for {time}', { time });
    case 'recovery':
      return waited(t('an unsafe recovery'));
    case 'pd':
      return waited(t('PD'));
    case 'leader':
    case 'majority':
      return waited(t('{store} to reach a majority', { store: node }));
    case 'lock':
      return waited(lockWords(delay));
    case 'disk':
      return waited(t('a disk write'));
    case 'link':
    case 'store':
      return waited(t('an answer from {node}', { node }));
    case 'full':
      return waited(t('disk space'));
    case 'merge':
      return waited(t('the merge to end'));
    case 'region':
      return t(
        '{client} {isOver, select, true {spent} other {has spent}} {time} finding the key’s Region',
        { client, isOver, time },
      );
    case 'conflict':
      return t('{client} had to start over after a conflict', { client });
    case 'queue':
      return waited(t('its earlier request to end'));
    case 'network':
      return t('{client} spent {time} on round trips', { client, time });
    case 'retry':
      return t(
        '{client} {isOver, select, true {spent} other {has spent}} {time} finding the leader',
        { client, isOver, time },
      );
  }
}

function lockWords({ causes: [locked] }: Delay): string {
  const event = locked?.record.event;
  return event !== undefined && 'key' in event
    ? t('the lock on {key}', { key: shown(event.key) })
    : t('a lock');
}
