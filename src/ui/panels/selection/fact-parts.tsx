// Renders the fields and tables in a selection's details.

import { useState, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { TableHead } from '../../components/table-head.tsx';
import { select, setViewer } from '../../state/selection/viewer-store.ts';
import type { SelectionFacts, FieldList, FactTable, FactCell } from './facts.ts';

export function FactParts({ parts }: Pick<SelectionFacts, 'parts'>): ReactNode {
  const [isExplained, setExplained] = useState(false);
  const hasMeanings = parts.some((part) => 'fields' in part && part.fields.some((it) => it.means));
  return (
    <>
      {parts.map((part, i) =>
        'fields' in part ? (
          <Fields key={i} {...part} isExplained={isExplained} />
        ) : (
          <FactRows key={i} {...part} />
        ),
      )}
      {hasMeanings && (
        <button
          type="button"
          className="selection-link"
          aria-pressed={isExplained}
          onClick={() => setExplained(!isExplained)}
        >
          {t('Explain these fields')}
        </button>
      )}
    </>
  );
}

function renderValue(value: FactCell): ReactNode {
  if (typeof value === 'string') return value;
  const { words, to, region } = value;
  const follow = (): void => {
    if (region !== undefined) setViewer({ region });
    select(to);
  };
  return (
    <button type="button" className="selection-link" onClick={follow}>
      {words}
    </button>
  );
}

function Fields({ title, fields, isExplained }: FieldList & { isExplained: boolean }): ReactNode {
  if (fields.length === 0) return null;
  return (
    <div>
      {title !== undefined && <h3 className="small-heading">{title}</h3>}
      <dl>
        {fields.map(({ name, value, means, real }) => (
          <div key={name} className="field-pair" title={isExplained ? undefined : means}>
            <dt>{name}</dt>
            <dd>
              {renderValue(value)}{' '}
              {real !== undefined && <small>{t('TiKV: {real}', { real })}</small>}
            </dd>
            {isExplained && means !== undefined && <dd>{means}</dd>}
          </div>
        ))}
      </dl>
    </div>
  );
}

export function FactRows({ title, heads, rows, more = 0 }: FactTable): ReactNode {
  if (rows.length === 0) return null;
  return (
    <table className="fact-table">
      {title !== undefined && <caption className="small-heading">{title}</caption>}
      <TableHead names={heads.map(renderValue)} />
      <tbody>
        {rows.map((cells, row) => (
          <tr key={row}>
            {cells.map((cell, i) => (
              <td key={i}>{renderValue(cell)}</td>
            ))}
          </tr>
        ))}
        {more > 0 && (
          <tr>
            <td colSpan={heads.length}>{t('and {more, number} more', { more })}</td>
          </tr>
        )}
      </tbody>
    </table>
  );
}
