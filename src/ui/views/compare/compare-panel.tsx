// The panel beside the comparison: when a transfer counts, which protocol TiKV chooses, and what to try.

import { wordOf } from '../../../projections/wording/line-word.ts';
import type { Comparison, TransferToCompare } from '../../../lab/compare/compare.ts';
import { Button } from '../../kit/button.tsx';
import { CloseButton } from '../../kit/close-button.tsx';
import { useSession } from '../../world/live.ts';
import { runLine } from '../../actions/tools.ts';
import { closeComparison, playAgain, useCompare } from '../../viewer/compare-store.ts';
import { wordsFor } from './compare-words.ts';

/** TiDB's defaults. (tikv-client.async-commit.keys-limit, total-key-size-limit) */
const CHOICE = [
  ['One-phase', 'all keys in one Region'],
  ['Async', 'up to 256 keys, 4 KiB together'],
  ['Two-phase', 'everything else'],
] as const;

export function ComparePanel() {
  const comparison = useCompare((state) => state.comparison);
  return comparison === null ? null : <Open comparison={comparison} />;
}

function Open({ comparison }: { comparison: Comparison }) {
  return (
    <section className="compare-panel" aria-label="Three ways to commit">
      <header className="inspector-head">
        <h2 className="inspector-title">When does the transfer count?</h2>
        <CloseButton closes="Back to the cluster" onClose={closeComparison} />
      </header>
      <dl className="compare-counting">
        {comparison.ways.map((way) => {
          const [when, because] = wordsFor(way).counts;
          return (
            <div key={way.path}>
              <dt>{when}</dt>
              <dd>{because}</dd>
            </div>
          );
        })}
      </dl>
      <h3 className="panel-heading">Which one does TiKV use?</h3>
      <table className="compare-choice">
        <tbody>
          {CHOICE.map(([way, keys]) => (
            <tr key={way}>
              <th scope="row">{way}</th>
              <td>{keys}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <CompareActions transfer={comparison.transfer} />
    </section>
  );
}

export function CompareActions({ transfer }: { transfer: TransferToCompare }) {
  const session = useSession();
  const { amount, from, to, kill } = transfer;
  const line = `compare move ${amount} ${wordOf(from)} ${wordOf(to)}`;
  return (
    <div className="compare-actions">
      <Button
        icon={kill ? 'heal' : 'kill'}
        onClick={() => void runLine(session, kill ? line : `${line} --kill`)}
      >
        {kill ? 'Let c1 live' : 'Kill c1 in all three'}
      </Button>
      <Button icon="restart" onClick={playAgain}>
        Play again
      </Button>
    </div>
  );
}
