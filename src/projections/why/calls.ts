// Each call of an operation as the journal has it: when it left, when it arrived, and what came back.

import { sameId } from '../../sim/record-id.ts';
import { microsOf } from '../../tikv/config.ts';
import { isPdNode, type Micros, type NodeId, type RegionId } from '../../tikv/ids.ts';
import type { Course } from './operations.ts';
import { callId, callOf, replyTo } from './requests.ts';
import { during, type Asked, type RecordOf, type Span } from '../journal/search.ts';
import { settingAt } from './settings.ts';

/** It lasts until its answer arrives, or the client stops waiting. */
export interface Call extends Span {
  readonly sent: RecordOf<'network/sent'>;
  readonly node: NodeId;
  /** Null for a call to PD. */
  readonly region: RegionId | null;
  readonly arrivedAt: Micros | null;
  /** When the answer left. It is null if none reached the client. */
  readonly repliedAt: Micros | null;
  readonly refusal: RecordOf<'raftstore/request-refused'> | null;
  /** The client's decision to try again after it got no answer. */
  readonly givenUp: RecordOf<'client/backed-off'> | null;
  /** It took longer than a call does in a healthy cluster with these settings. */
  readonly isSlow: boolean;
}

export const hasFailed = ({ refusal, givenUp }: Call): boolean =>
  refusal !== null || givenUp !== null;

/** The calls to stores and to PD, oldest first. */
export function callsOf(asked: Asked, course: Course, client: NodeId): Call[] {
  const { span, routes } = course;
  const toStores = routes.flatMap((routed) => {
    const sent = callOf(asked, routed);
    return sent === null ? [] : [callFrom(asked, course, sent, routed.event.regionId)];
  });
  // The journal does not say which operation asked PD, but one that waits for a store is not asking.
  const toPd = during(
    asked,
    'network/sent',
    span,
    ({ at, event }) =>
      event.from === client &&
      isPdNode(event.to) &&
      at < span.to &&
      !toStores.some(({ from, to }) => from <= at && at < to),
  ).map((sent) => callFrom(asked, course, sent, null));
  return [...toStores, ...toPd].toSorted((a, b) => a.sent.n - b.sent.n);
}

function callFrom(
  asked: Asked,
  { span, waits }: Course,
  sent: RecordOf<'network/sent'>,
  region: RegionId | null,
): Call {
  const { from: client, to: node } = sent.event;
  const failure = waits.find(
    ({ n, event: { error } }) => n > sent.n && 'node' in error && error.node === node,
  );
  const reply = replyTo(asked, sent, failure?.at ?? span.to);
  const awaited = { from: sent.at, to: reply?.arrivedAt ?? failure?.at ?? span.to };
  const [arrival] = during(asked, 'network/delivered', awaited, ({ event }) =>
    sameId(event.sent, sent.id),
  );
  const [refusal = null] = during(
    asked,
    'raftstore/request-refused',
    awaited,
    ({ event }) => event.client === client && event.request === callId(sent),
  );
  return {
    ...awaited,
    sent,
    node,
    region,
    arrivedAt: arrival?.at ?? null,
    repliedAt: reply?.sent.at ?? null,
    refusal: reply === null ? null : refusal,
    givenUp: reply === null ? (failure ?? null) : null,
    isSlow: awaited.to - awaited.from > longestUsual(asked, sent.at, region === null ? 2 : 4),
  };
}

/** A write crosses the network four times and waits for up to two disk writes. A call to PD crosses it twice. */
export function longestUsual(asked: Asked, at: Micros, trips: number): Micros {
  const trip = settingAt(asked, 'network.latency', at) + settingAt(asked, 'network.jitter', at);
  const sync = settingAt(asked, 'disk.fsync', at) + settingAt(asked, 'disk.fsync-jitter', at);
  return microsOf(trips * trip + 3 * sync);
}
