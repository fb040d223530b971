// Renders a rule's expression, with each value under its name and the result at the end.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import type { ShownCode } from '../../../projections/topics/rules/rule-code.ts';
import { clausesOf, type Clause } from './clauses.ts';

export function RuleExpression({ code }: { readonly code: ShownCode }): ReactNode {
  const { pieces, result } = code;
  return (
    <div className="rule-expression" role="img" aria-label={spoken(code)}>
      <code translate="no">{renderClause(clausesOf(pieces), 0)}</code>
      {result !== null && <code className="rule-result">→ {String(result)}</code>}
    </div>
  );
}

/** The text for screen readers. The values come after the expression, because inline they are hard to follow by ear. */
function spoken({ pieces, result }: ShownCode): string {
  const expression = pieces.map(({ text }) => text).join('');
  const values = pieces.flatMap(({ text, value }) => (value === null ? [] : `${text} = ${value}`));
  const outcome = result === null ? [] : [t('Result: {result}', { result: String(result) })];
  return [expression, ...new Set(values), ...outcome].join('; ');
}

function renderClause(clause: Clause, key: number): ReactNode {
  if (Array.isArray(clause))
    return (
      <span key={key} className="rule-clause">
        {clause.map(renderClause)}
      </span>
    );
  if (clause.value === null) return <span key={key}>{clause.text}</span>;
  return (
    <span key={key} className="rule-operand">
      {clause.text}
      <b>{clause.value}</b>
    </span>
  );
}
