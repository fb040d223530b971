// Describes what an operation was waiting for, as a clause for a “Why?” explanation.

import { t } from '../../../../language/translate.ts';
import type { RegionId } from '../../../../tikv/ids.ts';
import { hasManyRegions } from '../../../topics/cluster/selectors.ts';
import type { Query } from '../../../topics/journal/search.ts';
import { duration, nameIn, nodeName, shown } from '../../../state/format.ts';
import { leavesOf } from '../../../topics/trace/parts.ts';
import { awaitedWords } from '../../../topics/trace/span-words.ts';
import { lengthOf } from '../../../topics/trace/spans.ts';
import type { SpanCost, Trace, WaitReason } from '../../../topics/trace/trace.ts';
import { asSentence } from '../../../topics/wording/line.ts';
import type { LeaderGap } from '../replicas/leader-gaps.ts';
import type { PathSegment } from './path-segments.ts';
import { deliveryOf, type SendRecord } from '../../../topics/journal/calls.ts';
import { plainWriteOf } from '../../../topics/transactions/plain-writes.ts';

export const regionWords = ({ world }: Query, region: RegionId): string =>
  hasManyRegions(world) ? t('Region {region}', { region }) : t('the Region');

export function gapEffect(query: Query, gap: LeaderGap): string {
  const time = duration(lengthOf(gap));
  return t(
    '{region} {isOver, select, true {had} other {has had}} no {kind, select, vacant {leader} other {working leader}} for {time}',
    { region: regionWords(query, gap.region), isOver: gap.next !== null, kind: gap.kind, time },
  );
}

/** Completes "waited for …" for each kind of wait. Unlisted kinds use their label in the trace. */
const AWAITED: Readonly<Partial<Record<SpanCost, (name: string) => string>>> = {
  network: () => t('the network'),
  disk: () => t('a disk write'),
  queue: () => t('its earlier request to end'),
  paused: (node) => t('{node} to resume', { node }),
  answer: (node) => t('an answer from {node}', { node }),
  store: (node) => t('an answer from {node}', { node }),
  busy: (store) => t('its turn in {store}’s queue', { store }),
  room: (store) => t('room in {store}’s queue', { store }),
  majority: (store) => t('{store} to reach a majority', { store }),
  deposed: (store) => t('{store} after it had stepped down', { store }),
  transfer: () => t('a leader transfer that blocked writes'),
  apply: (store) => t('{store} to apply its log', { store }),
  lock: (key) => t('the lock on {key}', { key }),
};

/** Describes a wait as a clause. The caller passes `time`, because it may be the total of several similar waits. */
export function delayEffect({ world }: Query, segment: PathSegment, time: string): string {
  const { cost, nodes, facts, isOpen } = segment;
  const client = nameIn(world, segment.client);
  const nodeId = (cost === 'paused' ? nodes[0] : undefined) ?? segment.node;
  const node = nameIn(world, nodeId);
  if (cost === 'paused' && nodeId === segment.client)
    return t('{client} did nothing for {time}', { client, time });
  if (cost === 'backoff')
    return t('{client} paused for {time}, as its protocol requires', { client, time });
  if (cost === 'held')
    return t('{client} {isOpen, select, true {has held} other {held}} its commit for {time}', {
      client,
      isOpen,
      time,
    });
  if (cost === 'conflict') {
    const { error = '' } = facts;
    return t('{client} lost {time} by having to start over ({error})', { client, time, error });
  }
  if (cost === 'route')
    return t(
      '{client} {isOpen, select, true {has spent} other {spent}} {time} finding the right store',
      { client, isOpen, time },
    );
  if (facts.hidden === 'expired' || facts.hidden === 'latched')
    return t(
      '{client} spent {time} on retrying, after {node} had dropped its request as too late',
      { client, time, node },
    );
  if (cost === 'store' && facts.error !== undefined)
    return t('{client} lost {time} while {node} was not ready for the request', {
      client,
      time,
      node,
    });
  const name = facts.lock === undefined ? node : shown(facts.lock.key);
  const plain = facts.lock && plainWriteOf(world, facts.lock.startTs);
  const write =
    plain && t('{client}’s write of {key}', { client: nameIn(world, plain.client), key: name });
  return t('{client} {isOver, select, true {waited} other {has waited}} {time} for {awaited}', {
    client,
    isOver: !isOpen,
    time,
    awaited: write ?? AWAITED[cost]?.(name) ?? awaitedWords(cost as WaitReason),
  });
}

/** Says what the name of the blamed wait does not tell a newcomer. */
export function waitRemarks(trace: Trace, { cost, client }: PathSegment): string[] {
  if (cost === 'latch')
    return [t('A latch is a short-lived lock that makes the writes to one key take turns.')];
  const hasRetried = leavesOf(trace).some(
    (leaf) => leaf.cost === cost && leaf.facts.error === 'timed-out',
  );
  return cost === 'answer' && hasRetried
    ? [t('That includes the time that {client} spent retrying.', { client: nodeName(client) })]
    : [];
}

/** Describes one delay in a trace as a sentence. For a slow message or write, it names the link or disk. */
export function segmentWords(query: Query, segment: PathSegment): string {
  const { cost, isOpen } = segment;
  const time = duration(lengthOf(segment));
  const [from = '', to = ''] = segment.nodes.map((node) => nameIn(query.world, node));
  if (cost === 'disk') return t('{node}’s disk took {time} for a write.', { node: from, time });
  const record = query.records.numbered(segment.n);
  if (cost === 'answer' && record?.event.type === 'client/backed-off') {
    const node = nameIn(query.world, segment.node);
    return t('{from} spent {time} on retrying, after {node} had not answered.', {
      from,
      time,
      node,
    });
  }
  if (cost !== 'network') return asSentence(delayEffect(query, segment, time));
  const hasArrived =
    record !== null && deliveryOf(query, record as SendRecord, segment.to) !== null;
  return t(
    'A message from {from} to {to} {state, select, open {has been on its way for} arrived {took} other {had not arrived after}} {time}.',
    { from, to, state: isOpen ? 'open' : hasArrived ? 'arrived' : 'late', time },
  );
}
