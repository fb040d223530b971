// What an unsafe recovery will do to a transaction, in words. Where its future is open, the words say on what it depends.

import type { Bytes } from '../../base/bytes.ts';
import type { TxnForecast } from '../facts/recovery-transactions.ts';
import { counted, listed, shown } from '../state/format.ts';

/** From the worst to the least. */
const HARMS = ['torn', 'torn-if-it-commits', 'in-doubt', 'undone', 'unlocked'] as const;
type Harm = (typeof HARMS)[number];

function harmOf({ standing, kept, lost, undecided }: TxnForecast): Harm {
  if (kept.length > 0 && lost.length > 0) return 'torn';
  if (standing === 'open' || kept.length + lost.length + undecided.length === 0) return 'unlocked';
  if (undecided.length === 0) return 'undone';
  return standing === 'committing' && lost.length > 0 ? 'torn-if-it-commits' : 'in-doubt';
}

/** Transactions that a sentence names. More are only counted. */
const NAMED = 3;

/** `transaction T`, `transactions T and U` or `five transactions` */
export function transactionNames(txns: readonly TxnForecast[]): string {
  if (txns.length > NAMED) return `${counted(txns.length)} transactions`;
  return `${txns.length === 1 ? 'transaction' : 'transactions'} ${listed(txns.map(({ name }) => name))}`;
}

/** The worst that will happen to these transactions. There is at least one. */
export function harmHeadline(txns: readonly TxnForecast[]): string {
  const worst = HARMS.find((harm) => txns.some((txn) => harmOf(txn) === harm)) ?? 'in-doubt';
  const harmed = txns.filter((txn) => harmOf(txn) === worst);
  const names = transactionNames(harmed);
  switch (worst) {
    case 'torn':
      return `Recovery will tear ${names}.`;
    case 'torn-if-it-commits':
      return `Recovery will tear ${names} if ${harmed.length === 1 ? 'it commits' : 'they commit'}.`;
    case 'in-doubt':
      return `Recovery may lose writes of ${names}.`;
    case 'undone':
      return `Recovery will undo ${names}.`;
    case 'unlocked':
      return `Recovery will lose locks of ${names}.`;
  }
}

const keysWords = (keys: readonly Bytes[]): string => listed(keys.map(shown));

/** `its write to ann`, or `its locks on ann and bob` */
const its = (noun: 'write' | 'lock', keys: readonly Bytes[]): string =>
  `its ${noun}${keys.length === 1 ? '' : 's'} ${noun === 'write' ? 'to' : 'on'} ${keysWords(keys)}`;

/** On what the keys depend that are still undecided. Empty if there are none. */
function doubtWords({ standing, undecided }: TxnForecast): string[] {
  if (undecided.length === 0) return [];
  const condition =
    standing === 'committing'
      ? 'whether its commit still gets through'
      : `which client reaches ${undecided.length === 1 ? 'that lock' : 'those locks'} first`;
  return [`What becomes of ${its('write', undecided)} depends on ${condition}.`];
}

/** What will happen, and then the details. Null if the list of lost writes already says it all. */
export function harmWords(txn: TxnForecast): readonly [what: string, how: string] | null {
  const { name, standing, kept, lost, undecided, lostLocks } = txn;
  switch (harmOf(txn)) {
    case 'torn':
      return [
        `Part of transaction ${name} will be lost:`,
        [`it stays on ${keysWords(kept)}, but not on ${keysWords(lost)}.`, ...doubtWords(txn)].join(
          ' ',
        ),
      ];
    case 'torn-if-it-commits':
      return [
        `Transaction ${name} is still open, and will be torn if it commits.`,
        `It will lose ${its('write', lost)}, and can take effect only on ${keysWords(undecided)}.`,
      ];
    case 'in-doubt': {
      const fate = kept.length + lost.length + undecided.length > 1 ? 'torn' : 'lost';
      const either = kept.length === 0 && fate === 'torn' ? 'lost or torn' : fate;
      const open = standing === 'committing' ? 'is still open, and ' : '';
      const details = [
        ...(kept.length > 0 ? [`It stays on ${keysWords(kept)}.`] : []),
        ...(lost.length > 0 ? [`It will lose ${its('write', lost)}.`] : []),
        ...doubtWords(txn),
      ];
      return [`Transaction ${name} ${open}may be ${either}.`, details.join(' ')];
    }
    case 'undone':
      if (standing === 'confirmed') return null;
      return [
        standing === 'committing'
          ? `Transaction ${name} is still open, but can no longer take effect.`
          : `Transaction ${name}, which was never confirmed, will not take effect.`,
        `It will lose ${its('write', lost)}.`,
      ];
    case 'unlocked':
      return [
        `Transaction ${name} is still open, and will lose ${its('lock', lostLocks)}.`,
        `Its commit fails if another transaction writes ${lostLocks.length === 1 ? 'that key' : 'one of those keys'} first.`,
      ];
  }
}
