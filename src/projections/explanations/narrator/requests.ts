// The story of a client's request, up to its answer. A request within a transaction is told as that transaction.

import { paragraph, t } from '../../../language/translate.ts';
import { isRaw } from '../../../tikv/client/request.ts';
import type { Micros, RegionId } from '../../../tikv/ids.ts';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import { callErrorWords } from '../../topics/clients/failure-words.ts';
import { endedSentence } from '../../topics/clients/outcome-words.ts';
import { requestWords } from '../../topics/clients/request-words.ts';
import { leaderOf, operation, replicasOf } from '../../topics/cluster/questions.ts';
import { mapRegions, reachesMajority, regionAt } from '../../topics/cluster/region-map.ts';
import type { Operation } from '../../state/clients.ts';
import type { Deed } from '../../state/deeds.ts';
import { nodeName, nodeNames, shown } from '../../state/format.ts';
import type { Transaction } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import {
  attemptsOf,
  transactionsInSight,
  txnState,
} from '../../topics/transactions/transaction.ts';
import { transactionsSentence } from '../../topics/transactions/txn-sentence.ts';
import { OWN_VOICE } from '../../topics/wording/voice.ts';
import { conflictStory } from './conflicts.ts';
import { clientDied, isLeft } from './dead-clients.ts';
import { headed, itemNews } from './news.ts';
import { clientBlocked, despite, leaderAwaited } from './obstacles.ts';
import { claiming, going, telling, type Claim, type Story, type Told } from './told.ts';
import { beginning, txnStory } from './transactions.ts';
import { isSound, isVacant, missingStores, pdOut } from './troubles.ts';
import { staleReadStory } from './stale-reads.ts';
import { isBackground } from '../../topics/network/message-kind.ts';

export function requestStory(world: World, at: Micros, deed: Deed): Story | null {
  const asked = operation(world, deed.op ?? -1);
  if (asked === null) return null;
  const { op, outcome, abandoned } = asked;
  const story =
    conflictStory(world, asked, (each) => inTransaction(world, at, each)) ??
    inTransaction(world, at, asked) ??
    staleReadStory(world, asked) ??
    plainStory(world, at, asked, deed);
  const claim: Claim = {
    type: 'op',
    op,
    is: outcome?.status ?? (abandoned ? 'abandoned' : 'open'),
  };
  return story && { ...story, told: claiming(story.told, [claim]) };
}

function txnOfRequest(world: World, asked: Operation): Transaction | undefined {
  const { request, client, startedAt, endedAt } = asked;
  if (request.type === 'move') return attemptsOf(world, asked).at(-1);
  if (isRaw(request) || request.type === 'read' || request.type === 'gc') return undefined;
  const txn = world.transactions.list.findLast(
    (each) => each.client === client && each.begunAt <= (endedAt ?? Infinity),
  );
  const endsIt = endedAt !== null && (request.type === 'commit' || request.type === 'rollback');
  return (txn?.endedAt ?? Infinity) > startedAt || (endsIt && txn?.endedAt === endedAt)
    ? txn
    : undefined;
}

/** Null leaves the request to its own answer, which says more about a read or a refusal. */
function inTransaction(world: World, at: Micros, asked: Operation): Story | null {
  const { op, request, outcome, endedAt } = asked;
  const isRead = ['read', 'txn-get', 'txn-scan'].includes(request.type);
  const settled = world.transactions.list.findLast(({ met }) =>
    met.some(
      (each) => each.op === op && (each.status === 'committed' || each.status === 'rolled-back'),
    ),
  );
  if (isRead && settled !== undefined && isLeft(world, settled)) {
    const { told } = txnStory(world, at, settled);
    return {
      told: { ...told, pace: endedAt === null ? 'watch' : 'rest' },
      until: endedAt ?? Infinity,
    };
  }
  const txn = txnOfRequest(world, asked);
  if (txn === undefined)
    return endedAt === null && ['move', 'begin', 'commit'].includes(request.type)
      ? going(beginning(world, asked))
      : null;
  if (isRead && txn.waits === null) return null;
  const isConflict =
    (txn.conflict !== null && request.type === 'commit') || txnState(txn) === 'deadlocked';
  if (asked.isUnlocked || asked.setback || (outcome?.status === 'failed' && !isConflict))
    return null;
  return txnStory(world, at, txn);
}

function plainStory(world: World, at: Micros, asked: Operation, deed: Deed): Story | null {
  const { client, endedAt, outcome, request } = asked;
  if (endedAt === null) return going(underWay(world, at, asked, deed));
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
        savedBy.length < replicasOf(world, entry.region).length
          ? t('The leader need not wait for the rest.')
          : null,
      ]),
    );
    return { told, until: endedAt };
  }
  const item = world.history.findLast(
    (each) =>
      each.at === endedAt &&
      each.type === 'single' &&
      each.single.type === 'operation' &&
      each.single.operation.client === client,
  );
  return item
    ? { told: { ...itemNews(world, item, OWN_VOICE), kind: 'answered' }, until: endedAt }
    : null;
}

/** A leader that is cut off still takes a write into its log. */
function heldWrite(world: World, region: RegionId, entry: Deed['entry']): Told {
  const told = leaderAwaited(world, region, t('The write waits for a leader.'));
  const leader = leaderOf(world, region);
  if (entry?.region !== region || entry.term !== leader?.term) return told;
  if (entry.index <= leader.commit || reachesMajority(world, region, leader.store)) return told;
  return {
    ...claiming(told, [{ type: 'entry', ...entry, savedBy: [] }]),
    what: t('The write waits for a majority.'),
    then: t('{store} has it in its log, but reaches too few stores to commit it.', {
      store: nodeName(leader.store),
    }),
  };
}

function underWay(world: World, at: Micros, asked: Operation, { entry }: Deed): Told {
  const { client, request, waiting, startedAt, pdCall } = asked;
  const pace = waiting === null ? 'watch' : 'wait';
  const outage = pdCall === undefined ? null : pdOut(world);
  if (outage !== null) return { ...outage, pace: 'wait' };
  if (request.type !== 'put') {
    const { what, then } = headed(
      t('{client} is waiting to {operation}.', { client, operation: requestWords(request) }),
      t('{client} is waiting for an answer.', { client }),
      transactionsSentence(
        world,
        transactionsInSight(world, at).filter((txn) => txn.met.some(({ op }) => op === asked.op)),
      ) ??
        (waiting &&
          t('It will try again soon, because {reason}.', {
            reason: callErrorWords(waiting.error),
          })),
    );
    if (asked.region !== null && isVacant(world, asked.region))
      return leaderAwaited(world, asked.region, what);
    return telling('asking', pace)(what, then);
  }
  const region = regionAt(mapRegions(world), boundOf('raw', request.key)) ?? 0;
  if (isVacant(world, region)) return heldWrite(world, region, entry);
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
