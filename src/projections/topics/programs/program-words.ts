// Describes the calls of external programs, for the Calls view and the console's table.

import { printable } from '../../../base/printable.ts';
import { paragraph, t } from '../../../language/translate.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { microsOf } from '../../../tikv/config.ts';
import type { Micros } from '../../../tikv/ids.ts';
import {
  asksEveryStore,
  decidingRequests,
  callStatusOf,
  hasRetries,
  hasProblem,
  callDuration,
  type ApiCall,
  type CallItem,
  type CallNote,
  type CallRequest,
} from './call.ts';
import { CallLog } from './program-calls.ts';
import { hasManyRegions } from '../cluster/selectors.ts';
import { requestStatusOf, requestKeys } from './wire.ts';
import { capital, clock, duration, nodeName } from '../../state/format.ts';
import type { World } from '../../state/world.ts';
import { asSentence } from '../wording/line.ts';
import { tsWord } from '../transactions/txn-words.ts';
import { responseWords, subjectOf, writesOf } from './wire-words.ts';

/** Returns the call's keys or pairs, such as `ann` or `ann = 70, bob = 130`. */
export function callSubject({ requests }: ApiCall): string {
  const messages = requests.flatMap(({ part, exchange }) =>
    part === 'call' ? exchange.message : [],
  );
  return writesOf(messages) || subjectOf(messages);
}

export function callAnswer(world: World, call: ApiCall): string {
  const status = callStatusOf(call);
  if (status === 'open') return call.name === 'commit' ? t('not committed yet') : t('waiting…');
  if (status === 'ok' && call.name === 'begin') return t('started');
  if (status === 'ok' && call.name === 'commit') return t('committed');
  const deciding = decidingRequests(call).map(({ exchange }) => exchange);
  if (status === 'ok' && deciding.length > 1)
    return asksEveryStore(call)
      ? t('answered by {count} stores', { count: deciding.length })
      : t('answered by {count} Regions', { count: deciding.length });
  const last = deciding.findLast((each) => requestStatusOf(each) !== 'ok');
  const reported = last ?? (status === 'ok' ? deciding.at(-1) : undefined);
  return reported === undefined ? t('rolled back') : responseWords(world, reported);
}

export const requestSubject = ({ exchange, isRetry }: CallRequest): string =>
  isRetry ? t('retry') : subjectOf([exchange.message]);

export function requestAnswer(world: World, call: ApiCall | null, request: CallRequest): string {
  const { part, exchange } = request;
  if (part === 'start-ts')
    return t('start timestamp {ts}', { ts: tsWord(world, call?.startTs ?? 0) });
  const answer = exchange.answer?.type === 'pd-response' ? exchange.answer.answer : null;
  if (part === 'commit-ts' && answer?.type === 'tso' && answer.count === 1)
    return t('commit timestamp {ts}', { ts: tsWord(world, answer.timestamp) });
  return responseWords(world, exchange);
}

/** Describes a node event without a final period, as in `S1 was killed`. */
export function noteStatement(world: World, note: CallNote): string {
  const node = nodeName(note.node);
  switch (note.what) {
    case 'killed':
      return t('{node} was killed', { node });
    case 'paused':
      return t('{node} was paused', { node });
    case 'restarted':
      return t('{node} restarted', { node });
    case 'resumed':
      return t('{node} resumed', { node });
    case 'leads':
      return note.region !== undefined && hasManyRegions(world)
        ? t('{node} became the leader of Region {region}', { node, region: note.region.id })
        : t('{node} became the leader', { node });
  }
}

export const noteWords = (world: World, note: CallNote): string =>
  paragraph([
    asSentence(noteStatement(world, note)),
    note.region?.isNews === true ? t('The client had last asked another store.') : null,
  ]);

export interface CallFilter {
  /** A substring of a key. Empty matches all keys. */
  readonly key: string;
  readonly slow: boolean;
  readonly errors: boolean;
}

/** Filters the call log. The slow and error filters keep cluster events (notes), which often explain those calls. */
export function callsMatching(log: CallLog, filter: CallFilter, now: Micros): readonly CallItem[] {
  const { key, slow, errors } = filter;
  if (key === '' && !slow && !errors) return log.items;
  const hasKey = ({ exchange }: CallRequest): boolean =>
    requestKeys(exchange.message).some((each) => printable(each).includes(key));
  return log.items.filter((item) =>
    item.type === 'note'
      ? slow || errors
      : (!slow || callDuration(item, now) >= log.slow) &&
        (!errors || hasProblem(item)) &&
        (key === '' || item.requests.some(hasKey)),
  );
}

/** The console shows this many of the newest calls. */
const LISTED = 20;

/** Formats the API calls found in these journal records for the console, each followed by its requests. */
export function callsText(
  world: World,
  records: readonly JournalRecord[],
  filter: CallFilter,
): string {
  const log = new CallLog();
  log.setLatency(microsOf(world.settings['network.latency']));
  for (const record of records) log.take(record);
  if (log.calls === 0)
    return world.program === undefined
      ? t('No program has made a call. Run `loom playground`, and point a TiKV client at it.')
      : t('No call is among the newest events.');
  const matching = callsMatching(log, filter, world.at);
  const calls = matching.filter((item) => item.type === 'call');
  if (calls.length === 0)
    return t('None of the newest {count, plural, one {# call} other {# calls}} matches.', {
      count: log.calls,
    });
  const first = calls.at(-LISTED);
  const items = matching.slice(first === undefined ? 0 : matching.indexOf(first));
  const head =
    calls.length > LISTED
      ? [t('The newest {shown} of {count, number} calls:', { shown: LISTED, count: calls.length })]
      : [];
  return [...head, ...items.flatMap((item) => itemLines(world, item))].join('\n');
}

function itemLines(world: World, item: CallItem): string[] {
  const at = `${clock(item.at)} s`;
  if (item.type === 'note') return [`${at}  ${capital(noteWords(world, item))}`];
  const indent = ' '.repeat(at.length + 4);
  return [
    `${at}  ${callLine(world, item)}`,
    ...item.requests.map((request) => `${indent}${requestLine(world, item, request)}`),
  ];
}

function callLine(world: World, item: ApiCall): string {
  const call = `${item.name} ${callSubject(item)}`.trim();
  const answer = callAnswer(world, item);
  const time = duration(callDuration(item, world.at));
  return hasRetries(item)
    ? t('{call}: {answer} ({time}, with retries)', { call, answer, time })
    : t('{call}: {answer} ({time})', { call, answer, time });
}

function requestLine(world: World, call: ApiCall, request: CallRequest): string {
  const { rpc, to, sentAt, endedAt } = request.exchange;
  return t('{request} to {node}: {answer} ({time})', {
    request: `${rpc} ${requestSubject(request)}`.trim(),
    node: nodeName(to),
    answer: requestAnswer(world, call, request),
    time: duration((endedAt ?? world.at) - sentAt),
  });
}
