// Explains one call by an external program: which requests it needed, and why it was slow or failed.

import { paragraph, t } from '../../../language/translate.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { composeTs } from '../../../tikv/mvcc/timestamp.ts';
import {
  decidingRequests,
  callStatusOf,
  hasFailed,
  hasProblem,
  callDuration,
  type ApiCall,
  type CallNote,
} from './call.ts';
import type { CallLog } from './program-calls.ts';
import { requestStatusOf, keyErrorsIn, leaderNamed, regionErrorIn } from './wire.ts';
import { clock, counted, duration, nodeName, shown } from '../../state/format.ts';
import type { ProgramRpc } from '../../state/program.ts';
import type { World } from '../../state/world.ts';
import { refusalClause } from '../transactions/refusal-words.ts';
import { asSentence } from '../wording/line.ts';
import { noteStatement } from './program-words.ts';
import { regionErrorWords } from '../clients/region-error-words.ts';
import { subjectOf } from './wire-words.ts';

export interface CallExplanation {
  /** The heading, such as `One commit, four requests.` */
  readonly head: string;
  /** The explanation below the heading. */
  readonly say: string;
  /** The start timestamp as the program sees it. Null outside a playground's transactions. */
  readonly stamp: string | null;
}

/** Explains a call. Set `isRecorded` if the calls come from a saved run, in which an open call will never finish. */
export function explainCall(
  world: World,
  log: CallLog,
  call: ApiCall,
  isRecorded = false,
): CallExplanation {
  const count = call.requests.length + call.dropped;
  const head = t('One {call}, {number} {count, plural, one {request} other {requests}}.', {
    call: call.name,
    number: counted(count),
    count,
  });
  const origin = world.cluster.program?.origin;
  const stamp =
    origin === undefined || call.startTs === null
      ? null
      : `${BigInt(call.startTs) + BigInt(origin) * BigInt(composeTs(1, 0))}`;
  if (hasProblem(call)) return { head, say: failureWords(world, log, call), stamp };
  const say =
    isRecorded && callStatusOf(call) === 'open'
      ? t('The recording ends before this {call} does, so the outcome is unknown.', {
          call: call.name,
        })
      : normalWords(world, log, call);
  return { head, say, stamp };
}

/** Returns the latest cluster event (note) between `from` and `to` that satisfies `matches`. */
function lastNote(log: CallLog, from: Micros, to: Micros, matches: (note: CallNote) => boolean) {
  return log.items.findLast(
    (item): item is CallNote =>
      item.type === 'note' && item.at >= from && item.at <= to && matches(item),
  );
}

function normalWords(world: World, log: CallLog, call: ApiCall): string {
  const deciding = decidingRequests(call).map(({ exchange }) => exchange);
  const took = callDuration(call, world.at);
  const open = deciding.find(({ endedAt }) => endedAt === null);
  if (open !== undefined)
    return t('The client is waiting for {node} to answer {rpc}.', {
      node: nodeName(open.to),
      rpc: open.rpc,
    });
  if (callStatusOf(call) === 'open')
    return t(
      'The keys are locked, but the client has not sent the commit. If it never does, the next client that meets an expired lock rolls the transaction back.',
    );
  const hasLookup = call.requests.some(({ part }) => part === 'lookup');
  const note = lastNote(log, call.at, call.at + took, () => true);
  return paragraph([
    hasLookup ? t('The client first asked PD where the key lives, and cached the answer.') : null,
    workWords(call, deciding),
    t('It took {time}.', { time: duration(took) }),
    note === undefined ? null : t('Meanwhile, {event}.', { event: noteStatement(world, note) }),
  ]);
}

function workWords({ name, startTs, requests }: ApiCall, deciding: readonly ProgramRpc[]): string {
  const store = nodeName(deciding[0]?.to ?? '');
  if (name === 'begin')
    return t(
      'PD gave the transaction its start timestamp. All of its reads see the data as of that moment.',
    );
  if (name === 'commit')
    return requests.some(({ part, exchange }) => part === 'call' && exchange.rpc === 'KvCommit')
      ? t(
          'The client locked the keys, got a commit timestamp from PD, and made the new values visible.',
        )
      : t('The prewrite decided the commit, so your program didn’t wait for a second phase.');
  if (name === 'lock')
    return t('{store} locked {keys}, so other writers have to wait.', {
      store,
      keys: subjectOf(deciding.map(({ message }) => message)),
    });
  if (name === 'rollback') return t('{store} removed the transaction’s locks.', { store });
  if (name === 'unsafe-destroy-range')
    return t(
      'Each store that was asked deleted the range from its own disk. Nothing went through Raft, so any other store keeps the keys.',
    );
  if (/get|scan|checksum/.test(name))
    return paragraph([
      startTs === null
        ? t('{store} answered from its own copy.', { store })
        : t('{store} answered from its own copy, as of the start timestamp.', { store }),
      t('A read adds nothing to the log.'),
    ]);
  return t(
    '{store} leads the Region. It answered once a majority of the replicas had the change on disk.',
    { store },
  );
}

function failureWords(world: World, log: CallLog, call: ApiCall): string {
  const failed = call.requests.filter(hasFailed);
  const status = callStatusOf(call);
  const final = failed.find(
    ({ exchange, part }) => part === 'call' && requestStatusOf(exchange) === 'error',
  );
  const first = (final ?? failed[0])?.exchange;
  if (first === undefined) return normalWords(world, log, call);
  const { cause, symptom } = diagnose(log, call, first);
  const retries = call.requests.filter(({ isRetry }) => isRetry);
  const isDeadEnd = leaderNamed(first) !== undefined;
  const last = (isDeadEnd ? decidingRequests(call)[0] : retries.at(-1))?.exchange;
  if (status === 'error') {
    const outcome = t('Your program’s {call} failed.', { call: call.name });
    return paragraph([cause, asSentence(symptom), outcome]);
  }
  if (last === undefined) {
    const outcome = status === 'ok' ? null : t('The client has not tried again.');
    return paragraph([cause, asSentence(symptom), outcome]);
  }
  const store = nodeName(last.to);
  const elected = lastNote(
    log,
    first.sentAt,
    last.sentAt,
    ({ what, node }) => what === 'leads' && node === last.to,
  );
  return paragraph([
    cause,
    isDeadEnd
      ? t('{symptom}, so the client kept asking until it found {store}.', { symptom, store })
      : t(
          '{symptom}, so the client tried {count, plural, one {again at {store}} other {{number} more times, last at {store}}}.',
          { symptom, count: retries.length, number: counted(retries.length), store },
        ),
    elected === undefined
      ? null
      : t('Electing {store} took {time} of that time.', {
          store,
          time: duration(elected.at - first.sentAt),
        }),
    status === 'ok'
      ? delayWords(call, last.sentAt - first.sentAt)
      : t('It has not succeeded so far.'),
  ]);
}

/** Says "no error" only for transactions. With a raw call, the program may have gotten an error and retried on its own. */
const delayWords = ({ startTs }: ApiCall, delay: Micros): string =>
  startTs === null
    ? t('Your program waited {time} longer.', { time: duration(delay) })
    : t('Your program saw no error. It waited {time} longer.', { time: duration(delay) });

interface Diagnosis {
  /** A sentence about what went wrong in the cluster, if that is known. */
  readonly cause: string | null;
  /** What the client noticed, as a statement without its period. */
  readonly symptom: string;
}

function diagnose(log: CallLog, call: ApiCall, failed: ProgramRpc): Diagnosis {
  const leader = leaderNamed(failed);
  if (leader === null) return { cause: null, symptom: t('PD knew no leader of the Region') };
  if (leader !== undefined) {
    const until = failed.endedAt ?? Infinity;
    const note = lastNote(log, 0, until, ({ node, what }) => node === leader && what === 'killed');
    return {
      cause:
        note === undefined ? t('{node} was killed.', { node: nodeName(leader) }) : haltWords(note),
      symptom: t('PD still named it as the leader'),
    };
  }
  if (failed.answer === null) return diagnoseSilence(log, failed);
  const store = nodeName(failed.to);
  const error = regionErrorIn(failed)?.type ?? keyErrorsIn(failed)[0]?.kind;
  return {
    cause: refusalCause(log, call, failed),
    symptom:
      error === undefined
        ? t('{store} answered with a refusal', { store })
        : t('{store} answered {error}', { store, error }),
  };
}

function haltWords(note: CallNote): string {
  const node = nodeName(note.node);
  const time = `${clock(note.at)}\u00a0s`;
  return note.what === 'killed'
    ? t('{node} was killed at {time}.', { node, time })
    : t('{node} was paused at {time}.', { node, time });
}

function diagnoseSilence(log: CallLog, { to, endedAt, silence }: ProgramRpc): Diagnosis {
  const until = endedAt ?? Infinity;
  const note = lastNote(log, 0, until, ({ node, what }) => node === to && what !== 'leads');
  const isUnreachable = silence === 'unreachable';
  if (note?.what === 'killed' || note?.what === 'paused')
    return {
      cause: haltWords(note),
      symptom: isUnreachable ? t('It could not be reached') : t('It did not answer'),
    };
  const node = nodeName(to);
  return {
    cause: null,
    symptom: isUnreachable
      ? t('{node} could not be reached', { node })
      : t('{node} did not answer', { node }),
  };
}

function refusalCause(log: CallLog, call: ApiCall, failed: ProgramRpc): string | null {
  const store = nodeName(failed.to);
  const regionError = regionErrorIn(failed);
  if (regionError?.type === 'NotLeader') {
    if (regionError.leader === null) return t('{store} named no leader to try.', { store });
    const begun = log.items.find((item) => item.type === 'call' && item.startTs === call.startTs);
    const moved = lastNote(
      log,
      begun?.at ?? 0,
      failed.endedAt ?? Infinity,
      ({ region }) => region?.id === regionError.regionId,
    );
    return call.startTs !== null && moved !== undefined
      ? t('The leader moved while your transaction was open.')
      : t('The client took {store} for the leader.', { store });
  }
  if (regionError !== null)
    return t('{store} rejected the request: {reason}.', {
      store,
      reason: regionErrorWords(regionError),
    });
  const [error] = keyErrorsIn(failed);
  if (error?.kind === 'KeyIsLocked')
    return t('Another transaction held a lock on {key}.', { key: shown(error.key) });
  const clause = error && refusalClause(error);
  return clause ? t('{store} rejected the request: {reason}.', { store, reason: clause }) : null;
}
