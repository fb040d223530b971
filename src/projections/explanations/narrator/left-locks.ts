// Narrates a request that runs into a lock left by a dead client or a paused commit, and then checks the primary for
// the outcome.

import { paragraph, t } from '../../../language/translate.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { newestItem } from '../../state/activity.ts';
import type { Operation } from '../../state/clients.ts';
import { shown } from '../../state/format.ts';
import type { LockEncounter, TrackedTxn } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import { primaryOf } from '../../topics/bank/account-words.ts';
import { endedSentence } from '../../topics/clients/outcome-words.ts';
import { hasLeftLocks } from '../../topics/transactions/left-behind.ts';
import { requesterName } from '../../topics/clients/step-requests.ts';
import { nameWord, tsWord } from '../../topics/transactions/txn-words.ts';
import { waitEnd } from './lock-waits.ts';
import { answerItem, fitHeadline } from './activity-narration.ts';
import { resultWords } from './statements.ts';
import {
  withClaims,
  ongoing,
  itemClaims,
  narrating,
  type Story,
  type Wording,
} from './narration.ts';
import { txnStory } from './transactions.ts';
import { isSound, isLeaderless } from './cluster-problems.ts';

/**
 * Narrates a request that runs into a leftover lock. Returns null for a failure, a missing leader or a waiting writer,
 * which the generic request narration covers.
 */
export function leftLockStory(world: World, at: Micros, clientOp: Operation): Story | null {
  const { op, request, outcome, endedAt, reading } = clientOp;
  const isRead = ['read', 'get', 'scan', 'txn-get', 'txn-scan'].includes(request.type);
  if (!isRead && (endedAt === null || clientOp.txnTs === undefined || 'stepwise' in request))
    return null;
  if (endedAt === null ? isLeaderless(world, clientOp.region) : outcome?.status !== 'ok')
    return null;
  // `met` lists the requests that ran into a transaction's locks, and `heldAt` is set if its commit is paused.
  const owner = world.transactions.list.findLast(
    (each) => each.met.some((met) => met.op === op) && (each.heldAt || hasLeftLocks(world, each)),
  );
  const encounters = owner?.met.filter((met) => met.op === op) ?? [];
  const encounter = encounters.findLast(({ status }) => status !== null) ?? encounters[0];
  if (owner === undefined || encounter === undefined) return null;
  const { status } = encounter;
  // If the request ended while the lock was last seen alive, another client removed it, so there is nothing to add.
  if (endedAt !== null && status === 'alive') return null;
  const name = requesterName(world, clientOp);
  const words = encounterWords(world, name, owner, encounter);
  const { what, then } = fitHeadline(words.what, t('{txn} met a lock.', { txn: name }), words.then);
  // With a safety rule off, the reader may not have checked the primary, so describe the keys' actual state.
  const narration = isSound(world)
    ? narrating(status === null ? 'lock-met' : 'lock-settled', 'watch', [
        { type: 'asked', op, holder: owner.startTs, status },
        ...itemClaims(
          newestItem(world.history, 'lock-settled', (item) => item.at === encounter.at),
        ),
      ])(what, then)
    : txnStory(world, at, owner).narration;
  if (outcome === null || endedAt === null)
    return ongoing({ ...narration, pace: status === 'alive' ? 'wait' : 'watch' });
  const answer = resultWords(world, clientOp);
  const resultSentence =
    request.type === 'commit'
      ? t('{txn} is committed.', { txn: name })
      : endedSentence(name, { ...clientOp, outcome });
  // If the read returned an old value, explain that rather than how the primary was checked.
  const readOldValue = answer !== null && (status === 'pushed' || reading?.keys[0]?.newer);
  const version =
    status === 'committed' || !isRead
      ? null
      : reading?.keys.find(({ key }) => key === encounter.key)?.version;
  const versionSentence = version
    ? t('{key}’s version is from {ts}.', {
        key: shown(encounter.key),
        ts: tsWord(world, version.commitTs),
      })
    : null;
  const sentences = readOldValue
    ? [answer.what, answer.then]
    : [narration.then, answer?.what ?? resultSentence, versionSentence];
  return {
    narration: withClaims(
      { ...narration, then: paragraph(sentences), pace: 'rest' },
      itemClaims(answerItem(world, clientOp)),
    ),
    until: endedAt,
  };
}

function encounterWords(
  world: World,
  txn: string,
  other: TrackedTxn,
  encounter: LockEncounter,
): Wording {
  const { status } = encounter;
  const holder = nameWord(other.name);
  const primary = primaryOf(other);
  const key = shown(encounter.key);
  if (status === null)
    return {
      what: t('{txn} meets {holder}’s lock on {key}.', { txn, holder, key }),
      then: t(
        'The lock names {primary} as its primary, so {client} asks there whether the transaction is committed.',
        { primary, client: txn },
      ),
    };
  if (status === 'alive')
    return {
      what: t('{clause}.', {
        clause: t('{txn} waits for {holder}’s lock on {key}', { txn, holder, key }),
      }),
      then: waitEnd(world, txn, other),
    };
  if (status === 'pushed')
    return {
      what: t('{txn} read past {holder}’s lock.', { txn, holder }),
      then: t('It asked {primary}, the primary: undecided, and the lock had not expired.', {
        primary,
      }),
    };
  const isCommitted = status === 'committed';
  return {
    what: t(
      '{txn} {isCommitted, select, true {finished} other {undid}} what {holder} {isHeld, select, true {had begun} other {left behind}}.',
      { txn, isCommitted, holder, isHeld: Boolean(other.heldAt) },
    ),
    then: settledReason(world, txn, other, encounter),
  };
}

function settledReason(
  world: World,
  txn: string,
  other: TrackedTxn,
  encounter: LockEncounter,
): string {
  const { checked, commitTs } = other;
  const holder = nameWord(other.name);
  const primary = primaryOf(other);
  const key = shown(encounter.key);
  const isCommitted = encounter.status === 'committed';
  if (checked !== null)
    return t(
      'It asked {primary}, the primary, and then the other keys: {isCommitted, select, true {all} other {not all}} had been locked.',
      { primary, isCommitted },
    );
  return isCommitted
    ? t(
        '{key}’s lock named {primary} as its primary. {primary} was committed at {ts}, so {txn} committed {key} at {ts} too.',
        { key, primary, txn, ts: tsWord(world, commitTs ?? 0) },
      )
    : t('{holder}’s lock had expired, and {primary}, its primary, was never committed.', {
        holder,
        primary,
      });
}
