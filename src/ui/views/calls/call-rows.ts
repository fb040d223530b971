// The rows of the list of calls, and the stretch of time that their bars share.

import { t } from '../../../language/translate.ts';
import {
  fateOfCall,
  hasRetries,
  tookOf,
  type Call,
  type CallItem,
  type CallRequest,
} from '../../../projections/programs/call.ts';
import { fateOf, type Fate } from '../../../projections/programs/wire.ts';
import { commas, duration, nodeName } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import {
  callAnswer,
  callSubject,
  noteWords,
  requestAnswer,
  requestSubject,
} from '../../../projections/programs/program-words.ts';
import { requestAction } from '../../../projections/transactions/txn-request-words.ts';
import { purposeOf } from '../../../projections/programs/rpc-purposes.ts';
import type { Micros } from '../../../tikv/ids.ts';
import type { Chosen } from './program-store.ts';

export interface Row extends Chosen {
  readonly kind: 'call' | 'request' | 'note' | 'others';
  readonly name: string;
  readonly subject: string;
  readonly to: string;
  readonly answer: string;
  readonly fate: Fate | null;
  /** The color of its bar. */
  readonly tone: 'pd' | 'replication' | 'lock' | 'commit' | 'fault' | 'election';
  readonly tip: string | null;
  readonly from: Micros;
  readonly until: Micros;
  readonly took: string;
  /** Null if it has no rows below it. */
  readonly isOpen: boolean | null;
}

const BLANK: Omit<Row, 'kind' | 'row' | 'from' | 'until'> = {
  call: null,
  request: null,
  name: '',
  subject: '',
  to: '',
  answer: '',
  fate: null,
  tone: 'pd',
  tip: null,
  took: '',
  isOpen: null,
};

const OTHERS = 'others';
/** Of the other requests, the list shows the newest. */
const OTHERS_SHOWN = 30;

export interface RowSource {
  readonly world: World;
  readonly now: Micros;
  /** Rows that you have opened or closed. */
  readonly toggled: Readonly<Record<string, boolean>>;
  /** The call that the screen talks about. */
  readonly focus: Call | null;
  /** There is room to open every call. */
  readonly isShort: boolean;
}

export function rowsOf(item: CallItem, source: RowSource): Row[] {
  const { world, now, toggled, focus, isShort } = source;
  const row = `${item.id}`;
  if (item.type === 'note') {
    const tone = item.what === 'leads' ? 'election' : item.what.startsWith('res') ? 'pd' : 'fault';
    const subject = noteWords(world, item);
    return [{ ...BLANK, kind: 'note', row, subject, tone, from: item.at, until: item.at }];
  }
  const took = tookOf(item, now);
  const isOpen = toggled[row] ?? (isShort || item === focus || hasRetries(item));
  const head: Row = {
    ...BLANK,
    kind: 'call',
    row,
    call: item,
    isOpen,
    name: item.name,
    tone: item.name === 'commit' ? 'commit' : 'pd',
    subject: callSubject(item),
    answer: callAnswer(world, item),
    fate: fateOfCall(item),
    from: item.at,
    until: item.at + took,
    took: duration(took),
  };
  return [
    head,
    ...(isOpen ? item.requests.map((each) => requestRow(row, item, each, source)) : []),
  ];
}

export function otherRows(others: readonly CallRequest[], source: RowSource): Row[] {
  if (others.length === 0) return [];
  const counts = new Map<string, number>();
  for (const { exchange } of others) counts.set(exchange.rpc, (counts.get(exchange.rpc) ?? 0) + 1);
  const answer = [...counts].map(([rpc, count]) => `${rpc} × ${commas(count)}`).join(', ');
  const isOpen = source.toggled[OTHERS] ?? false;
  const head = { ...BLANK, row: OTHERS, subject: t('Other requests'), answer, isOpen };
  const shown = isOpen ? others.slice(-OTHERS_SHOWN) : [];
  return [
    { ...head, kind: 'others', from: NaN, until: NaN },
    ...shown.map((each) => requestRow(OTHERS, null, each, source)),
  ];
}

function requestRow(
  parent: string,
  call: Call | null,
  request: CallRequest,
  { world, now }: RowSource,
): Row {
  const { exchange } = request;
  const { op, rpc, to, sentAt } = exchange;
  const until = exchange.endedAt ?? now;
  return {
    kind: 'request',
    row: `${parent} ${op}`,
    call,
    request,
    isOpen: null,
    name: rpc,
    subject: requestSubject(request),
    to: nodeName(to),
    tip: purposeOf(exchange),
    answer: requestAnswer(world, call, request),
    fate: fateOf(exchange),
    tone: toneOf(request),
    from: sentAt,
    until,
    took: duration(until - sentAt),
  };
}

export function toneOf({ exchange: { message } }: Pick<CallRequest, 'exchange'>): Row['tone'] {
  if (message.type === 'pd-request') return 'pd';
  if (message.type === 'kv-request')
    return /get|scan/.test(message.request.type) ? 'replication' : 'commit';
  const { tone } = requestAction(message.request);
  return tone === 'muted' ? 'replication' : tone;
}

export interface Axis {
  readonly from: Micros;
  readonly to: Micros;
  readonly ticks: readonly { readonly at: Micros; readonly label: string }[];
}

/** Neighbors join the axis until it would be this many times as long as the calls on it. */
const SPARSEST = 3;
const NEIGHBORS = 8;

/** The stretch around one call. A program may rest for minutes between calls that take milliseconds. */
export function axisAround(items: readonly CallItem[], focus: Call, now: Micros): Axis {
  const calls = items.filter((item) => item.type === 'call');
  const place = calls.indexOf(focus);
  let busy = Math.max(tookOf(focus, now), 1000);
  let from = focus.at;
  let to = focus.at + busy;
  for (let step = 1; step <= NEIGHBORS; step++)
    for (const call of [calls[place - step], calls[place + step]]) {
      if (call === undefined) continue;
      const took = tookOf(call, now);
      const wider = [Math.min(from, call.at), Math.max(to, call.at + took)] as const;
      if (wider[1] - wider[0] > SPARSEST * (busy + took)) continue;
      [from, to] = wider;
      busy += took;
    }
  return withTicks(from, to);
}

function withTicks(first: Micros, last: Micros): Axis {
  const rough = (last - first) / 3;
  const unit = Math.max(1000, 10 ** Math.floor(Math.log10(rough)));
  const step = unit * ([1, 2, 4, 5].find((times) => times * unit >= rough) ?? 10);
  const from = Math.floor(first / step) * step;
  const to = Math.ceil(last / step) * step;
  const digits = Math.max(0, 6 - Math.floor(Math.log10(step)));
  const ticks = Array.from({ length: (to - from) / step + 1 }, (_, i) => from + i * step).map(
    (at) => ({ at, label: `${(at / 1_000_000).toFixed(digits)}\u00a0s` }),
  );
  return { from, to, ticks };
}

/** An instant's place on the axis, in percent. */
export const placeOn = ({ from, to }: Axis, at: Micros): number =>
  (100 * (at - from)) / (to - from);
