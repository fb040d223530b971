// The wait that cost an operation the most, as the second half of a sentence.

import { t } from '../../language/translate.ts';
import type { Micros, RegionId } from '../../tikv/ids.ts';
import { hasManyRegions } from '../cluster/questions.ts';
import { duration, nameIn, seconds, shown } from '../state/format.ts';
import type { Delay } from './delays.ts';
import type { LeaderGap } from './leader-gaps.ts';
import type { Asked } from '../journal/search.ts';
import { awaitedWords } from '../trace/span-words.ts';
import { lengthOf } from '../trace/spans.ts';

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

/** `spent` is the time of all waits like this one. */
export function delayEffect({ world }: Asked, delay: Delay, spent: Micros): string {
  const { cost, nodes, facts, isOpen } = delay;
  const client = nameIn(world, delay.client);
  const node = nameIn(world, (cost === 'paused' ? null : delay.node) ?? nodes[0] ?? delay.client);
  const time = seconds(spent);
  const waited = (awaited: string): string =>
    t('{client} {isOver, select, true {waited} other {has waited}} {time} for {awaited}', {
      client,
      isOver: !isOpen,
      time,
      awaited,
    });
  switch (cost) {
    case 'paused':
      return nodes[0] === delay.client
        ? t('{client} did nothing for {time}', { client, time })
        : waited(t('{node} to resume', { node }));
    case 'network':
      return waited(t('the network'));
    case 'disk':
      return waited(t('a disk write'));
    case 'answer':
    case 'store':
      return waited(t('an answer from {node}', { node }));
    case 'majority':
      return waited(t('{store} to reach a majority', { store: node }));
    case 'apply':
      return waited(t('{store} to apply its log', { store: node }));
    case 'lock':
      return waited(
        facts.lock ? t('the lock on {key}', { key: shown(facts.lock.key) }) : t('a lock'),
      );
    case 'conflict':
      return t('{client} lost {time} by having to start over', { client, time });
    case 'route':
      return t(
        '{client} {isOpen, select, true {has spent} other {spent}} {time} finding the right store',
        { client, isOpen, time },
      );
    case 'queue':
      return waited(t('its earlier request to end'));
    case 'backoff':
      return t('{client} paused for {time}, as its protocol requires', { client, time });
    default:
      return waited(awaitedWords(cost));
  }
}
