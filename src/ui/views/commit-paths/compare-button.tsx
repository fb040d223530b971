// A button in a transfer's details that opens the comparison of the three ways to commit it.

import { t } from '../../../language/translate.ts';
import { transferOf } from '../../../projections/topics/bank/accounts.ts';
import { txnOf } from '../../../projections/topics/transactions/transaction.ts';
import { wordOf } from '../../../projections/topics/wording/console-word.ts';
import { Button } from '../../components/button.tsx';
import { useModel, useSession } from '../../state/cluster/live.ts';
import { runLine } from '../../actions/tools.ts';

/** Renders nothing unless the transaction is a transfer between two accounts. */
export function CompareButton({ startTs }: { startTs: number }) {
  const session = useSession();
  const transfer = useModel(
    (world) => {
      const txn = txnOf(world, startTs);
      return txn === null ? null : transferOf(world, txn);
    },
    [startTs],
  );
  if (transfer === null) return null;
  const { amount, from, to } = transfer;
  // Untranslated: this is a console line.
  const line = `compare move ${amount} ${wordOf(from)} ${wordOf(to)}`;
  return (
    <Button
      look="small"
      className="why-button"
      hint={t('The same transfer in two phases, async and in one phase')}
      onClick={() => void runLine(session, line)}
    >
      {t('Compare three ways to commit it')}
    </Button>
  );
}
