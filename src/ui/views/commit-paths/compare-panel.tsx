// The side panel that compares commit protocols: when a transfer counts as committed, and which one TiKV chooses.

import { t } from '../../../language/translate.ts';
import { comparisonActions } from '../../actions/table/picture-actions.ts';
import { ActionButton } from '../controls/action-button.tsx';
import { useCompare } from '../../state/selection/compare-store.ts';
import { protocolWords } from './compare-words.ts';

/** These are TiDB's defaults. (tikv-client.async-commit.keys-limit, total-key-size-limit) */
const choices = (): (readonly [protocol: string, keys: string])[] => [
  [t('One-phase'), t('all keys in one Region')],
  [t('Async'), t('up to 256 keys, 4 KiB together')],
  [t('Two-phase'), t('everything else')],
];

export function ComparePanel() {
  const comparison = useCompare((state) => state.comparison);
  if (comparison === null) return null;
  const { kill, again } = comparisonActions(comparison.transfer);
  return (
    <section className="compare-panel" aria-label={t('Three ways to commit')}>
      <div className="button-row compare-actions">
        <ActionButton look="primary" action={kill} />
        <ActionButton action={again} />
      </div>
      <dl className="compare-counting">
        {comparison.ways.map((run) => {
          const [when, because] = protocolWords(run).commitPoint;
          return (
            <div key={run.path}>
              <dt>{when}</dt>
              <dd>{because}</dd>
            </div>
          );
        })}
      </dl>
      <table className="compare-choice">
        <caption className="small-heading">{t('Which one does TiKV use?')}</caption>
        <tbody>
          {choices().map(([protocol, keys]) => (
            <tr key={protocol}>
              <th scope="row">{protocol}</th>
              <td>{keys}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
