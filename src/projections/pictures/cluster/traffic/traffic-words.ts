// Puts traffic measurements into words for the picture, for print and for screen readers.

import { t } from '../../../../language/translate.ts';
import { nodeName, series } from '../../../state/format.ts';
import type { StoreCounts } from '../../../state/traffic.ts';
import { loadWords } from '../../../topics/clients/request-words.ts';
import type { Remark } from '../parts.ts';
import type { Sender, StoreTraffic, TrafficPicture } from '../traffic-picture.ts';

export const perSecond = (rate: number): string => t('{rate}/s', { rate });

export const percentWords = (percent: number): string => t('{percent}%', { percent });

export const waitingWords = (count: number): string =>
  t('{count, plural, one {# waits} other {# wait}}', { count });

/** Returns alternative labels for the number of requests served per second, the longest first. */
export const servesWordings = (rate: number): string[] => [
  t('serves {rate} a second', { rate }),
  t('serves {rate}/s', { rate }),
  perSecond(rate),
];

/**
 * Returns alternative labels for the replication rate, the longest first. The last is empty, because a bare number
 * would be mistaken for the rate of requests served.
 */
export const copiesWordings = (rate: number): string[] => [
  t('copies {rate} a second', { rate }),
  t('copies {rate}/s', { rate }),
  '',
];

/**
 * Returns alternative labels for a store's workload. If the store has a utilization bar, they name the kinds of work in
 * it. Otherwise they give the request rate. A store that rejects requests gets a warning instead.
 */
export function workRemarks(
  { served, copied, refused }: StoreTraffic,
  hasBar: boolean,
  current: StoreCounts | undefined,
): Remark[] {
  if (refused > 0)
    return ['ServerIsBusy', t('full')].map((words) => ({ kind: 'refused', words, tone: 'fault' }));
  const parts = [...(served > 0 ? [t('serving')] : []), ...(copied > 0 ? [t('copying')] : [])];
  const work = parts.length > 0 ? [series(parts)] : afterIdleSecond(current);
  const wordings = hasBar ? work : servesWordings(served).slice(1);
  return wordings.map((words) => ({ kind: hasBar ? 'work' : 'rate', words, tone: 'plain' }));
}

/**
 * Returns labels for a store that was idle in the last full second. It may have started working since, so this checks
 * the current second's counts before it says “idle”.
 */
function afterIdleSecond(current: StoreCounts | undefined): string[] {
  if (current?.serving) return [t('starts serving'), t('serving')];
  return current?.copying ? [t('starts copying'), t('copying')] : [t('idle')];
}

export function senderWords({ client, status, load, isRunning }: Sender): string {
  if (status === 'paused') return t('{client} is paused, and sends nothing', { client });
  if (status !== 'up') return t('{client} is down, and sends nothing', { client });
  return load !== null && isRunning
    ? t('Clients send {load}', { load: loadWords(load) })
    : t('Clients send no traffic');
}

export const costWordings = (cost: number): string[] => [
  t(
    'Loom assumes that a request costs {cost} ms, and a copy half of that. The trends carry over to TiKV, but the numbers do not.',
    { cost },
  ),
  t('The costs are Loom’s assumption: the trends carry over to TiKV, but the numbers do not.'),
  t('Costs are assumed. Only trends carry over to TiKV.'),
];

export const storeWords = (store: string, traffic: StoreTraffic): string =>
  series([
    t('{store}: {busy}% busy ({serving}% serving, {copying}% copying)', {
      store: nodeName(store),
      busy: traffic.busy,
      serving: traffic.serving,
      copying: traffic.copying,
    }),
    t('{count, plural, one {# request waits} other {# requests wait}}', { count: traffic.waiting }),
    ...(traffic.refused > 0
      ? [t('{rate} a second get ServerIsBusy', { rate: traffic.refused })]
      : []),
  ]);

export const trafficText = ({ sender, cost, stores }: TrafficPicture): string[] => [
  ...(sender ? [senderWords(sender)] : []),
  ...(cost > 0 ? Object.entries(stores).map(([store, it]) => storeWords(store, it)) : []),
  ...(cost > 0 ? costWordings(cost).slice(0, 1) : []),
];
