// The records that prove a broken promise. Each leads to its entry in the logs, or to its node.

import type { Objection } from '../../../browser/protocol/session-types.ts';
import { clock } from '../../../projections/state/format.ts';
import { witnessOf } from '../../../projections/rules/witness-words.ts';
import { select } from '../../viewer/viewer-store.ts';

export function Witnesses({ objection }: { objection: Objection }) {
  const { witnesses } = objection;
  if (witnesses.length === 0) return null;
  return (
    <ol className="witnesses" aria-label="Witnesses">
      {witnesses.map((record) => {
        const { words, index } = witnessOf(record);
        return (
          <li key={record.n}>
            <button
              type="button"
              className="witness"
              onClick={() =>
                select(
                  index === null
                    ? { type: 'node', node: record.id.node }
                    : { type: 'entry', index },
                )
              }
            >
              <time>{clock(record.at)}</time>
              <span>{words}</span>
            </button>
          </li>
        );
      })}
    </ol>
  );
}
