// Describes what an unsafe recovery will do to a transaction and, if that is undecided, what it depends on.

import type { Bytes } from '../../../base/bytes.ts';
import { paragraph, t } from '../../../language/translate.ts';
import type { TxnForecast } from './recovery-transactions.ts';
import { counted, listed } from '../../state/format.ts';
import { keysWord } from '../transactions/txn-words.ts';

/** The ways in which a recovery can damage a transaction, worst first. */
const HARMS = ['torn', 'torn-if-it-commits', 'in-doubt', 'undone', 'unlocked'] as const;
type Harm = (typeof HARMS)[number];

function harmOf({ standing: status, kept, lost, undecided }: TxnForecast): Harm {
  if (kept.length > 0 && lost.length > 0) return 'torn';
  if (status === 'open' || kept.length + lost.length + undecided.length === 0) return 'unlocked';
  if (undecided.length === 0) return 'undone';
  return status === 'committing' && lost.length > 0 ? 'torn-if-it-commits' : 'in-doubt';
}

/** The maximum number of transactions that a sentence names. For more, it gives only the count. */
const NAMED = 3;

/** Returns `transaction T`, `transactions T and U` or `five transactions`. */
export function transactionNames(txns: readonly TxnForecast[]): string {
  if (txns.length > NAMED) return t('{number} transactions', { number: counted(txns.length) });
  return t('{count, plural, one {transaction} other {transactions}} {names}', {
    count: txns.length,
    names: listed(txns.map(({ name }) => name)),
  });
}

/** Describes the worst harm to these transactions. The list must not be empty. */
export function harmHeadline(all: readonly TxnForecast[]): string {
  const worst = HARMS.find((harm) => all.some((txn) => harmOf(txn) === harm)) ?? 'in-doubt';
  const harmed = all.filter((txn) => harmOf(txn) === worst);
  const txns = transactionNames(harmed);
  switch (worst) {
    case 'torn':
      return t('Recovery will tear {txns}.', { txns });
    case 'torn-if-it-commits':
      return t(
        'Recovery will tear {txns} if {count, plural, one {it commits} other {they commit}}.',
        { txns, count: harmed.length },
      );
    case 'in-doubt':
      return t('Recovery may lose writes of {txns}.', { txns });
    case 'undone':
      return t('Recovery will undo {txns}.', { txns });
    case 'unlocked':
      return t('Recovery will lose locks of {txns}.', { txns });
  }
}

/** Returns `its write to ann` or `its writes to ann and bob`. */
const itsWrites = (keys: readonly Bytes[]): string =>
  t('its {count, plural, one {write} other {writes}} to {keys}', {
    count: keys.length,
    keys: keysWord(keys),
  });

const lossSentence = ({ lost }: TxnForecast): string =>
  t('It will lose {writes}.', { writes: itsWrites(lost) });

/** Explains what decides whether the transaction's undecided writes survive. Returns null if there are none. */
function undecidedSentence({ standing: status, undecided }: TxnForecast): string | null {
  if (undecided.length === 0) return null;
  const writes = itsWrites(undecided);
  return status === 'committing'
    ? t('What becomes of {writes} depends on whether its commit still gets through.', { writes })
    : t(
        'What becomes of {writes} depends on which client reaches {count, plural, one {that lock} other {those locks}} first.',
        { writes, count: undecided.length },
      );
}

function undecidedHeadline({
  name: txn,
  standing: status,
  kept,
  lost,
  undecided,
}: TxnForecast): string {
  const isOpen = status === 'committing';
  if (kept.length + lost.length + undecided.length < 2)
    return isOpen
      ? t('Transaction {txn} is still open, and may be lost.', { txn })
      : t('Transaction {txn} may be lost.', { txn });
  if (kept.length === 0)
    return isOpen
      ? t('Transaction {txn} is still open, and may be lost or torn.', { txn })
      : t('Transaction {txn} may be lost or torn.', { txn });
  return isOpen
    ? t('Transaction {txn} is still open, and may be torn.', { txn })
    : t('Transaction {txn} may be torn.', { txn });
}

/** Returns a headline and its details, or null if the list of lost writes already covers everything. */
export function harmWords(forecast: TxnForecast): readonly [what: string, how: string] | null {
  const { name: txn, standing: status, kept, lost, undecided, lostLocks } = forecast;
  switch (harmOf(forecast)) {
    case 'torn':
      return [
        t('Part of transaction {txn} will be lost:', { txn }),
        paragraph([
          t('it stays on {kept}, but not on {lost}.', {
            kept: keysWord(kept),
            lost: keysWord(lost),
          }),
          undecidedSentence(forecast),
        ]),
      ];
    case 'torn-if-it-commits':
      return [
        t('Transaction {txn} is still open, and will be torn if it commits.', { txn }),
        t('It will lose {writes}, and can take effect only on {keys}.', {
          writes: itsWrites(lost),
          keys: keysWord(undecided),
        }),
      ];
    case 'in-doubt':
      return [
        undecidedHeadline(forecast),
        paragraph([
          kept.length > 0 ? t('It stays on {keys}.', { keys: keysWord(kept) }) : null,
          lost.length > 0 ? lossSentence(forecast) : null,
          undecidedSentence(forecast),
        ]),
      ];
    case 'undone':
      if (status === 'confirmed') return null;
      return [
        status === 'committing'
          ? t('Transaction {txn} is still open, but can no longer take effect.', { txn })
          : t('Transaction {txn}, which was never confirmed, will not take effect.', { txn }),
        lossSentence(forecast),
      ];
    case 'unlocked':
      return [
        t(
          'Transaction {txn} is still open, and will lose its {count, plural, one {lock} other {locks}} on {keys}.',
          { txn, count: lostLocks.length, keys: keysWord(lostLocks) },
        ),
        t(
          'Its commit fails if another transaction writes {count, plural, one {that key} other {one of those keys}} first.',
          { count: lostLocks.length },
        ),
      ];
  }
}
