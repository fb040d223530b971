// The details about an operation: how it ended or what it waits for, and how a store served it.

import { t } from '../../../../language/translate.ts';
import { callErrorWords, withSetback } from '../../../topics/clients/failure-words.ts';
import { endedWords } from '../../../topics/clients/outcome-words.ts';
import { requestWords } from '../../../topics/clients/request-words.ts';
import { holdUpOf } from '../../../topics/clients/setback.ts';
import { operation } from '../../../topics/cluster/questions.ts';
import { having, last, type Asked, type RecordOf } from '../../../topics/journal/search.ts';
import type { Operation } from '../../../state/clients.ts';
import { clock, duration, nodeName, series } from '../../../state/format.ts';
import { leavesOf } from '../../../topics/trace/parts.ts';
import { lengthOf } from '../../../topics/trace/spans.ts';
import type { TraceSpan } from '../../../topics/trace/trace.ts';
import { asSentence } from '../../../topics/wording/line.ts';
import { answer, decided, type Root } from '../answer/cause.ts';
import type { Journey } from '../waits/delays.ts';
import { handled } from '../causes/requests.ts';
import { entryProgress } from '../replicas/entry.ts';
import { journeyCauses } from './failures.ts';

export function operationDetails(asked: Asked, journey: Journey): Root[] {
  const { op, client, ended, trace } = journey;
  const found = operation(asked.world, op);
  const sentence =
    ended === null
      ? openWords(asked, journey, found)
      : endedSentence(found ?? { ...ended.event, client, unseen: [] });
  const time = ended === null ? 0 : lengthOf(trace);
  const took = answer(null, t('The operation took {time}.', { time: duration(time) }));
  const root = answer(ended, sentence, () => journeyCauses(asked, journey));
  return [root, ...howServed(asked, journey), ...(time === 0 ? [] : [took])];
}

const named = ({ label, where }: TraceSpan): string =>
  where === '' ? label : t('{label} ({where})', { label, where });

function openWords({ world }: Asked, journey: Journey, found: Operation | null): string {
  const { op, started, death, trace, calls } = journey;
  const backoff = found?.waiting ?? null;
  const steps = [...calls.slice(-1).filter(({ isOpen }) => isOpen), ...leavesOf(trace).slice(-1)];
  const client = nodeName(journey.client);
  const asking = t('Operation {op}: {client} asked to {request}', {
    op,
    client,
    request: requestWords(started.event.request),
  });
  if (death !== null) return t('{asking}, then lost its power.', { asking });
  const statement =
    backoff !== null && backoff.until > world.at
      ? t('{asking}, and will retry in {time}: {reason}', {
          asking,
          time: duration(backoff.until - world.at),
          reason: callErrorWords(backoff.error),
        })
      : steps.length === 0
        ? asking
        : t('{asking}. It is now at: {step}', { asking, step: series(steps.map(named)) });
  return asSentence(
    withSetback(statement, found && holdUpOf(world, found, backoff?.error ?? null)),
  );
}

type Ended = Pick<Operation, 'op' | 'client' | 'request' | 'outcome' | 'unseen' | 'setback'>;

export function endedSentence(found: Ended): string {
  const { op, outcome, setback = null } = found;
  if (outcome === null) return '';
  // A lost lock replaces the error of a failure. Any other setback is a sentence of its own.
  const isApart = setback?.type !== 'lost-lock' || outcome.status !== 'failed';
  const result = endedWords(nodeName(found.client), {
    ...found,
    outcome,
    setback: isApart ? null : setback,
  });
  const statement = t('Operation {op}: {result}', { op, result });
  return asSentence(withSetback(statement, isApart ? setback : null));
}

/** What the store did with the operation's last call: which entry it became, or how it was read. */
function howServed(asked: Asked, journey: Journey): Root[] {
  const { ended, calls } = journey;
  const call = calls.at(-1);
  // Unless it succeeded or still waits, its index may hold another leader's entry by now.
  if (call === undefined || call.kind === 'failed' || journey.started.event.request.type === 'gc')
    return [];
  if (ended === null ? !call.isOpen : ended.event.outcome.status !== 'ok') return [];
  const proposed = handled(asked, [call], 'raftstore/proposed').at(-1);
  if (proposed !== undefined) return [entryProgress(asked, proposed.event)];
  // A store reads before every step of a transaction, and how it read does not explain such a step.
  const read = ['read', 'write'].includes(call.kind)
    ? handled(asked, [call], 'raftstore/read-served').at(-1)
    : undefined;
  return read === undefined ? [] : howRead(asked, read);
}

function howRead(asked: Asked, read: RecordOf<'raftstore/read-served'>): Root[] {
  const { path, readIndex: index, region } = read.event;
  const store = nodeName(read.id.node);
  const statement = t(
    '{store} answered it at {time} with everything up to entry {index}, {path, select, stale {as a stale read, without asking any other node} local {from its lease, which ends before its followers’ election timeouts do} replica {as a follower, after its leader had told it how far to apply} other {after a majority had confirmed that it is still the leader}}',
    { store, time: clock(read.at), index, path },
  );
  if (path === 'local')
    return [decided(read, statement, { rule: 'raftstore/lease-valid', holds: true, facts: {} })];
  const served = answer(read, asSentence(statement));
  // A leader may answer a follower from its lease, without any round of heartbeats.
  if (path !== 'read-index') return [served];
  const confirmed = last(asked, 'raft/read-index-confirmed', read, having({ region, index }));
  if (confirmed === null) return [served];
  const finding = t('{store} was still the leader', { store: nodeName(confirmed.id.node) });
  return [served, decided(confirmed, finding, confirmed.event.verdict)];
}
