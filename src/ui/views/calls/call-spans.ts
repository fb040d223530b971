// Converts a program's calls and requests into waterfall spans, and computes the time axis that their bars share.

import { perLanguage, t } from '../../../language/translate.ts';
import { atNow, recordsOf } from '../../../projections/topics/journal/search.ts';
import {
  callStatusOf,
  callDuration,
  type ApiCall,
  type CallItem,
  type CallNote,
  type CallRequest,
} from '../../../projections/topics/programs/call.ts';
import {
  callAnswer,
  callSubject,
  noteWords,
  requestAnswer,
  requestSubject,
} from '../../../projections/topics/programs/program-words.ts';
import { requestKind, requestSteps } from '../../../projections/topics/programs/request-steps.ts';
import { purposeOf } from '../../../projections/topics/programs/rpc-purposes.ts';
import { requestStatusOf, type RequestStatus } from '../../../projections/topics/programs/wire.ts';
import { commas, nodeName } from '../../../projections/state/format.ts';
import type { ProgramRpc } from '../../../projections/state/program.ts';
import type { World } from '../../../projections/state/world.ts';
import type { TraceSpan } from '../../../projections/topics/trace/trace.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import type { Micros } from '../../../tikv/ids.ts';
import type { Domain, DrawnSpan } from '../../drawing/waterfall.tsx';

/** A call, a request, a step of a request, or a note. */
export interface CallSpan extends DrawnSpan<CallSpan> {
  readonly call: ApiCall | null;
  readonly request: CallRequest | null;
  readonly answer?: string;
  readonly status?: RequestStatus;
  /** The time to jump to, if different from the request's. */
  readonly at?: Micros;
}

export interface SpanSource {
  readonly world: World;
  readonly now: Micros;
  /** The journal records that are still retained. */
  readonly kept: readonly JournalRecord[];
}

const BLANK = {
  kind: 'operation',
  where: '',
  isOpen: false,
  isDeciding: true,
  children: [],
  call: null,
  request: null,
} as const;

export function callSpanOf(item: CallItem, source: SpanSource): CallSpan {
  if (item.type === 'note') return noteSpan(item, source.world);
  const id = `${item.id}`;
  const outcome = callStatusOf(item);
  return {
    ...BLANK,
    id,
    kind: outcome === 'error' || outcome === 'retry' ? 'failed' : 'operation',
    label: `${item.name} ${callSubject(item)}`,
    from: item.at,
    to: item.at + callDuration(item, source.now),
    isOpen: outcome === 'open',
    children: item.requests.map((request) => requestSpan(id, item, request, source)),
    call: item,
    answer: callAnswer(source.world, item),
    status: outcome,
  };
}

function noteSpan(note: CallNote, world: World): CallSpan {
  const { id, what, at } = note;
  const isFault = what === 'killed' || what === 'paused';
  const tone = what === 'leads' ? 'election' : isFault ? 'fault' : 'muted';
  return { ...BLANK, id: `${id}`, label: noteWords(world, note), tone, from: at, to: at, at };
}

export const OTHERS = 'others';
/** How many of the newest requests to list under “Other requests”. */
const OTHERS_SHOWN = 30;

/** The row for requests that belong to no call. Its time is before the start of any axis, so it has no bar. */
export function othersSpan(others: readonly CallRequest[], source: SpanSource): CallSpan {
  const counts = new Map<string, number>();
  for (const { exchange } of others) counts.set(exchange.rpc, (counts.get(exchange.rpc) ?? 0) + 1);
  return {
    ...BLANK,
    id: OTHERS,
    label: t('Other requests'),
    from: -1,
    to: -1,
    isDeciding: false,
    children: others.slice(-OTHERS_SHOWN).map((each) => requestSpan(OTHERS, null, each, source)),
    answer: [...counts].map(([rpc, count]) => `${rpc} × ${commas(count)}`).join(', '),
  };
}

function requestSpan(
  parent: string,
  call: ApiCall | null,
  request: CallRequest,
  source: SpanSource,
): CallSpan {
  const { world, now, kept } = source;
  const { exchange } = request;
  const { op, rpc, to, sentAt, endedAt } = exchange;
  const outcome = requestStatusOf(exchange);
  const stepOf = (step: TraceSpan): CallSpan => ({
    ...step,
    children: step.children.map(stepOf),
    call,
    request,
    at: Math.floor((step.from + step.to) / 2),
  });
  return {
    id: `${parent} ${op}`,
    kind: outcome === 'error' || outcome === 'retry' ? 'failed' : requestKind(exchange),
    label: `${rpc} ${requestSubject(request)}`,
    where: nodeName(to),
    hint: purposeOf(exchange) ?? undefined,
    from: sentAt,
    to: endedAt ?? now,
    isOpen: endedAt === null,
    isDeciding: request.part !== 'cleanup',
    hasChildren: sentAt > (kept[0]?.at ?? Infinity) && sentAt < (endedAt ?? now),
    // A getter, so that a request is traced only when the user expands it.
    get children() {
      return stepsOf(exchange, source).map(stepOf);
    },
    call,
    request,
    answer: requestAnswer(world, call, request),
    status: outcome,
  };
}

const stepCache = perLanguage(() => new WeakMap<ProgramRpc, readonly TraceSpan[]>());

/** Returns a request's traced steps. They are cached once it has ended, because the list redraws several times a second. */
function stepsOf(exchange: ProgramRpc, { world, now, kept }: SpanSource): readonly TraceSpan[] {
  const steps =
    stepCache().get(exchange) ??
    requestSteps(atNow({ world, now, records: recordsOf(kept) }), exchange);
  if (exchange.endedAt !== null) stepCache().set(exchange, steps);
  return steps;
}

/** Neighboring calls are added to the axis as long as it spans at most this many times their total duration. */
const SPREAD_MAX = 3;
const NEIGHBORS = 8;

/**
 * Returns the time range to show around one call. The full range would be too wide, because a program may idle for
 * minutes between calls that take milliseconds.
 */
export function domainAround(
  items: readonly CallItem[],
  focus: ApiCall | null,
  now: Micros,
): Domain {
  if (focus === null) return [0, now];
  const calls = items.filter((item) => item.type === 'call');
  const index = calls.indexOf(focus);
  let busy = Math.max(callDuration(focus, now), 1000);
  let from = focus.at;
  let to = focus.at + busy;
  for (let step = 1; step <= NEIGHBORS; step++)
    for (const call of [calls[index - step], calls[index + step]]) {
      if (call === undefined) continue;
      const elapsed = callDuration(call, now);
      const widerFrom = Math.min(from, call.at);
      const widerTo = Math.max(to, call.at + elapsed);
      if (widerTo - widerFrom > SPREAD_MAX * (busy + elapsed)) continue;
      from = widerFrom;
      to = widerTo;
      busy += elapsed;
    }
  return [from, to];
}
