// The steps of a transfer in words: what each does, when and with which log entry it happened, and why it is needed.

import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import { transferOf } from './accounts.ts';
import { moveOf, type TransferStep } from './transfer.ts';
import type { Transaction } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import { clock, shown } from '../../state/format.ts';
import { keysWord, tsWord, txnName } from '../transactions/txn-words.ts';

/** What a transaction does: `c1 moves 30 from ann to bob`, `c2 reads ann and bob`. */
export function transferWords(world: World, txn: Transaction): string {
  const { client, buffer, reads, keys } = txn;
  const move = moveOf(world, txn) ?? transferOf(world, txn);
  if (move !== null)
    return t('{client} moves {amount} from {from} to {to}', {
      client,
      amount: move.amount,
      from: shown(move.from),
      to: shown(move.to),
    });
  if (buffer.length > 0)
    return t('{client} writes {keys}', { client, keys: keysWord(buffer.map(([key]) => key)) });
  if (keys.length > 0)
    return t('{client} locks {keys}', { client, keys: keysWord(keys.map(({ key }) => key)) });
  if (reads.length === 0) return t('{client} has not read or written anything yet', { client });
  const read = [...new Set(reads.map(({ key }) => key))];
  return t('{client} reads {keys}', { client, keys: keysWord(read) });
}

/** The owner of the steps. `txn` is null until the transaction begins. */
export interface StepOf {
  readonly txn: Transaction | null;
  readonly client: string;
  readonly primary: Bytes;
}

/** The title of a step in a numbered list. */
export function stepWords(
  world: World,
  step: TransferStep,
  { txn, client, primary }: StepOf,
): string {
  const waits = txn?.waits ?? null;
  const keys = keysWord(step.keys);
  switch (step.kind) {
    case 'read':
      return t('Reads {keys}', { keys });
    case 'lock':
      return step.keys.length === 1 && step.keys[0] === primary
        ? t('Locks {key}, the primary', { key: keys })
        : t('Locks {keys}', { keys });
    case 'commit': {
      const commitTs = txn?.commitTs ?? null;
      return commitTs === null
        ? t('Commits {keys}', { keys })
        : t('Commits {keys} at timestamp {ts}', { keys, ts: tsWord(world, commitTs) });
    }
    case 'answer':
      return t('{client} gets its answer: committed', { client });
    case 'follow':
      return t('Commits {keys}', { keys });
    case 'meet':
      return waits === null
        ? t('Finds a newer {keys}', { keys })
        : t('Finds {keys} locked by {holder}', { keys, holder: txnName(world, waits.lockTs) });
    case 'wait':
      return t('Waits for {holder}', { holder: txnName(world, waits?.lockTs ?? 0) });
    case 'again':
      return t('Starts over');
  }
}

/** The line below a step's title: `10.610 · entry 7 of R1001`, or the purpose of a step that is still to come. */
export function stepUnder(world: World, step: TransferStep, owner: StepOf): string {
  const { kind, at, entry } = step;
  if (at === null) return stepPurpose(step, owner);
  const time = clock(at);
  if (kind === 'read' && owner.txn !== null)
    return t('{time} · as of timestamp {ts}', { time, ts: tsWord(world, owner.txn.startTs) });
  if (entry !== null)
    return t('{time} · entry {index} of R{region}', {
      time,
      index: entry.index,
      region: entry.region,
    });
  return kind === 'meet' ? t('{time} · nothing is stored yet', { time }) : time;
}

function stepPurpose({ kind, keys }: TransferStep, owner: StepOf): string {
  const primary = shown(owner.primary);
  const path = owner.txn?.path;
  switch (kind) {
    case 'read':
      return t('as of one moment: a timestamp from PD');
    case 'lock':
      if (!keys.includes(owner.primary)) return t('its lock will say: ask {primary}', { primary });
      if (path === 'async') return t('the lock on {primary} lists all the other keys', { primary });
      return keys.length > 1
        ? t('{primary} is the primary: it decides the outcome', { primary })
        : t('this key decides the outcome');
    case 'commit':
      return path === '1pc'
        ? t('in one request, with a timestamp that the store picks')
        : t('with a second timestamp: later reads see it');
    case 'answer':
      return keys.length === 0
        ? t('one log entry committed everything')
        : t('{keys} may still be locked', { keys: keysWord(keys) });
    case 'follow':
      return t('in the background; nobody waits for it');
    case 'meet':
    case 'wait':
      return t('two writers cannot hold one lock');
    case 'again':
      return t('{keys} has changed since it read', { keys: keysWord(keys) });
  }
}
