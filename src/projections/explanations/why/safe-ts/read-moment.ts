// Explains why a stale read saw a different point in time than it asked for. The client takes PD's last timestamp, adds
// the time elapsed on its own clock, and subtracts the requested staleness. The result is therefore off if the client's
// clock is wrong, or if PD's timestamps did not keep pace with time.

import { t } from '../../../../language/translate.ts';
import { microsOf } from '../../../../tikv/config.ts';
import type { Micros, NodeId } from '../../../../tikv/ids.ts';
import { physicalOf } from '../../../../tikv/mvcc/timestamp.ts';
import { duration, nameIn } from '../../../state/format.ts';
import { during, having, last, latest } from '../../../topics/journal/search.ts';
import type { Query, Limit, RecordOf } from '../../../topics/journal/search.ts';
import { deliveryOf, type SendRecord } from '../../../topics/journal/calls.ts';
import type { OpLifetime } from '../../../topics/trace/critical-path.ts';
import { isStaleRead } from '../../../topics/transactions/staleness.ts';
import { withClaims, effectCause, type Cause } from '../answer/cause.ts';
import { commandBehind, outages } from '../causes/obstacles.ts';
import { pdOutages } from '../causes/pd-leadership.ts';
import type { JournalRecord } from '../../../../sim/record.ts';
import { settingAt } from '../../../topics/cluster/past-settings.ts';

type StaleTsRecord = RecordOf<'client/stale-ts-chosen'>;

export interface ReadShift {
  /** The point in time that the client meant to read at. */
  readonly wanted: Micros;
  readonly cause: Cause;
}

const timeIn = (ts: number): Micros => microsOf(physicalOf(ts));

/**
 * Converts the read's timestamp to simulated time by extrapolating from the closest earlier timestamp that PD issued.
 * The result is capped at the time when PD first issued a higher timestamp.
 */
function momentOf(query: Query, chosen: StaleTsRecord): Micros | null {
  const { readTs } = chosen.event;
  const before = last(query, 'pd/tso-given', chosen, ({ event }) => event.timestamp <= readTs);
  if (before === null && query.records.completeFrom > 0) return null;
  const since = { from: before?.at ?? 0, to: chosen.at };
  const [after] = during(query, 'pd/tso-given', since, ({ event }) => event.timestamp > readTs);
  const due = since.from + timeIn(readTs) - timeIn(before?.event.timestamp ?? 0);
  return Math.min(due, after?.at ?? Infinity);
}

const timestampIn = ({ event: { message } }: SendRecord): number | null =>
  message.type === 'pd-response' && message.answer.type === 'tso' ? message.answer.timestamp : null;

/**
 * Explains how clock skew made a stale read see an earlier or later moment than it asked for. It examines the last
 * timestamp that the read chose before `limit`, and returns null if there was no significant skew.
 */
export function shiftOf(
  query: Query,
  { op, client, started }: OpLifetime,
  limit: Limit,
): ReadShift | null {
  const { request } = started.event;
  if (!isStaleRead(request) || request.at !== null) return null;
  const tsChoice = last(query, 'client/stale-ts-chosen', limit, having({ op }));
  const actualMoment = tsChoice && momentOf(query, tsChoice);
  if (tsChoice === null || actualMoment === null) return null;
  const { readTs } = tsChoice.event;
  const ago = microsOf(request.read.agoMs);
  // Check whether this is the read's second timestamp. A bounded-staleness read computes its bound at the start, and
  // may then pick a safe-ts or PD's last timestamp. If that is in the future, it picks again like a plain stale read.
  const isSecond = last(query, 'client/stale-ts-chosen', tsChoice, having({ op })) !== null;
  const isBound = request.read.isBound && !isSecond;
  const at = isBound && actualMoment < tsChoice.at - ago ? started.at : tsChoice.at;
  const wanted = Math.max(0, at - ago);
  const isExistingTs =
    last(query, 'raftstore/safe-ts-changed', tsChoice, having({ safeTs: readTs })) ??
    last(query, 'pd/tso-given', tsChoice, having({ timestamp: readTs }));
  if (isBound && actualMoment >= wanted && (isExistingTs || at < tsChoice.at)) return null;
  const tsoResponse = last(
    query,
    'network/sent',
    tsChoice,
    (sent) =>
      sent.event.to === client &&
      timestampIn(sent) !== null &&
      deliveryOf(query, sent, at)?.event.type === 'network/delivered',
  );
  if (tsoResponse === null) return null;
  const arrivedAt = deliveryOf(query, tsoResponse, at)?.at ?? at;
  const shift = actualMoment - wanted;
  const clientShift =
    timeIn(readTs) - Math.max(0, timeIn(timestampIn(tsoResponse) ?? 0) + at - arrivedAt - ago);
  // Exclude the timestamp's travel time to the client, which is network latency rather than clock skew.
  const pdShift = shift - clientShift + Math.min(wanted, arrivedAt - tsoResponse.at);
  // PD's timestamps advance in steps. Allow one step of error for the timestamp that the client received, and one for
  // the timestamp that `momentOf` used.
  const slack = 2 * microsOf(settingAt(query, 'pd.tso-update-physical-interval', at));
  // Blame the client or PD, whichever contributed more in the direction of the total shift.
  const [blamedShift, node] =
    (clientShift - pdShift) * shift > 0 ? [clientShift, client] : [pdShift, tsoResponse.id.node];
  if (Math.abs(shift) <= slack || blamedShift * Math.sign(shift) <= slack) return null;
  const since = Math.min(wanted, actualMoment, tsoResponse.at);
  const found = shiftCause(query, tsChoice, { node, shift, since });
  return found && { wanted, cause: found };
}

/**
 * Whether `change` still affected PD's timestamps at `since`. When the timestamps are ahead of PD's clock, their
 * physical part stands still until the clock catches up.
 */
function lastsUntil(query: Query, change: JournalRecord, offset: Micros, since: Micros): boolean {
  const from = last(query, 'pd/tso-given', since)?.at ?? 0;
  const [next] = during(query, 'pd/tso-given', { from: change.at, to: from });
  return next === undefined || timeIn(next.event.timestamp) - offset >= from;
}

/**
 * Finds the clock change, PD takeover or pause on `node` that shifted the read's timestamp. The read depended only on
 * timestamps issued at or after `since`.
 */
function shiftCause(
  query: Query,
  chosen: StaleTsRecord,
  { node, shift, since }: { readonly node: NodeId; readonly shift: Micros; readonly since: Micros },
): Cause | null {
  const clockSet = last(query, 'node/clock-set', chosen, having({ node }));
  // A PD that restarts or takes over continues from the last saved timestamp limit, which is ahead of its clock.
  const takeover = latest([
    last(query, 'node/booted', chosen, ({ event }) => event.node === node && event.incarnation > 1),
    last(query, 'pd/became-leader', chosen, having({}, node)),
  ]);
  const { offset = 0, ppm = 0 } = clockSet?.event ?? {};
  const hasJumped = takeover !== null && last(query, 'pd/tso-given', takeover) !== null;
  const changes = [clockSet, hasJumped ? takeover : null].filter(
    (each) => each !== null && lastsUntil(query, each, offset, since),
  );
  // When a paused PD resumes, it answers the waiting calls with timestamps from before the pause.
  const resumed =
    during(query, 'node/resumed', { from: since, to: chosen.at }, having({ node })).at(-1) ?? null;
  const record =
    node === chosen.id.node ? clockSet : (latest(changes) ?? (ppm === 0 ? resumed : clockSet));
  if (record === null) return null;
  const effect = t(
    '{what, select, clock {the clock of {node}} pause {the old timestamps that {node} issued as it resumed} other {the jump in timestamps when {node} took over}} put the read {time} {isLater, select, true {later} other {earlier}} than the moment that it asked for',
    {
      what: record === clockSet ? 'clock' : record === resumed ? 'pause' : 'jump',
      node: nameIn(query.world, node),
      time: duration(Math.abs(shift)),
      isLater: shift > 0,
    },
  );
  const before = { from: record.at - 1, to: record.at };
  const because = (): Cause[] => {
    if (record === resumed) return outages(query, node, before);
    if (record === clockSet) return commandBehind(query, clockSet);
    const skew = clockSet !== null && offset !== 0 ? commandBehind(query, clockSet) : [];
    return [...skew, ...pdOutages(query, before)];
  };
  const claim = { type: 'shifted', chosen: chosen.n, node, by: shift } as const;
  return withClaims(effectCause(['fact', 'shift'], chosen, effect, because), claim);
}
