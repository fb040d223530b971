// A bar chart of how a class answered one question, shown in the gradebook and on review slides.

import type { ReactNode } from 'react';
import type { TallyLine } from '../../../grading/tally.ts';
import { t } from '../../../language/translate.ts';

export const ShareBar = ({ part, of }: { part: number; of: number }): ReactNode => (
  <span className="share-bar" aria-hidden="true">
    <i style={{ width: `${(100 * part) / Math.max(1, of)}%` }} />
  </span>
);

interface Props {
  readonly question: string;
  readonly lines: readonly TallyLine[];
  /** The number of people that a full bar represents. Defaults to the sum of all the bars. */
  readonly total?: number;
}

export function AnswerChart({ question, lines, total }: Props): ReactNode {
  const fullBar = total ?? lines.reduce((sum, { count }) => sum + count, 0);
  return (
    <table className="tally">
      <caption>{question}</caption>
      <tbody>
        {lines.map(({ text, note, count, isRight }, i) => (
          <tr key={i} data-right={isRight || undefined}>
            <th scope="row">
              {text}
              {isRight && <strong> {t('(right)')}</strong>}
              {note !== undefined && <small> {note}</small>}
            </th>
            <td>
              <ShareBar part={count} of={fullBar} />
            </td>
            <td>{count}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
