// What the bank shows of a world: accounts, clients, and the threads between them. Plain data; its sentences come from
// projections/bank.

import { t } from '../../../language/translate.ts';
import type { Bytes } from '../../../base/bytes.ts';
import type { Account, Bank, Teller } from '../../../projections/bank/bank.ts';
import { bankOf } from '../../../projections/bank/bank.ts';
import { isPaused } from '../../../projections/cluster/questions.ts';
import { cutWords } from '../../../projections/cluster/reach-words.ts';
import { shown } from '../../../projections/state/format.ts';
import {
  accountAside,
  accountFoot,
  accountRole,
  accountSays,
  letterOf,
  tellerWords,
  transferInFocus,
  type Tone,
} from '../../../projections/bank/account-words.ts';
import { bankHeadline } from '../../../projections/bank/bank-headline.ts';
import { bankReason, meetingWords } from '../../../projections/bank/bank-reason.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';

/**
 * `could`: nothing runs. `reaches`: the client reads, or its locks are on their way. `waits`: another transaction holds the
 * lock. `loose`: its client is dead.
 */
export type ThreadLook =
  | 'could'
  | 'reaches'
  | 'locked'
  | 'committed'
  | 'undone'
  | 'waits'
  | 'loose'
  | 'none';

export interface ThreadModel {
  readonly look: ThreadLook;
  /** What stands at it: `commit point`, `held by A`. */
  readonly word: string | null;
  /** The transaction whose knot this is, and its letter. */
  readonly txn: number | null;
  readonly name: string;
  readonly key: string;
  readonly ariaLabel: string;
}

export type BankModel = ReturnType<typeof bankModel>;
export type AccountModel = BankModel['accounts'][number];
export type TellerModel = BankModel['tellers'][number];

/** What a click of a client's button moves. */
export const AMOUNT = 30;

export function bankModel(world: World, now: Micros, keys: readonly Bytes[], brief: boolean) {
  const bank = bankOf(world, now, keys);
  const focus = transferInFocus(bank);
  return {
    headline: bankHeadline(world, bank),
    reason: bankReason(world, bank),
    accounts: bank.accounts.map((account) => accountModel(account, brief)),
    tellers: bank.tellers.map((teller) => tellerModel(world, bank, teller)),
    threads: bank.tellers.map((teller) =>
      bank.accounts.map((account) => threadModel(bank, teller, account)),
    ),
    sums: sumsOf(bank),
    /** Nothing is written yet. */
    empty: bank.accounts.some(({ stored }) => stored === null),
    focus: focus?.startTs ?? null,
    /** What others did at the locks of a client that died. */
    meetings: focus === null || focus.phase !== 'abandoned' ? [] : meetingWords(focus).slice(-2),
    /** When the last lock will have expired; 0: none is left. */
    expiresAt: Math.max(0, ...bank.accounts.map(({ expiresAt }) => expiresAt ?? 0)),
    /** The client of the transfer in focus died before it had its answer. */
    left: focus?.phase === 'abandoned',
    dead: bank.tellers.some(({ deadSince }) => deadSince !== null),
    moved: bank.transfers.some(({ committedAt }) => committedAt !== null),
    busy: bank.tellers.some(({ op }) => op !== null),
  };
}

function accountModel(account: Account, brief: boolean) {
  const { key, region, stored, state, other, txn } = account;
  const waits = (state === 'locked' || state === 'expired') && other !== null;
  return {
    key,
    region,
    name: shown(key),
    value: stored === null ? '–' : shown(stored),
    waiting: waits ? shown(other) : null,
    aside: accountAside(account),
    isPrimary: account.txn?.primary === account.key,
    role: accountRole(account, false),
    shortRole: accountRole(account, true),
    foot: accountFoot(account, brief),
    shortFoot: accountFoot(account, true),
    state,
    txn: txn?.startTs ?? null,
    ariaLabel: accountSays(account),
  };
}

/** Which way the next transfer goes; null: there are no two accounts. */
export function wayOf({ accounts, isMoney }: Bank) {
  const [first, second] = accounts;
  if (first === undefined || second === undefined || !isMoney) return null;
  const back = Number(first.stored ?? 0) < AMOUNT && Number(second.stored ?? 0) >= AMOUNT;
  return { from: (back ? second : first).key, to: (back ? first : second).key, back };
}

function tellerModel(world: World, bank: Bank, teller: Teller) {
  const { client, deadSince, txn, op } = teller;
  return {
    client,
    ...tellerWords(bank, teller),
    dead: deadSince !== null,
    /** What keeps a living client from working. */
    fault: isPaused(world, client)
      ? t('frozen (context: a paused client)')
      : cutWords(world, client),
    busy: op !== null,
    txn: txn?.startTs ?? null,
    move: wayOf(bank),
  };
}

function sumsOf({ accounts, stored, read, isWrong, outage }: Bank) {
  if (stored === null || accounts.length < 2) return null;
  const sum = (values: readonly (Bytes | null)[], total: number) =>
    `${values.map((value) => value ?? '0').join(' + ')} = ${total}`;
  return {
    stored: sum(
      accounts.map((account) => account.stored),
      stored,
    ),
    read:
      read === null
        ? outage?.type === 'race'
          ? t('uncertain')
          : t('no answer')
        : sum(
            accounts.map((account) => account.read),
            read,
          ),
    total: String(stored),
    /** A read finds more, or less, than is stored, and rightly so. */
    differ: read !== null && stored !== read && !isWrong,
    /** A read fails, or sees half a transfer. */
    isBad: read === null || isWrong,
  };
}

const thread = (look: ThreadLook, word: string | null = null, txn: number | null = null) => ({
  look,
  word,
  txn,
});

type Thread = Pick<ThreadModel, 'look' | 'word' | 'txn'>;

function threadModel(bank: Bank, teller: Teller, account: Account): ThreadModel {
  const made = threadOf(bank, teller, account);
  const holder = bank.transfers.find(({ startTs }) => startTs === made.txn);
  const name = holder === undefined ? '' : letterOf(holder);
  const key = shown(account.key);
  return { ...made, name, key, ariaLabel: t('Transaction {name} at {key}', { name, key }) };
}

function threadOf(bank: Bank, teller: Teller, account: Account): Thread {
  const { txn, client, deadSince } = teller;
  const own = account.txn !== null && account.txn.startTs === txn?.startTs;
  const isLocked = account.state === 'locked' || account.state === 'expired';
  if (deadSince !== null)
    return own && isLocked ? thread('loose', null, account.txn?.startTs ?? null) : thread('none');
  const cleaned = cleanedBy(client, account);
  if (cleaned !== null) return cleaned;
  if (txn === null || txn.phase === 'abandoned')
    return thread(bank.accounts.length > 1 ? 'could' : 'none');
  if (txn.waits !== null && account.txn?.startTs === txn.waits.lockTs && isLocked)
    return thread('waits', t('held by {txn}', { txn: letterOf(account.txn) }), txn.startTs);
  const row = txn.keys.find(({ key }) => key === account.key);
  const decides = txn.primary === account.key && txn.path === '2pc';
  if (row?.end === 'committed')
    return thread('committed', decides ? t('commit point') : null, txn.startTs);
  if (row?.lockedAt !== undefined && row.lockedAt !== null && row.endedAt === null)
    return thread('locked', null, txn.startTs);
  const isOver = txn.endedAt !== null && txn.phase !== 'committed';
  const touches = txn.buffer.length === 0 || txn.buffer.some(([key]) => key === account.key);
  return isOver || !touches ? thread('could') : thread('reaches', null, txn.startTs);
}

/** Another client’s transfer ended here because this one ran into its lock. */
function cleanedBy(client: NodeId, { state, txn }: Account): Thread | null {
  if (txn === null || txn.phase !== 'abandoned' || txn.met.at(-1)?.client !== client) return null;
  if (state === 'undone') return thread('undone', null, txn.startTs);
  const committed = txn.met.some(({ status }) => status === 'committed');
  return state === 'committed' && committed ? thread('committed', null, txn.startTs) : null;
}

export const TONES: Readonly<Record<Tone, string>> = {
  quiet: 'muted',
  plain: 'ink',
  lock: 'lock-text',
  wait: 'lock-text',
  commit: 'commit-text',
  fault: 'fault-text',
};
