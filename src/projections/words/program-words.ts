// Words for the calls of outside programs: the rows of their list, the story of one call, and the console's table.

import { textOf } from '../../base/bytes.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { microsOf } from '../../tikv/config.ts';
import type { Micros } from '../../tikv/ids.ts';
import { composeTs } from '../../tikv/mvcc/timestamp.ts';
import {
  decidingOf,
  fateOfCall,
  hasRetries,
  hasTrouble,
  tookOf,
  type Call,
  type CallItem,
  type CallNote,
  type CallRequest,
} from '../facts/call.ts';
import { CallLog } from '../facts/program-calls.ts';
import { hasManyRegions } from '../facts/questions.ts';
import { fateOf, keyErrorsIn, keysAsked, leaderNamed, regionErrorIn } from '../facts/wire.ts';
import { capital, clock, counted, duration, nodeName, plural, shown } from '../state/format.ts';
import type { Exchange } from '../state/program.ts';
import type { World } from '../state/world.ts';
import { regionErrorWords } from './region-error-words.ts';
import { answerWords, stampWord, subjectOf, writesOf } from './wire-words.ts';

/** `ann`, or `ann = 70, bob = 130`. */
export function callSubject({ requests }: Call): string {
  const own = requests.flatMap(({ part, exchange }) => (part === 'call' ? exchange.message : []));
  return writesOf(own) || subjectOf(own);
}

export function callAnswer(world: World, call: Call): string {
  const fate = fateOfCall(call);
  if (fate === 'open') return call.name === 'commit' ? 'not committed yet' : 'waiting…';
  if (fate === 'ok' && call.name === 'begin') return 'started';
  if (fate === 'ok' && call.name === 'commit') return 'committed';
  const deciding = decidingOf(call).map(({ exchange }) => exchange);
  if (fate === 'ok' && deciding.length > 1) return `answered by ${deciding.length} Regions`;
  const last = deciding.findLast((each) => fateOf(each) !== 'ok');
  const told = last ?? (fate === 'ok' ? deciding.at(-1) : undefined);
  return told === undefined ? 'rolled back' : answerWords(world, told);
}

export const requestSubject = ({ exchange, isRetry }: CallRequest): string =>
  isRetry ? 'retry' : subjectOf([exchange.message]);

export function requestAnswer(world: World, call: Call | null, request: CallRequest): string {
  if (request.part === 'start-ts') return `start timestamp ${stampWord(world, call?.startTs ?? 0)}`;
  const words = answerWords(world, request.exchange);
  return request.part === 'commit-ts' ? words.replace(/^timestamp/, 'commit timestamp') : words;
}

export function noteWords(world: World, { node, what, region }: CallNote): string {
  const name = nodeName(node);
  if (region === undefined)
    return `${name} ${what === 'killed' || what === 'paused' ? 'was ' : ''}${what}.`;
  const of = hasManyRegions(world) ? ` of Region ${region.id}` : '';
  return `${name} became the leader${of}.${region.isNews ? ' The client doesn’t know yet.' : ''}`;
}

export interface CallFilter {
  /** A part of a key. Empty for all keys. */
  readonly key: string;
  readonly slow: boolean;
  readonly errors: boolean;
}

/** Notes stay between slow and failed calls, because they often explain them. */
export function callsMatching(log: CallLog, filter: CallFilter, now: Micros): readonly CallItem[] {
  const { key, slow, errors } = filter;
  if (key === '' && !slow && !errors) return log.items;
  const names = ({ exchange }: CallRequest): boolean =>
    keysAsked(exchange.message).some((each) => textOf(each).includes(key));
  return log.items.filter((item) =>
    item.type === 'note'
      ? slow || errors
      : (!slow || tookOf(item, now) >= log.slow) &&
        (!errors || hasTrouble(item)) &&
        (key === '' || item.requests.some(names)),
  );
}

export interface CallStory {
  /** `One commit, four requests.` */
  readonly head: string;
  readonly say: string;
  /** The start timestamp as the program sees it. Null outside a playground's transactions. */
  readonly stamp: string | null;
}

/** `isRecorded` means that the calls come from a saved run, so no more will come. */
export function storyOf(world: World, log: CallLog, call: Call, isRecorded = false): CallStory {
  const count = call.requests.length + call.dropped;
  const head = `One ${call.name}, ${counted(count)} ${count === 1 ? 'request' : 'requests'}.`;
  const origin = world.cluster.program?.origin;
  const stamp =
    origin === undefined || call.startTs === null
      ? null
      : `${BigInt(call.startTs) + BigInt(origin) * BigInt(composeTs(1, 0))}`;
  const sentences = hasTrouble(call)
    ? troubleWords(world, log, call)
    : isRecorded && fateOfCall(call) === 'open'
      ? [`The recording ends before this ${call.name} does, so the outcome is unknown.`]
      : plainWords(world, log, call);
  return { head, say: sentences.filter((each) => each !== '').join(' '), stamp };
}

/** The last thing that happened to a store shortly before this call, or during it. */
function noteNear(log: CallLog, from: Micros, to: Micros, fits: (note: CallNote) => boolean) {
  return log.items.findLast(
    (item): item is CallNote =>
      item.type === 'note' && item.at >= from && item.at <= to && fits(item),
  );
}

function plainWords(world: World, log: CallLog, call: Call): string[] {
  const deciding = decidingOf(call).map(({ exchange }) => exchange);
  const to = nodeName(deciding[0]?.to ?? '');
  const took = tookOf(call, world.at);
  const waited = deciding.find(({ endedAt }) => endedAt === null);
  if (waited !== undefined)
    return [`The client is waiting for ${nodeName(waited.to)} to answer ${waited.rpc}.`];
  if (fateOfCall(call) === 'open')
    return [
      'The keys are locked, but the client has not sent the commit. If it never does, the next client that meets an expired lock rolls the transaction back.',
    ];
  const lookup = call.requests.some(({ part }) => part === 'lookup');
  const note = noteNear(log, call.at, call.at + took, () => true);
  return [
    lookup ? 'The client first asked PD where the key lives, and cached the answer.' : '',
    workWords(call, deciding, to),
    `It took ${duration(took)}.`,
    note === undefined
      ? ''
      : `Meanwhile, ${noteWords(world, note).split('. ')[0]?.replace(/\.$/, '')}.`,
  ];
}

function workWords({ name, startTs, requests }: Call, deciding: Exchange[], to: string): string {
  if (name === 'begin')
    return 'PD gave the transaction its start timestamp. All of its reads see the data as of that moment.';
  if (name === 'commit')
    return requests.some(({ part, exchange }) => part === 'call' && exchange.rpc === 'KvCommit')
      ? 'The client locked the keys, got a commit timestamp from PD, and made the new values visible.'
      : 'The prewrite decided the commit, so your program didn’t wait for a second phase.';
  if (name === 'lock')
    return `${to} locked ${subjectOf(deciding.map(({ message }) => message))}, so other writers have to wait.`;
  if (name === 'rollback') return `${to} removed the transaction’s locks.`;
  if (/get|scan/.test(name))
    return `${to} answered from its own copy${startTs === null ? '' : ', as of the start timestamp'}. A read adds nothing to the log.`;
  return `${to} leads the Region. It answered once a majority of the replicas had the change on disk.`;
}

function troubleWords(world: World, log: CallLog, call: Call): string[] {
  const failed = call.requests.filter(
    ({ exchange, isRetried }) => isRetried || /retry|error/.test(fateOf(exchange)),
  );
  const fate = fateOfCall(call);
  const final = failed.find(
    ({ exchange, part }) => part === 'call' && fateOf(exchange) === 'error',
  );
  const first = (final ?? failed[0])?.exchange;
  if (first === undefined) return plainWords(world, log, call);
  const { cause, answer } = causeOf(log, call, first);
  const retries = call.requests.filter(({ isRetry }) => isRetry);
  const isDeadEnd = leaderNamed(first) !== undefined;
  const last = (isDeadEnd ? decidingOf(call)[0] : retries.at(-1))?.exchange;
  if (fate === 'error') return [cause, `${answer}.`, `Your program’s ${call.name} failed.`];
  if (last === undefined)
    return [cause, `${answer}.`, fate === 'ok' ? '' : 'The client has not tried again.'];
  const times = retries.length === 1 ? 'again' : `${counted(retries.length)} more times, last`;
  const elected = noteNear(
    log,
    first.sentAt,
    last.sentAt,
    ({ what, node }) => what === 'leads' && node === last.to,
  );
  return [
    cause,
    isDeadEnd
      ? `${answer}, so the client kept asking until it found ${nodeName(last.to)}.`
      : `${answer}, so the client tried ${times} at ${nodeName(last.to)}.`,
    elected === undefined
      ? ''
      : `Electing ${nodeName(last.to)} took ${duration(elected.at - first.sentAt)} of that time.`,
    // Without a start timestamp, the program's own retry looks the same as the library's.
    fate === 'ok' && call.startTs !== null ? 'Your program saw no error.' : '',
    fate === 'ok'
      ? `${call.startTs === null ? 'Your program' : 'It'} waited ${duration(last.sentAt - first.sentAt)} longer.`
      : 'It has not succeeded so far.',
  ];
}

/** `answer` is a sentence without its period. */
function causeOf(log: CallLog, call: Call, failed: Exchange): { cause: string; answer: string } {
  const store = nodeName(failed.to);
  const until = failed.endedAt ?? Infinity;
  const named = leaderNamed(failed);
  if (named === null) return { cause: '', answer: 'PD knew no leader of the Region' };
  if (named !== undefined) {
    const note = noteNear(log, 0, until, ({ node, what }) => node === named && what === 'killed');
    const when = note === undefined ? '' : ` at ${clock(note.at)}\u00a0s`;
    return {
      cause: `${nodeName(named)} was killed${when}.`,
      answer: 'PD still named it as the leader',
    };
  }
  if (failed.answer === null) {
    const note = noteNear(
      log,
      0,
      until,
      ({ node, what }) => node === failed.to && what !== 'leads',
    );
    const isDown = note?.what === 'killed' || note?.what === 'paused';
    return {
      cause: isDown ? `${store} was ${note.what} at ${clock(note.at)}\u00a0s.` : '',
      answer: `${isDown ? 'It' : store} ${failed.silence === 'unreachable' ? 'could not be reached' : 'did not answer'}`,
    };
  }
  const region = regionErrorIn(failed);
  const [error] = keyErrorsIn(failed);
  const answer = `${store} answered ${region?.type ?? error?.kind ?? 'with a refusal'}`;
  if (region?.type === 'NotLeader') {
    if (region.leader === null) return { cause: 'The Region had no leader.', answer };
    const begun = log.items.find((item) => item.type === 'call' && item.startTs === call.startTs);
    const moved = noteNear(
      log,
      begun?.at ?? 0,
      until,
      ({ region: of }) => of?.id === region.regionId,
    );
    const isDuring = call.startTs !== null && moved !== undefined;
    const cause = isDuring
      ? 'The leader moved while your transaction was open.'
      : `The client took ${store} for the leader.`;
    return { cause, answer };
  }
  if (region !== null)
    return { cause: `${store} rejected the request: ${regionErrorWords(region)}.`, answer };
  if (error?.kind === 'KeyIsLocked')
    return { cause: `Another transaction held a lock on ${shown(error.key)}.`, answer };
  if (error?.kind === 'WriteConflict')
    return { cause: `Another transaction wrote ${shown(error.key)} after yours began.`, answer };
  return { cause: '', answer };
}

/** The console shows this many of the newest calls. */
const LISTED = 20;

/** The calls among these records, with the requests behind each. */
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
      ? 'No program has made a call. Run `loom playground`, and point a TiKV client at it.'
      : 'No call is among the newest events.';
  const matching = callsMatching(log, filter, world.at);
  const calls = matching.filter((item) => item.type === 'call');
  if (calls.length === 0) return `None of the newest ${plural(log.calls, 'call')} matches.`;
  const first = calls.at(-LISTED);
  const items = matching.slice(first === undefined ? 0 : matching.indexOf(first));
  const head =
    calls.length > LISTED ? [`The newest ${LISTED} of ${plural(calls.length, 'call')}:`] : [];
  return [...head, ...items.flatMap((item) => itemLines(world, item))].join('\n');
}

function itemLines(world: World, item: CallItem): string[] {
  const time = `${clock(item.at)} s`;
  if (item.type === 'note') return [`${time}  ${capital(noteWords(world, item))}`];
  const words = (...parts: string[]): string => parts.filter((part) => part !== '').join(' ');
  const took = duration(tookOf(item, world.at));
  const retried = hasRetries(item) ? ', with retries' : '';
  return [
    `${time}  ${words(item.name, callSubject(item))}: ${callAnswer(world, item)} (${took}${retried})`,
    ...item.requests.map((request) => {
      const { rpc, to, sentAt, endedAt } = request.exchange;
      const waited = duration((endedAt ?? world.at) - sentAt);
      const asked = words(rpc, requestSubject(request), `to ${nodeName(to)}`);
      return `${' '.repeat(time.length + 4)}${asked}: ${requestAnswer(world, item, request)} (${waited})`;
    }),
  ];
}
