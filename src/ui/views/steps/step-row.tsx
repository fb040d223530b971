// One row of the table of steps. Its words lead to Why, and its arrow unfolds it.

import type { CSSProperties, ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import type { Row } from '../../../projections/pictures/steps/row.ts';
import { rowText } from '../../../projections/pictures/steps/steps-text.ts';
import { askWhy } from '../../actions/open-why.ts';
import { canUndo, undoAction } from '../../actions/undo.ts';
import { Button } from '../../components/button.tsx';
import { Icon } from '../../components/icon.tsx';
import { useLive } from '../../state/cluster/live.ts';

export interface RowTools {
  readonly canAct: boolean;
  readonly onFold?: (step: number, isOpen: boolean) => void;
}

interface Props extends RowTools {
  readonly row: Row;
  readonly style?: CSSProperties;
  /** In a single list, the row has to say whose it is. */
  readonly isNamed?: boolean;
}

export function StepRow({ row, style, isNamed, canAct, onFold }: Props): ReactNode {
  const live = useLive();
  const { type, label, note, value, why, fold, step, op, undo } = row;
  if (type === 'gap') return null;
  const text = rowText(row);
  return (
    <li
      className="step-row"
      style={style}
      title={text}
      data-type={type}
      data-client={row.client ?? undefined}
      data-tone={row.tone}
      data-part={row.isPart || undefined}
      data-marked={row.isMarked}
      data-names={row.client === null ? undefined : `client:${row.client}`}
    >
      {isNamed && step !== undefined && <b className="step-owner">{row.txn || row.client}</b>}
      {canAct && op !== undefined ? (
        <button
          type="button"
          className="step-label"
          aria-label={text}
          aria-description={t('Why?')}
          onClick={() => askWhy(live, { type: 'operation', op })}
        >
          {label}
        </button>
      ) : (
        <span className="step-label">{label}</span>
      )}
      {fold !== undefined && step !== undefined && onFold !== undefined && (
        <button
          type="button"
          className="step-fold"
          aria-label={t('Show its steps')}
          aria-expanded={fold === 'open'}
          onClick={() => onFold(step, fold === 'closed')}
        >
          <Icon name={fold === 'open' ? 'down' : 'right'} size={14} />
        </button>
      )}
      <span className="step-note">{note}</span>
      {value !== undefined && <b className="step-value">{value}</b>}
      {canAct && undo !== undefined && canUndo(live, [undo.command]) && (
        <Button
          look="text"
          onClick={({ detail }) => detail < 2 && void undoAction(live.session, undo)}
        >
          {t('Undo')}
        </Button>
      )}
      {row.isMarked && (
        <span className="step-mark" role="img" aria-label={t('This step rules out a serial order')}>
          !
        </span>
      )}
      {why !== undefined && <span className="step-why">{why}</span>}
    </li>
  );
}

/** The first row of a step keeps its element when the step unfolds, and so the focus stays on its arrow. */
export const keyOfRow = ({ id, fold, step }: Row): string =>
  fold === undefined ? id : `fold/${step}`;
