// What a root led to, as the second half of a sentence. It is written from the kinds and records of the causes on the way.

import { t } from '../../language/translate.ts';
import { isPdNode } from '../../tikv/ids.ts';
import type { Asked } from '../journal/search.ts';
import { planWords } from '../pd/operator-words.ts';
import { nameIn, nodeName, shown } from '../state/format.ts';
import { isWhole, type Cause, type CauseKind } from './cause.ts';
import { lastElection, splitVotes } from './elections.ts';
import { commandOf } from './suspects.ts';

/** The effect that is nearest to the question. Null if no cause on the way says more than the question does. */
export function effectAlong(asked: Asked, path: readonly Cause[]): string | null {
  const [first] = path;
  if (first?.kind === 'elected' && path.some(({ kind }) => kind === 'recovery-stage'))
    return t('an unsafe recovery made {node} the leader', { node: nodeName(first.record.id.node) });
  for (const cause of path) {
    const effect =
      cause.gist?.effect ??
      EFFECTS[cause.kind]?.(cause, nameIn(asked.world, cause.record.id.node), asked);
    if (effect) return effect;
  }
  return null;
}

/** `node` is where the cause's record was made. */
type Effect = (cause: Cause, node: string, asked: Asked) => string | null;

const storeIn = ({ details: [store] }: Cause, otherwise: string): string =>
  typeof store === 'string' ? nodeName(store) : otherwise;

const EFFECTS: Readonly<Partial<Record<CauseKind, Effect>>> = {
  'messages-lost': ({ details: [count = 1] }) =>
    t('it lost {count, plural, one {# message} other {# messages}}', { count }),
  'disk-wait': (cause, node) =>
    t('{store} had to wait for its disk', { store: storeIn(cause, node) }),
  campaign: ({ because }, store) =>
    because().some((each) => commandOf(each)?.type === 'campaign')
      ? null
      : t('{store} started an election', { store }),
  elected: electedEffect,
  'stepped-down': ({ record }, node) =>
    isPdNode(record.id.node)
      ? t('{node} stopped leading PD', { node })
      : t('{node} stepped down', { node }),
  'lease-wait': (_, member) => t('{member} had to wait for the old lease to end', { member }),
  'no-majority': (cause, node) =>
    cause.details.length === 1
      ? t('{store} had to wait for its own disk', { store: storeIn(cause, node) })
      : t('{store} had to wait for a majority', { store: storeIn(cause, node) }),
  appended: appendedEffect,
  replaced: ({ details: [index = 0] }, store) =>
    t('{store} could not commit entry {index} before another leader replaced it', { store, index }),
  behind: (cause, node) => t('{store} had to catch up', { store: storeIn(cause, node) }),
  waited: (_, client) => t('{client} had to wait', { client }),
  refused: (_, store) => t('{store} turned the request away', { store }),
  'no-route': () => t('PD could not say where the key was'),
  'earlier-failure': () => t('the transaction had already failed'),
  locked: ({ record: { event } }) =>
    'key' in event ? t('{key} was still locked', { key: shown(event.key) }) : null,
  'held-up': (_, client) => t('{client} could not finish its transaction', { client }),
  conflict: ({ details: [key] }) =>
    typeof key === 'string'
      ? t('that transaction got to {key} first', { key: shown(key) })
      : t('there was a deadlock'),
  'rolled-back': (_, client) =>
    t('{client} found this transaction’s lock expired and rolled it back', { client }),
  operator: ({ act }) =>
    act?.type !== 'operator' || act.plan.reason.type === 'asked'
      ? null
      : t('PD planned to {operation}', { operation: planWords(act.plan.regionId, act.plan.steps) }),
  'region-changed': regionEffect,
  frozen: ({ record: { event } }) =>
    event.type === 'raftstore/merge-prepared'
      ? t('Region {region} was frozen for a merge', { region: event.region })
      : null,
  unreported: () => t('PD had to wait for a store’s report'),
  'slow-store': () => t('PD evicted the store as slow'),
  'recovery-wait': ({ details: [region = 0] }) =>
    t('Region {region} had to wait for an unsafe recovery', { region }),
  'recovery-effect': () => t('an unsafe recovery changed the Region'),
  'region-given-up': ({ details: [region = 0] }) =>
    t('the unsafe recovery gave up Region {region}', { region }),
  'lost-entry': ({ details: [, index = 0] }) =>
    t('the unsafe recovery lost entry {index}, which no survivor had', { index }),
};

function electedEffect({ record }: Cause, node: string, asked: Asked): string {
  const { event } = record;
  if (event.type === 'raftstore/leader-forced') return t('{node} forced its leadership', { node });
  if (event.type !== 'raft/became-leader') return t('{node} took over', { node });
  const before = lastElection(asked, event.region, record);
  if (splitVotes(asked, { ...record, event }, { from: before?.at ?? 0, to: record.at }).length > 0)
    return t('{node} won the election after a split vote', { node });
  return before === null && isWhole(asked)
    ? t('{node} won the Region’s first election', { node })
    : t('{node} won the next election', { node });
}

function appendedEffect({ record: { event }, details }: Cause, store: string): string {
  if (event.type === 'raftstore/proposed' || event.type === 'raftstore/admin-proposed')
    return t('{store} appended it as entry {index}', { store, index: event.index });
  return t('{store} began its term with the empty entry {index}', {
    store,
    index: details[0] ?? 0,
  });
}

function regionEffect({ record: { event } }: Cause): string | null {
  switch (event.type) {
    case 'raftstore/region-split':
      return t('Region {region} split', { region: event.region });
    case 'raftstore/region-merged':
      return t('Region {source} was merged into Region {target}', {
        source: event.source.id,
        target: event.region,
      });
    case 'raftstore/merge-rolled-back':
      return t('the merge of Region {region} was rolled back', { region: event.region });
    case 'raftstore/region-changed':
      return t('the replicas of Region {region} changed', { region: event.region });
    default:
      return null;
  }
}
