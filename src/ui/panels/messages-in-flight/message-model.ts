// Builds the rows of the “Messages in flight” panel: held messages, moving ones, and those lost a moment ago.

import { t } from '../../../language/translate.ts';
import { isBackground, isHeartbeat } from '../../../projections/topics/network/message-kind.ts';
import type { Flight, LostMessage } from '../../../projections/state/messages.ts';
import { rpcName } from '../../../projections/topics/network/rpc-name.ts';
import { lossWords } from '../../../projections/topics/network/loss-words.ts';
import { clock, nodeName } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { messageLabel } from '../../../projections/topics/network/message-label.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { deliveryLine } from '../../drawing/message-words.ts';

export interface MessageRow {
  readonly id: string;
  readonly state: 'held' | 'flying' | 'doomed' | 'lost';
  /** The message type, such as `MsgAppend` or `RawPut`. */
  readonly name: string;
  /** The sender and receiver, such as `S1 to S2`. */
  readonly route: string;
  /** A summary of the contents, such as `entries 7 to 9`. */
  readonly label: string;
  /** The delivery status, such as `arrives in 19 ms` or `held since 3.120`. */
  readonly status: string;
}

/** The maximum numbers of rows for in-flight and lost messages. */
const FLIGHTS_MAX = 40;
const LOSSES_MAX = 6;

export function messageList(world: World, now: Micros) {
  const flights = world.flights.filter((flight) => flight.sentAt <= now);
  const held = flights.filter((flight) => flight.heldAt !== null);
  const rank = ({ kind, message }: Flight) => Number(isHeartbeat(kind) || isBackground(message));
  const flying = flights
    .filter((flight) => flight.heldAt === null)
    .toSorted((a, b) => rank(a) - rank(b) || endOf(a) - endOf(b));
  const lost = world.losses
    .filter((loss) => loss.at <= now)
    .slice(-LOSSES_MAX)
    .toReversed();
  const shown = [...held, ...flying].slice(0, FLIGHTS_MAX);
  return {
    rows: [...shown.map((flight) => flightRow(flight, now)), ...lost.map(lossRow)],
    /** The number of in-flight messages that did not fit in the list. */
    more: held.length + flying.length - shown.length,
  };
}

const endOf = (flight: Flight): Micros => flight.arrivesAt ?? flight.lostAt ?? 0;

function flightRow(flight: Flight, now: Micros): MessageRow {
  const { heldAt, doomed } = flight;
  if (heldAt !== null)
    return rowOf(flight, 'held', t('held since {time}', { time: clock(heldAt) }));
  return rowOf(flight, doomed === null ? 'flying' : 'doomed', deliveryLine(flight, now).text);
}

function lossRow({ flight, at, reason }: LostMessage): MessageRow {
  const why = lossWords(flight, reason);
  return rowOf(flight, 'lost', t('lost at {time}: {reason}', { time: clock(at), reason: why }));
}

const rowOf = (flight: Flight, state: MessageRow['state'], status: string): MessageRow => ({
  name: rpcName(flight.message),
  route: t('{from} to {to}', { from: nodeName(flight.from), to: nodeName(flight.to) }),
  label: messageLabel(flight.message),
  id: flight.id,
  state,
  status,
});
