// Answers why a client waits, or why it got its answer.

import { assert } from '../../base/assert.ts';
import { t } from '../../language/translate.ts';
import type { ClientOutcome } from '../../tikv/client/request.ts';
import type { NodeId } from '../../tikv/ids.ts';
import { leaderOf, operation } from '../cluster/questions.ts';
import { operationStatus } from '../clients/operation-status.ts';
import { holdUpOf } from '../clients/setback.ts';
import type { Operation } from '../state/clients.ts';
import { clock, duration, nodeName } from '../state/format.ts';
import { linkKey, type World } from '../state/world.ts';
import { callErrorWords, withSetback } from '../clients/failure-words.ts';
import { asSentence } from '../wording/line.ts';
import { endedWords } from '../clients/outcome-words.ts';
import { requestWords } from '../clients/request-words.ts';
import { answer, decided, explained, type Root } from './cause.ts';
import { entryProgress } from './entry-answers.ts';
import { whyNotUp } from './why-down.ts';
import { courseOf, operationCauses, type Course } from './operations.ts';
import { isOfNewestCall } from './requests.ts';
import { last, newest, type Asked, type RecordOf } from '../journal/search.ts';

export function whyClient(asked: Asked, id: NodeId): Root[] {
  const state = asked.world.clients[id];
  const client = nodeName(id);
  if (state === undefined) return [answer(null, t('There is no client {client}.', { client }))];
  if (asked.world.nodes[id]?.status !== 'up') return [whyNotUp(asked, id)];
  const current = state.open[0] ?? state.ended.at(-1);
  return current === undefined
    ? [answer(null, t('{client} has not sent a request yet.', { client }))]
    : whyOperation(asked, current.op);
}

type Roots = [first: Root, ...details: Root[]];

export function whyOperation(asked: Asked, op: number): Root[] {
  const course = courseOf(asked, op);
  const [first, ...details] = operationState(asked, course);
  return [explained(first, () => operationCauses(asked, course)), ...details];
}

function operationState(asked: Asked, course: Course): Roots {
  const { op } = course;
  const found = operation(asked.world, op);
  if (found === null)
    return [
      answer(
        null,
        t('Operation {op} is unknown. It never existed, or it is too old to be kept.', { op }),
      ),
    ];
  return found.outcome === null
    ? whyOpen(asked, found, course)
    : whyEnded(asked, found, found.outcome, course);
}

function whyOpen(asked: Asked, found: Operation, { waits }: Course): Roots {
  const { world } = asked;
  const { op } = found;
  const status = operationStatus(found);
  const client = nodeName(found.client);
  const request = requestWords(found.request);
  if (status.kind === 'abandoned')
    return [
      answer(
        null,
        t('Operation {op}: {client} asked to {request}, then lost its power.', {
          op,
          client,
          request,
        }),
      ),
    ];
  if (status.kind === 'retrying') {
    const { backoff: waiting } = status;
    const statement = t(
      'Operation {op}: {client} asked to {request}, and will retry in {time}: {reason}',
      {
        op,
        client,
        request,
        time: duration(Math.max(0, waiting.until - world.at)),
        reason: callErrorWords(waiting.error),
      },
    );
    const sentence = asSentence(withSetback(statement, holdUpOf(world, found, waiting.error)));
    return [answer(waits.at(-1) ?? null, sentence), ...lastRefusal(asked, found)];
  }
  if (status.kind === 'asking-pd') {
    const sentence =
      status.wants === 'timestamp'
        ? t('Operation {op}: {client} asked to {request}, and is asking PD for a timestamp.', {
            op,
            client,
            request,
          })
        : t(
            'Operation {op}: {client} asked to {request}, and is asking PD which Region has the key.',
            { op, client, request },
          );
    return [answer(null, sentence)];
  }
  assert(status.kind === 'waiting', 'an operation that has no outcome');
  const { store: to } = status;
  const isOurs = isOfNewestCall(asked, found);
  const proposed = newest(
    asked,
    'raftstore/proposed',
    (each) => each.id.node === to && isOurs(each),
  );
  if (proposed === null)
    return [
      answer(
        null,
        asSentence(withSetback(waitWords(world, found, to), holdUpOf(world, found, null))),
      ),
    ];
  const sentence = t(
    'Operation {op}: {client} asked to {request}. It is entry {index} of {store}’s log and not answered yet.',
    { op, client, request, index: proposed.event.index, store: nodeName(to) },
  );
  return [answer(proposed, sentence), entryProgress(asked, proposed.event)];
}

/** Without a final period. */
function waitWords(world: World, found: Operation, to: NodeId): string {
  const { op } = found;
  const client = nodeName(found.client);
  const request = requestWords(found.request);
  const store = nodeName(to);
  const status = world.nodes[to]?.status;
  if (status === 'paused')
    return t(
      'Operation {op}: {client} asked to {request}, and is waiting for {store}, which is paused',
      { op, client, request, store },
    );
  if (status !== 'up')
    return t(
      'Operation {op}: {client} asked to {request}, and is waiting for {store}, which is down',
      { op, client, request, store },
    );
  if (world.links[linkKey(found.client, to)]?.cut === true)
    return t(
      'Operation {op}: {client} asked to {request}, and is waiting for {store}, but the link to it is cut',
      { op, client, request, store },
    );
  if (world.links[linkKey(to, found.client)]?.cut === true)
    return t(
      'Operation {op}: {client} asked to {request}, and is waiting for {store}, but the link back is cut',
      { op, client, request, store },
    );
  return t(
    'Operation {op}: {client} asked to {request}, and is waiting for {store}, which has not answered yet',
    { op, client, request, store },
  );
}

/** The newest rejection of one of an operation's calls. */
function lastRefusal(asked: Asked, { client, region, calls, endedAt }: Operation): Root[] {
  const refused = newest(
    asked,
    'raftstore/request-refused',
    ({ at, event }) =>
      event.client === client && calls.includes(event.request) && at < (endedAt ?? Infinity),
  );
  if (refused === null) return [];
  const store = nodeName(refused.id.node);
  const error = refused.event.error.type;
  const leader = region === null ? null : leaderOf(asked.world, region);
  const sentence =
    leader === null
      ? t('{store} rejected it with {error}; there is no leader now.', { store, error })
      : t('{store} rejected it with {error}; {leader} is the leader now.', {
          store,
          error,
          leader: nodeName(leader.store),
        });
  return [answer(refused, sentence)];
}

function whyEnded(
  asked: Asked,
  found: Operation,
  outcome: ClientOutcome,
  { ended }: Course,
): Roots {
  const { op, attempts, setback = null } = found;
  // A lost lock replaces the error of a failure. Any other setback is a sentence of its own, after the attempts.
  const isApart = setback?.type !== 'lost-lock' || outcome.status !== 'failed';
  const result = endedWords(nodeName(found.client), {
    ...found,
    outcome,
    setback: isApart ? null : setback,
  });
  const statement =
    attempts > 1
      ? t('Operation {op}: {result} ({attempts} attempts)', { op, result, attempts })
      : t('Operation {op}: {result}', { op, result });
  const took = (found.endedAt ?? found.startedAt) - found.startedAt;
  // After retries, the chain says what took the time. How the last attempt succeeded would only push it out of sight.
  const isRetried = attempts > 1 && outcome.status === 'ok' && found.served === null;
  return [
    answer(ended, asSentence(withSetback(statement, isApart ? setback : null))),
    ...(isRetried ? [] : howServed(asked, found)),
    ...(took === 0
      ? []
      : [answer(null, t('The operation took {time}.', { time: duration(took) }))]),
  ];
}

/** What a store did for an operation: how it answered a read, or which entry a write became. */
function howServed(asked: Asked, found: Operation): Root[] {
  const isOurs = isOfNewestCall(asked, found);
  const read = newest(asked, 'raftstore/read-served', isOurs);
  // A store reads before every step of a transaction. How it read does not explain a lock, a commit or a refusal.
  const isStep =
    ['lock', 'commit', 'rollback'].includes(found.request.type) ||
    (found.outcome?.status === 'failed' && found.outcome.why.type === 'txn-refused');
  if (read !== null && !isStep) return howRead(asked, read);
  // Unless it succeeded, its index may hold another leader's entry by now.
  if (found.outcome?.status !== 'ok') return lastRefusal(asked, found);
  const proposed = newest(asked, 'raftstore/proposed', isOurs);
  return proposed === null ? [] : [entryProgress(asked, proposed.event)];
}

function howRead(asked: Asked, read: RecordOf<'raftstore/read-served'>): Root[] {
  const { path, readIndex: index, region } = read.event;
  const store = nodeName(read.id.node);
  const time = clock(read.at);
  if (path === 'local') {
    const statement = t(
      '{store} answered it at {time} with everything up to entry {index}, from its lease, which ends before its followers’ election timeouts do',
      { store, time, index },
    );
    return [decided(read, statement, { rule: 'raftstore/lease-valid', holds: true, facts: {} })];
  }
  const served = answer(
    read,
    path === 'replica'
      ? t(
          '{store} answered it at {time} with everything up to entry {index}, as a follower, after its leader had told it how far to apply.',
          { store, time, index },
        )
      : t(
          '{store} answered it at {time} with everything up to entry {index}, after a majority had confirmed that it is still the leader.',
          { store, time, index },
        ),
  );
  const confirmed = last(
    asked,
    'raft/read-index-confirmed',
    read,
    ({ event }) => event.region === region && event.index === index,
  );
  if (confirmed === null) return [served];
  const statement = t('{store} was still the leader', { store: nodeName(confirmed.id.node) });
  return [served, decided(confirmed, statement, confirmed.event.verdict)];
}
