// Writes the extra sentences about transactions that a generated lesson adds to Loom's usual status headline.

import { t } from '../../language/translate.ts';
import type { Narration, Wording } from '../../projections/explanations/narrator/narration.ts';
import { writeWords } from '../../projections/explanations/narrator/buffered-writes.ts';
import { BALANCE } from '../../projections/explanations/actions/offer.ts';
import { missingAccounts } from '../../projections/explanations/actions/step-offer.ts';
import { stepsHeadline } from '../../projections/explanations/actions/steps-headline.ts';
import { stepsTable } from '../../projections/pictures/steps/steps-table.ts';
import { listed, shown } from '../../projections/state/format.ts';
import type { World } from '../../projections/state/world.ts';
import { unitsOf } from '../../projections/topics/attempts/units.ts';
import { verdictWords } from '../../projections/topics/attempts/verdict-words.ts';
import { verdictOf } from '../../projections/topics/attempts/verdict.ts';
import { keysOrCount, touchedKeysWords } from '../../projections/topics/clients/request-words.ts';
import { operationOfCommand, stepAround } from '../../projections/topics/clients/step-requests.ts';
import { heldLocks, txnOf } from '../../projections/topics/transactions/transaction.ts';
import type { Micros } from '../../tikv/ids.ts';

/** Describes the initial keys for a transaction lesson's first step. Returns null once a transaction has begun. */
export function emptyTableWords(world: World, startsByHand: boolean): Wording | null {
  const { rows, stacks } = stepsTable(world, world.at);
  if (rows.some(({ type }) => type !== 'gap' && type !== 'incident')) return null;
  const values = stacks.flatMap(({ key, versions }) => {
    const value = versions.at(-1)?.value ?? null;
    return value === null ? [] : `${shown(key)} = ${shown(value)}`;
  });
  const what = t('No transaction has begun yet.');
  if (values.length > 0)
    return { what, then: t('At the start, {values}.', { values: listed(values) }) };
  const missing = startsByHand ? missingAccounts(world) : [];
  if (missing.length === 0) return { what, then: null };
  const keys = listed(missing);
  return { what, then: t('The first step gives {keys} {value} each.', { keys, value: BALANCE }) };
}

/** Returns the serializability verdict and its reason, if the Transactions tab would show them now. */
export function verdictSentences(world: World, narration: Narration): string[] {
  const verdict = verdictOf(world, unitsOf(world));
  if (verdict === null || stepsHeadline(world, narration) === null) return [];
  return verdictWords(verdict).filter((sentence) => sentence !== '');
}

/** Whether a transaction that was waiting at `since` has stopped waiting. */
export const hasEndedWait = ({ transactions }: World, since: Micros): boolean =>
  transactions.list.some(({ waited }) =>
    waited.some((wait) => wait.since <= since && wait.until > since),
  );

/** Shortens the headline for a write that takes no lock, by omitting who can see it. Null for any other headline. */
export function plainWrite(
  world: World,
  headline: string,
): { readonly title: string; readonly isBuffered: boolean } | null {
  const command = world.deeds.list.at(-1);
  const clientOp = command && operationOfCommand(world, command);
  if (!clientOp || writeWords(world, clientOp)?.what !== headline) return null;
  const writer = txnOf(world, clientOp.txnTs ?? -1);
  const isBuffered = clientOp.request.type !== 'commit';
  const isLocked = writer?.pessimistic && !clientOp.isUnlocked && !clientOp.isLockLost;
  if (writer === null || (isBuffered && isLocked)) return null;
  const { request } = stepAround(world, clientOp.op) ?? clientOp;
  const txn = writer.name;
  const key = touchedKeysWords(request);
  const title =
    'value' in request
      ? t('{txn} wrote {key} = {value}.', { txn, key, value: shown(request.value) })
      : t('{txn} deleted {key}.', { txn, key });
  return { title, isBuffered };
}

/** Describes the expired locks, or returns null if there are none. The usual headline would not mention their expiry. */
export function expiryWords(world: World): Wording | null {
  const expired = heldLocks(world).filter(({ isExpired }) => isExpired);
  if (expired.length === 0) return null;
  return {
    what: t(
      'Time passes. {count, plural, one {The lock on {keys} has} other {The locks on {keys} have}} expired.',
      { count: expired.length, keys: keysOrCount(expired.map(({ key }) => key)) },
    ),
    then: t('An expired lock stays on its key until another client meets it.'),
  };
}
