// Lists the records that prove that a safety check failed. Clicking one selects its log entry or node.

import type { ProvenViolation } from '../../../browser/protocol/session-types.ts';
import { t } from '../../../language/translate.ts';
import { clock } from '../../../projections/state/format.ts';
import { evidenceOf } from '../../../projections/topics/rules/evidence-words.ts';
import { select } from '../../state/selection/viewer-store.ts';
import { useLive } from '../../state/cluster/live.ts';

export function Witnesses({ objection: { witnesses } }: { readonly objection: ProvenViolation }) {
  const { source } = useLive();
  if (witnesses.length === 0) return null;
  return (
    <ol aria-label={t('Witnesses')}>
      {witnesses.map((record) => {
        const { words, index } = evidenceOf(source.live, record);
        const show = (): void =>
          select(
            index === null ? { type: 'node', node: record.id.node } : { type: 'entry', index },
          );
        return (
          <li key={record.n}>
            <button type="button" className="job-row witness" onClick={show}>
              <time>{clock(record.at)}</time>
              <span>{words}</span>
            </button>
          </li>
        );
      })}
    </ol>
  );
}
