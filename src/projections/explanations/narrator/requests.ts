// Narrates a client's request up to its response. A request in a transaction is narrated as part of that transaction.

import { paragraph, t } from '../../../language/translate.ts';
import { isAutocommit, spaceOfRequest, isPlain } from '../../../tikv/client/request.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import { callErrorWords } from '../../topics/clients/failure-words.ts';
import { endedSentence } from '../../topics/clients/outcome-words.ts';
import { requestWords } from '../../topics/clients/request-words.ts';
import { hasManyRegions, leaderOf } from '../../topics/cluster/selectors.ts';
import { mapRegions, regionAt } from '../../topics/cluster/region-map.ts';
import type { Operation } from '../../state/clients.ts';
import type { UserCommand } from '../../state/user-commands.ts';
import { nodeName, nodeNames, shown } from '../../state/format.ts';
import type { TrackedTxn } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import { attemptsOf, txnOf, txnState } from '../../topics/transactions/transaction.ts';
import { conflictStory } from './conflicts.ts';
import { clientDied } from './dead-clients.ts';
import { answerItem, fitHeadline, narrateItem } from './activity-narration.ts';
import { clientBlocked, withFaultNote, leaderAwaited } from './obstacles.ts';
import {
  itemClaims,
  withClaims,
  ongoing,
  narrating,
  type Claim,
  type Story,
  type Narration,
} from './narration.ts';
import { narrateBegin, lockEncounterWords, txnStory } from './transactions.ts';
import { isSound, isLeaderless, missingStores, pdOutage } from './cluster-problems.ts';
import { staleReadStory } from './stale-reads.ts';
import { isBackground } from '../../topics/network/message-kind.ts';
import { leftLockStory } from './left-locks.ts';
import { unblockedWords, statementStory } from './statements.ts';
import { isFault } from './faults.ts';
import { hasLeftLocks } from '../../topics/transactions/left-behind.ts';
import { operationOfCommand } from '../../topics/clients/step-requests.ts';
import { withLostWrite } from './lost-writes.ts';
import { newestItem, type ActivityItem } from '../../state/activity.ts';
import { isStaleRead } from '../../topics/transactions/staleness.ts';
import { lacksTimestamp } from '../../topics/transactions/plain-writes.ts';
import type { Replica } from '../../state/raft.ts';
import { narrateHeldUpWrite } from './held-up-writes.ts';
import { operationStatus } from '../../topics/clients/operation-status.ts';
import { stuckFlight } from '../../pictures/cluster/client-waits.ts';

export function requestStory(world: World, at: Micros, issued: UserCommand): Story | null {
  const clientOp = operationOfCommand(world, issued);
  if (clientOp === null) return null;
  const { op, outcome, abandoned } = clientOp;
  const story =
    conflictStory(world, clientOp, (each) => storyInTransaction(world, at, each)) ??
    leftLockStory(world, at, clientOp) ??
    staleReadStory(world, clientOp) ??
    statementStory(world, clientOp) ??
    storyInTransaction(world, at, clientOp) ??
    simpleRequestStory(world, clientOp, issued);
  if (story === null) return null;
  const is = outcome?.status ?? (abandoned ? 'abandoned' : 'open');
  const claim: Claim = { type: 'op', op, is };
  const holder = txnOf(world, clientOp.txnTs ?? -1);
  const adjusted = withLostWrite(world, issued, story);
  const { narration, until } = withUnblocked(world, holder, issued, adjusted);
  const claims = [claim, ...itemClaims(duplicateItem(world, clientOp, narration))];
  return { narration: withClaims(narration, claims), until };
}

/** Narrates a fault between two transaction steps: the client is killed, or a paused commit loses a key's leader. */
export function interruptedStory(world: World, at: Micros, issued: UserCommand): Story | null {
  if (!isFault(issued)) return null;
  const { command } = issued;
  const { list } = world.transactions;
  const victim = command.type === 'kill' && list.findLast(({ client }) => client === command.node);
  if (
    victim &&
    hasLeftLocks(world, victim) &&
    victim.begunAt >= (world.nodes[victim.client]?.bootedAt ?? 0)
  )
    return withUnblocked(world, victim, issued, txnStory(world, at, victim));
  const held = list.filter(({ heldAt }) => heldAt).map((txn) => txnStory(world, at, txn));
  return held.find(({ narration }) => narration.kind !== 'held') ?? null;
}

function withUnblocked(
  world: World,
  holder: TrackedTxn | null,
  issued: UserCommand,
  story: Story,
): Story {
  const { narration } = story;
  if (holder === null || narration.pace !== 'rest') return story;
  const diedAt = narration.kind === 'abandoned' ? (world.nodes[holder.client]?.since ?? 0) : 0;
  const unblocked = unblockedWords(world, holder, Math.max(issued.at, diedAt));
  if (unblocked === null) return story;
  // After an ordinary commit, describe the step that it unblocked instead of explaining the commit.
  const then = paragraph([narration.kind === 'finished' ? null : narration.then, unblocked]);
  return { ...story, narration: { ...narration, then } };
}

/** Returns the activity item that this headline repeats. A transfer's item is exempt, as it adds the new balances. */
function duplicateItem(
  world: World,
  clientOp: Operation,
  { kind, claims }: Narration,
): ActivityItem | undefined {
  const { history } = world;
  if (kind === 'locked')
    return newestItem(history, 'locked', ({ startTs }) =>
      claims.some((claim) => claim.type === 'txn' && claim.startTs === startTs),
    );
  if (kind === 'abandoned')
    return newestItem(
      history,
      'single',
      ({ at, single }) =>
        single.type === 'client-died' &&
        single.client === clientOp.client &&
        at >= clientOp.startedAt,
    );
  const isAnswer = ['written', 'answered', 'open', 'finished', 'undone', 'unknown'].includes(kind);
  return isAnswer && clientOp.request.type !== 'move' ? answerItem(world, clientOp) : undefined;
}

function txnOfRequest(world: World, clientOp: Operation): TrackedTxn | undefined {
  const { request, client, startedAt, endedAt } = clientOp;
  if (request.type === 'move') return attemptsOf(world, clientOp).at(-1);
  if (clientOp.txnTs !== undefined) return txnOf(world, clientOp.txnTs) ?? undefined;
  if (isPlain(request) || request.type === 'read' || request.type === 'gc') return undefined;
  const txn = world.transactions.list.findLast(
    (each) => each.client === client && each.begunAt <= (endedAt ?? Infinity),
  );
  const endsTxn = endedAt !== null && (request.type === 'commit' || request.type === 'rollback');
  return (txn?.endedAt ?? Infinity) > startedAt || (endsTxn && txn?.endedAt === endedAt)
    ? txn
    : undefined;
}

/** Narrates a request as part of its transaction. Returns null if its own response is more informative, as for a read. */
function storyInTransaction(world: World, at: Micros, clientOp: Operation): Story | null {
  const { request, outcome, endedAt } = clientOp;
  const isRead = ['read', 'txn-get', 'txn-scan'].includes(request.type);
  const txn = txnOfRequest(world, clientOp);
  if (txn === undefined)
    return endedAt === null && ['move', 'begin', 'commit'].includes(request.type)
      ? ongoing(narrateBegin(world, clientOp))
      : null;
  if (isRead && txn.waits === null) return null;
  const isConflict =
    (txn.conflict !== null && request.type === 'commit') || txnState(txn) === 'deadlocked';
  // Return null for a missing lock, a cause hidden from the client (`setback`), or any failure but a conflict.
  const lacksLock = clientOp.isUnlocked || clientOp.isLockLost;
  if (lacksLock || clientOp.setback || (outcome?.status === 'failed' && !isConflict)) return null;
  return txnStory(world, at, txn);
}

function simpleRequestStory(world: World, clientOp: Operation, issued: UserCommand): Story | null {
  const { client, endedAt, outcome, request } = clientOp;
  if (endedAt === null) return ongoing(narratePending(world, clientOp, issued));
  if (outcome === null) {
    const narration = narrating('abandoned', 'rest', [
      { type: 'died', node: client, since: issued.at },
    ])(
      t('{death} before it got an answer.', { death: clientDied(world, client, issued.at) }),
      request.type === 'move'
        ? t('No store has locked anything, so there is nothing to undo.')
        : t('A request that has reached the leader may still take effect.'),
    );
    return { narration, until: endedAt + 1 };
  }
  const { entry, savedBy = [] } = issued;
  const isWritten = request.type === 'put' && outcome.status === 'ok';
  if (isWritten && entry && savedBy.length > 1 && isSound(world)) {
    const narration = narrating('written', 'rest', [{ type: 'entry', ...entry, savedBy }])(
      t('A write counts once most disks have it.'),
      paragraph([
        endedSentence(client, { ...clientOp, outcome }),
        t('{stores} had saved it when the answer came.', { stores: nodeNames(savedBy) }),
      ]),
    );
    return { narration, until: endedAt };
  }
  const item = answerItem(world, clientOp);
  return item
    ? { narration: { ...narrateItem(world, item), kind: 'answered' }, until: endedAt }
    : null;
}

function narratePending(
  world: World,
  clientOp: Operation,
  { entry, queuedCall }: UserCommand,
): Narration {
  const { client, request, waiting, startedAt, pdCall } = clientOp;
  const pace = waiting === null ? 'watch' : 'wait';
  const heldUp = narrateHeldUpWrite(world, clientOp);
  if (heldUp !== null) return heldUp;
  const outage = pdCall === undefined ? null : pdOutage(world);
  if (outage !== null) return { ...outage, pace: 'wait' };
  if (request.type !== 'put') {
    const { what, then } = fitHeadline(
      t('{client} is waiting to {operation}.', { client, operation: requestWords(request) }),
      t('{client} is waiting for an answer.', { client }),
      lockEncounterWords(world, clientOp) ??
        (waiting &&
          t('It will try again soon, because {reason}.', {
            reason: callErrorWords(waiting.error),
          })),
    );
    const region =
      clientOp.region ?? (hasManyRegions(world) ? undefined : mapRegions(world)[0]?.id);
    if (region !== undefined && isLeaderless(world, region) && !isStaleRead(request))
      return leaderAwaited(world, region, what);
    return narrating('asking', pace)(what, then);
  }
  const region = regionAt(mapRegions(world), boundOf(spaceOfRequest(request), request.key)) ?? 0;
  if (isLeaderless(world, region))
    return leaderAwaited(world, region, t('The write waits for a leader.'));
  const leader = leaderOf(world, region);
  const hasMessages = world.flights.some(
    ({ from, to, message }) => (from === client || to === client) && !isBackground(message),
  );
  // If none of the client's messages is in flight, the store that it last called (`to`) has not answered.
  const awaitedStore = hasMessages || lacksTimestamp(clientOp) ? null : clientOp.to;
  if (
    awaitedStore !== null &&
    awaitedStore !== leader?.store &&
    waiting === null &&
    (entry !== undefined || missingStores(world).includes(awaitedStore))
  )
    return narrating('blocked', 'wait')(
      t('{client} still waits for {store}.', { client, store: nodeName(awaitedStore) }),
      t(
        'Another store leads now. Without an answer, {client} can’t tell whether its write happened.',
        { client },
      ),
    );
  const key = shown(request.key);
  const { to, calls } = clientOp;
  const isQueued = to !== null && queuedCall === calls.at(-1) && world.traffic.queues[to];
  if (isQueued && to === leader?.store) {
    const what = t('{key} is in {store}’s queue.', { key, store: nodeName(to) });
    const then = t('A store serves one request at a time, in the order of their arrival.');
    return withFaultNote(world, startedAt, narrating('sending', pace)(what, then));
  }
  const narration =
    entry?.region === region && entry.term === leader?.term
      ? narrating('copying', pace, [
          { type: 'entry', ...entry, savedBy: [] },
          { type: 'leads', store: leader.store, region },
        ])(
          t('{store} copies {key} to the others.', { store: nodeName(leader.store), key }),
          t(
            'The leader has added the write to its log, the list of all changes. Each store saves that log on its own disk.',
          ),
        )
      : ((hasMessages ? null : narrateChecking(world, clientOp, key, leader)) ??
        narrateSending(clientOp, key, leader));
  return clientBlocked(world, client, [region]) ?? withFaultNote(world, startedAt, narration);
}

/** Narrates what the leader does before it logs a write on a transactional key. A raw write is logged at once. */
function narrateChecking(
  world: World,
  clientOp: Operation,
  key: string,
  leader: Replica | null,
): Narration | null {
  const { client, tries = [] } = clientOp;
  const status = operationStatus(clientOp);
  const call = tries.at(-1);
  if (status.kind !== 'waiting' || status.store !== leader?.store) return null;
  if (call?.type !== 'prewrite' || call.isAnswered || call.failure) return null;
  if (stuckFlight(world, client, call.call) !== undefined) return null;
  const { store, region } = leader;
  return narrating('sending', 'watch', [{ type: 'leads', store, region }])(
    t('{store} checks before it writes {key}.', { store: nodeName(store), key }),
    t('It makes sure that it is still the leader, and that nobody else is changing {key}.', {
      key,
    }),
  );
}

/** Narrates a write that no leader has added to its log yet. */
function narrateSending(clientOp: Operation, key: string, leader: Replica | null): Narration {
  const { client, request, waiting, to } = clientOp;
  const pace = waiting === null ? 'watch' : 'wait';
  if (leader !== null && to !== null && to !== leader.store && !lacksTimestamp(clientOp)) {
    const { store, region } = leader;
    return narrating('sending', pace, [{ type: 'leads', store, region }])(
      t('{client} is looking for the leader.', { client }),
      t('It sent {key} to {store}, but only {leader}, the leader, takes writes.', {
        key,
        store: nodeName(to),
        leader: nodeName(store),
      }),
    );
  }
  // One sentence covers the timestamp and the trip, because the first screen does not draw PD yet.
  if (isAutocommit(request))
    return narrating(lacksTimestamp(clientOp) ? 'timestamp' : 'sending', pace)(
      t('{client} sends {key} to the leader.', { client, key }),
      t(
        '{client}, a client program, first gets a timestamp for it. Every write goes to the leader.',
        { client },
      ),
    );
  return narrating('sending', pace)(
    t('{key} is on its way to the leader.', { key }),
    t('It comes from {client}, a client program. Every write goes to the leader first.', {
      client,
    }),
  );
}
