// Puts traffic measurements into words for the picture, for print and for screen readers.

import { paragraph, t } from '../../../../language/translate.ts';
import { SECOND, type Micros } from '../../../../tikv/ids.ts';
import { nodeName, series, shown } from '../../../state/format.ts';
import type { StoreCounts } from '../../../state/traffic.ts';
import { loadWords } from '../../../topics/clients/request-words.ts';
import { asSentence } from '../../../topics/wording/line.ts';
import type { Remark } from '../parts.ts';
import type { KeyWaits, TrafficSender, StoreTraffic, TrafficPicture } from '../traffic-picture.ts';

export const perSecond = (rate: number): string => t('{rate}/s', { rate });

export const percentWords = (percent: number): string => t('{percent}%', { percent });

export const waitingWords = (count: number): string =>
  t('{count, plural, one {# waits} other {# wait}}', { count });

/** A queue at least this long is labeled with its length. In a shorter one, the dots can be counted at a glance. */
export const COUNTED = 3;

/** Returns alternative labels for the writes waiting on a key. The last label leaves out the key's name. */
export const keyWaitWordings = ({ count, key }: KeyWaits): string[] =>
  key === null
    ? [t('{count} wait for keys', { count })]
    : [
        t('{count, plural, one {# waits} other {# wait}} for {key}', { count, key: shown(key) }),
        t('{count, plural, one {# waits} other {# wait}} for a key', { count }),
      ];

/** Returns alternative labels for the requests that clients skip, longest first. */
export const skippedWordings = (rate: number): [long: string, short: string] => [
  t('{rate} a second skipped', { rate }),
  t('{rate}/s skipped', { rate }),
];

export const skipReason = (): string =>
  t('Clients skip a request while too many of their earlier ones are still unanswered.');

/** Returns alternative labels for the number of requests served per second, longest first. */
export const servesWordings = (rate: number): string[] => [
  t('serves {rate} a second', { rate }),
  t('serves {rate}/s', { rate }),
  perSecond(rate),
];

/**
 * Labels for the replication rate, longest first. The last is empty, because a bare number would be mistaken for the
 * request rate.
 */
export const copiesWordings = (rate: number): string[] => [
  t('copies {rate} a second', { rate }),
  t('copies {rate}/s', { rate }),
  '',
];

/**
 * Returns alternative labels for a store's workload. With a utilization bar, they name the kinds of work in the bar.
 * Without one, no queue is drawn, so they give the number of writes waiting on a key, or else the request rate. A store
 * that is rejecting requests gets a warning instead.
 */
export function workRemarks(
  { served, copied, refused, keyWaits }: StoreTraffic,
  hasBar: boolean,
  current: StoreCounts | undefined,
): Remark[] {
  if (refused > 0)
    return ['ServerIsBusy', t('full')].map((words) => ({ kind: 'refused', words, tone: 'fault' }));
  const parts = [...(served > 0 ? [t('serving')] : []), ...(copied > 0 ? [t('copying')] : [])];
  const work = parts.length > 0 ? [series(parts)] : idleWordings(current);
  const numbers =
    keyWaits.count >= COUNTED
      ? [...keyWaitWordings(keyWaits), waitingWords(keyWaits.count)]
      : servesWordings(served).slice(1);
  const wordings = hasBar ? work : numbers;
  return wordings.map((words) => ({ kind: hasBar ? 'work' : 'rate', words, tone: 'plain' }));
}

/** Below this much CPU time, a store has only handled a stray request and is still described as nearly idle. */
const LITTLE_WORK: Micros = SECOND / 10;

/**
 * Returns labels for a store that was idle in the last full second. It may have started working since, so this checks
 * the current second's counts before it says “idle”.
 */
function idleWordings(current: StoreCounts | undefined): string[] {
  const { serving = 0, copying = 0 } = current ?? {};
  if (serving + copying === 0) return [t('idle')];
  if (serving + copying < LITTLE_WORK) return [t('nearly idle')];
  return serving > 0 ? [t('starts serving'), t('serving')] : [t('starts copying'), t('copying')];
}

export function senderWords({ client, status, load, isRunning }: TrafficSender): string {
  if (status === 'paused') return t('{client} is paused, and sends nothing', { client });
  if (status !== 'up') return t('{client} is down, and sends nothing', { client });
  return load !== null && isRunning
    ? t('Clients want {load}', { load: loadWords(load) })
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

export function storeWords(store: string, traffic: StoreTraffic): string {
  const { busy, serving, copying, waiting, keyWaits, refused } = traffic;
  return series([
    t('{store}: {busy}% busy ({serving}% serving, {copying}% copying)', {
      store: nodeName(store),
      busy,
      serving,
      copying,
    }),
    t('{count, plural, one {# request waits} other {# requests wait}}', { count: waiting }),
    ...(keyWaits.count > 0 ? keyWaitWordings(keyWaits).slice(0, 1) : []),
    ...(refused > 0 ? [t('{rate} a second get ServerIsBusy', { rate: refused })] : []),
  ]);
}

export const trafficText = ({ sender, cost, stores }: TrafficPicture): string[] => [
  ...(sender ? [senderWords(sender)] : []),
  ...(sender?.skipped
    ? [paragraph([asSentence(skippedWordings(sender.skipped)[0]), skipReason()])]
    : []),
  ...Object.entries(stores).flatMap(([store, traffic]) => {
    if (cost > 0) return storeWords(store, traffic);
    const [waits = ''] = keyWaitWordings(traffic.keyWaits);
    return traffic.keyWaits.count > 0
      ? t('{store}: {waits}', { store: nodeName(store), waits })
      : [];
  }),
  ...(cost > 0 ? costWordings(cost).slice(0, 1) : []),
];
