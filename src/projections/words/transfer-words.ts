// The steps of a transfer in words: what each does, when it did so and by which log entry, and why there is such a step.

import type { Bytes } from '../../base/bytes.ts';
import { transferOf } from '../facts/accounts.ts';
import { moveOf, type TransferStep } from '../facts/transfer.ts';
import type { Transaction } from '../state/mvcc.ts';
import type { World } from '../state/world.ts';
import { clock, shown } from '../state/format.ts';
import { keysWord, tsWord, txnName } from './txn-words.ts';

/** What a transaction does: `c1 moves 30 from ann to bob`, `c2 reads ann and bob`. */
export function transferWords(world: World, txn: Transaction): string {
  const { client, buffer, reads, keys } = txn;
  const move = moveOf(world, txn) ?? transferOf(world, txn);
  if (move !== null)
    return `${client} moves ${move.amount} from ${shown(move.from)} to ${shown(move.to)}`;
  if (buffer.length > 0) return `${client} writes ${keysWord(buffer.map(([key]) => key))}`;
  if (keys.length > 0) return `${client} locks ${keysWord(keys.map(({ key }) => key))}`;
  if (reads.length === 0) return `${client} has not read or written anything yet`;
  return `${client} reads ${keysWord([...new Set(reads.map(({ key }) => key))])}`;
}

/** Whose steps they are. `txn` null: it has not begun. */
export interface StepOf {
  readonly txn: Transaction | null;
  readonly client: string;
  readonly primary: Bytes;
}

/** What it does, after its number. */
export function stepWords(
  world: World,
  { kind, keys }: TransferStep,
  { txn, client, primary }: StepOf,
): string {
  const waits = txn?.waits ?? null;
  switch (kind) {
    case 'read':
      return `Reads ${keysWord(keys)}`;
    case 'lock':
      return `Locks ${keysWord(keys)}${keys.length === 1 && keys[0] === primary ? ', the primary' : ''}`;
    case 'commit': {
      const at = txn?.commitTs ?? null;
      return `Commits ${keysWord(keys)}${at === null ? '' : ` at timestamp ${tsWord(world, at)}`}`;
    }
    case 'answer':
      return `${client} gets its answer: committed`;
    case 'follow':
      return `Commits ${keysWord(keys)}`;
    case 'meet':
      return waits === null
        ? `Finds a newer ${keysWord(keys)}`
        : `Finds ${keysWord(keys)} locked by ${txnName(world, waits.lockTs)}`;
    case 'wait':
      return `Waits for ${txnName(world, waits?.lockTs ?? 0)}`;
    case 'again':
      return 'Starts over';
  }
}

/** `10.610 · entry 7 of R1001`; of a step that is still to come, why there is one. */
export function stepUnder(
  world: World,
  { kind, at, entry, keys }: TransferStep,
  { txn, primary }: StepOf,
): string {
  if (at !== null) {
    const by =
      kind === 'read' && txn !== null
        ? ` · as of timestamp ${tsWord(world, txn.startTs)}`
        : entry === null
          ? kind === 'meet'
            ? ' · nothing is stored yet'
            : ''
          : ` · entry ${entry.index} of R${entry.region}`;
    return `${clock(at)}${by}`;
  }
  switch (kind) {
    case 'read':
      return 'as of one moment: a timestamp from PD';
    case 'lock':
      if (!keys.includes(primary)) return `its lock will say: ask ${shown(primary)}`;
      if (txn?.path === 'async') return `the lock on ${shown(primary)} lists all the other keys`;
      return keys.length === 1
        ? 'this key decides the outcome'
        : `${shown(primary)} is the primary: it decides the outcome`;
    case 'commit':
      return txn?.path === '1pc'
        ? 'in one request, with a timestamp that the store picks'
        : 'with a second timestamp: later reads see it';
    case 'answer':
      return keys.length === 0
        ? 'one log entry committed everything'
        : `${keysWord(keys)} may still be locked`;
    case 'follow':
      return 'in the background; nobody waits for it';
    case 'meet':
    case 'wait':
      return 'two writers cannot hold one lock';
    case 'again':
      return `${keysWord(keys)} has changed since it read`;
  }
}
