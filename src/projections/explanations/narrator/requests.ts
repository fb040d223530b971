// Narrates a client's request up to its response. A request inside a transaction is narrated as part of that transaction.

import { paragraph, t } from '../../../language/translate.ts';
import { isRaw } from '../../../tikv/client/request.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import { callErrorWords } from '../../topics/clients/failure-words.ts';
import { endedSentence } from '../../topics/clients/outcome-words.ts';
import { requestWords } from '../../topics/clients/request-words.ts';
import { hasManyRegions, leaderOf } from '../../topics/cluster/questions.ts';
import { mapRegions, regionAt } from '../../topics/cluster/region-map.ts';
import type { Operation } from '../../state/clients.ts';
import type { Deed } from '../../state/deeds.ts';
import { nodeName, nodeNames, shown } from '../../state/format.ts';
import type { Transaction } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import { attemptsOf, txnOf, txnState } from '../../topics/transactions/transaction.ts';
import { conflictStory } from './conflicts.ts';
import { clientDied } from './dead-clients.ts';
import { answerItem, headed, itemNews } from './news.ts';
import { clientBlocked, despite, leaderAwaited } from './obstacles.ts';
import { itemClaims, claiming, going, telling, type Claim, type Story, type Told } from './told.ts';
import { beginning, lockMet, txnStory } from './transactions.ts';
import { isSound, isVacant, missingStores, pdOut } from './troubles.ts';
import { staleReadStory } from './stale-reads.ts';
import { isBackground } from '../../topics/network/message-kind.ts';
import { leftLockStory } from './left-locks.ts';
import { freedWords, statementStory } from './statements.ts';
import { isFault } from './faults.ts';
import { isLeft } from '../../topics/transactions/left-behind.ts';
import { operationOfDeed } from '../../topics/clients/step-requests.ts';
import { withLostWrite } from './lost-writes.ts';
import { newestItem, type ActivityItem } from '../../state/activity.ts';
import { isStaleRead } from '../../topics/transactions/staleness.ts';

export function requestStory(world: World, at: Micros, deed: Deed): Story | null {
  const asked = operationOfDeed(world, deed);
  if (asked === null) return null;
  const { op, outcome, abandoned } = asked;
  const story =
    conflictStory(world, asked, (each) => inTransaction(world, at, each)) ??
    leftLockStory(world, at, asked) ??
    staleReadStory(world, asked) ??
    statementStory(world, asked) ??
    inTransaction(world, at, asked) ??
    plainStory(world, asked, deed);
  const claim: Claim = {
    type: 'op',
    op,
    is: outcome?.status ?? (abandoned ? 'abandoned' : 'open'),
  };
  if (story === null) return null;
  const holder = txnOf(world, asked.txnTs ?? -1);
  const { told, until } = withFreed(world, holder, deed, withLostWrite(world, deed, story));
  return { told: claiming(told, [claim, ...itemClaims(itemTold(world, asked, told))]), until };
}

/** Narrates a fault that hit a transaction's client, or the leader of a paused commit's key, between two steps. */
export function interruptedStory(world: World, at: Micros, deed: Deed): Story | null {
  if (!isFault(deed)) return null;
  const { command } = deed;
  const { list } = world.transactions;
  const victim = command.type === 'kill' && list.findLast(({ client }) => client === command.node);
  if (
    victim &&
    isLeft(world, victim) &&
    victim.begunAt >= (world.nodes[victim.client]?.bootedAt ?? 0)
  )
    return withFreed(world, victim, deed, txnStory(world, at, victim));
  const held = list.filter(({ heldAt }) => heldAt).map((txn) => txnStory(world, at, txn));
  return held.find(({ told }) => told.kind !== 'held') ?? null;
}

function withFreed(world: World, holder: Transaction | null, deed: Deed, story: Story): Story {
  const { told } = story;
  if (holder === null || told.pace !== 'rest') return story;
  const diedAt = told.kind === 'abandoned' ? (world.nodes[holder.client]?.since ?? 0) : 0;
  const freed = freedWords(world, holder, Math.max(deed.at, diedAt));
  if (freed === null) return story;
  // Explaining an ordinary commit matters less than the step that it unblocked.
  const then = paragraph([told.kind === 'finished' ? null : told.then, freed]);
  return { ...story, told: { ...told, then } };
}

/** The activity item that duplicates this headline. A transfer's item does not, because it adds the new balances. */
function itemTold(
  world: World,
  asked: Operation,
  { kind, claims }: Told,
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
        single.type === 'client-died' && single.client === asked.client && at >= asked.startedAt,
    );
  const isAnswer = ['written', 'answered', 'open', 'finished', 'undone', 'unknown'].includes(kind);
  return isAnswer && asked.request.type !== 'move' ? answerItem(world, asked) : undefined;
}

function txnOfRequest(world: World, asked: Operation): Transaction | undefined {
  const { request, client, startedAt, endedAt } = asked;
  if (request.type === 'move') return attemptsOf(world, asked).at(-1);
  if (asked.txnTs !== undefined) return txnOf(world, asked.txnTs) ?? undefined;
  if (isRaw(request) || request.type === 'read' || request.type === 'gc') return undefined;
  const txn = world.transactions.list.findLast(
    (each) => each.client === client && each.begunAt <= (endedAt ?? Infinity),
  );
  const endsIt = endedAt !== null && (request.type === 'commit' || request.type === 'rollback');
  return (txn?.endedAt ?? Infinity) > startedAt || (endsIt && txn?.endedAt === endedAt)
    ? txn
    : undefined;
}

/** Returns null where the request's own response says more, as for a read or a refusal. */
function inTransaction(world: World, at: Micros, asked: Operation): Story | null {
  const { request, outcome, endedAt } = asked;
  const isRead = ['read', 'txn-get', 'txn-scan'].includes(request.type);
  const txn = txnOfRequest(world, asked);
  if (txn === undefined)
    return endedAt === null && ['move', 'begin', 'commit'].includes(request.type)
      ? going(beginning(world, asked))
      : null;
  if (isRead && txn.waits === null) return null;
  const isConflict =
    (txn.conflict !== null && request.type === 'commit') || txnState(txn) === 'deadlocked';
  const lacksLock = asked.isUnlocked || asked.isLockLost;
  if (lacksLock || asked.setback || (outcome?.status === 'failed' && !isConflict)) return null;
  return txnStory(world, at, txn);
}

function plainStory(world: World, asked: Operation, deed: Deed): Story | null {
  const { client, endedAt, outcome, request } = asked;
  if (endedAt === null) return going(underWay(world, asked, deed));
  if (outcome === null) {
    const told = telling('abandoned', 'rest', [{ type: 'died', node: client, since: deed.at }])(
      t('{death} before it got an answer.', { death: clientDied(world, client, deed.at) }),
      request.type === 'move'
        ? t('No store has locked anything, so there is nothing to undo.')
        : t('A request that has reached the leader may still take effect.'),
    );
    return { told, until: endedAt + 1 };
  }
  const { entry, savedBy = [] } = deed;
  if (
    request.type === 'put' &&
    outcome.status === 'ok' &&
    entry &&
    savedBy.length > 1 &&
    isSound(world)
  ) {
    const told = telling('written', 'rest', [{ type: 'entry', ...entry, savedBy }])(
      t('A write counts once most disks have it.'),
      paragraph([
        endedSentence(client, { ...asked, outcome }),
        t('{stores} had saved it when the answer came.', { stores: nodeNames(savedBy) }),
      ]),
    );
    return { told, until: endedAt };
  }
  const item = answerItem(world, asked);
  return item ? { told: { ...itemNews(world, item), kind: 'answered' }, until: endedAt } : null;
}

function underWay(world: World, asked: Operation, { entry, queuedCall }: Deed): Told {
  const { client, request, waiting, startedAt, pdCall } = asked;
  const pace = waiting === null ? 'watch' : 'wait';
  const outage = pdCall === undefined ? null : pdOut(world);
  if (outage !== null) return { ...outage, pace: 'wait' };
  if (request.type !== 'put') {
    const { what, then } = headed(
      t('{client} is waiting to {operation}.', { client, operation: requestWords(request) }),
      t('{client} is waiting for an answer.', { client }),
      lockMet(world, asked) ??
        (waiting &&
          t('It will try again soon, because {reason}.', {
            reason: callErrorWords(waiting.error),
          })),
    );
    const region = asked.region ?? (hasManyRegions(world) ? undefined : mapRegions(world)[0]?.id);
    if (region !== undefined && isVacant(world, region) && !isStaleRead(request))
      return leaderAwaited(world, region, what);
    return telling('asking', pace)(what, then);
  }
  const region = regionAt(mapRegions(world), boundOf('raw', request.key)) ?? 0;
  if (isVacant(world, region))
    return leaderAwaited(world, region, t('The write waits for a leader.'));
  const leader = leaderOf(world, region);
  const silent = world.flights.some(
    ({ from, to, message }) => (from === client || to === client) && !isBackground(message),
  )
    ? null
    : asked.to;
  if (
    silent !== null &&
    silent !== leader?.store &&
    waiting === null &&
    (entry !== undefined || missingStores(world).includes(silent))
  )
    return telling('blocked', 'wait')(
      t('{client} still waits for {store}.', { client, store: nodeName(silent) }),
      t(
        'Another store leads now. Without an answer, {client} can’t tell whether its write happened.',
        { client },
      ),
    );
  const key = shown(request.key);
  const { to, calls } = asked;
  if (
    to !== null &&
    to === leader?.store &&
    queuedCall === calls.at(-1) &&
    world.traffic.queues[to]
  )
    return despite(
      world,
      startedAt,
      telling('sending', pace)(
        t('{key} is in {store}’s queue.', { key, store: nodeName(to) }),
        t('A store serves one request at a time, in the order of their arrival.'),
      ),
    );
  const told =
    entry?.region === region && entry.term === leader?.term
      ? telling('copying', pace, [
          { type: 'entry', ...entry, savedBy: [] },
          { type: 'leads', store: leader.store, region },
        ])(
          t('{store} copies {key} to the others.', { store: nodeName(leader.store), key }),
          t(
            'The leader has added the write to its log, the list of all changes. Each store saves that log on its own disk.',
          ),
        )
      : telling('sending', pace)(
          t('{key} is on its way to the leader.', { key }),
          t('It comes from {client}, a client program. Every write goes to the leader first.', {
            client,
          }),
        );
  return clientBlocked(world, client, [region]) ?? despite(world, startedAt, told);
}
