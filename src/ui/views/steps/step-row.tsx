// Renders one row of the table of steps, with an arrow that expands it.

import type { ComponentProps, ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import type { StepsRow } from '../../../projections/pictures/steps/row.ts';
import { rowText } from '../../../projections/pictures/steps/steps-text.ts';
import { nameWord } from '../../../projections/topics/transactions/txn-words.ts';
import { Icon } from '../../components/icon.tsx';
import type { StepRowProps } from './table-parts.ts';

export type OnFold = (step: number, isOpen: boolean) => void;

/** The children are rendered after the row's text. */
interface Props extends StepRowProps, Omit<ComponentProps<'li'>, 'style'> {
  readonly onFold?: OnFold | undefined;
  /** If set, the row's label becomes a button that calls this. */
  readonly onWhy?: (() => void) | undefined;
  readonly isNewest?: boolean;
  /** Rendered before the row's text. */
  readonly lead?: ReactNode;
}

export function StepRow(props: Props): ReactNode {
  const { row, isNamed, isNewest, onFold, onWhy, lead, children, ...item } = props;
  const { type, label, note, value, why, fold, step } = row;
  if (type === 'gap') return null;
  const text = rowText(row);
  return (
    <li
      className="step-row"
      title={text}
      data-type={type}
      data-client={row.client ?? undefined}
      data-tone={row.tone}
      data-part={row.isPart || undefined}
      data-marked={row.isMarked || undefined}
      data-names={namesOf(row, isNewest).join(' ') || undefined}
      {...item}
    >
      {lead}
      {isNamed && type !== 'start' && type !== 'incident' && (
        <b className="step-owner">{nameWord(row.txn) || row.client}</b>
      )}
      {onWhy !== undefined ? (
        <button
          type="button"
          className="step-label"
          aria-label={text}
          aria-description={t('Why?')}
          onClick={onWhy}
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
      <span className="step-note">
        <span>{note}</span>
      </span>
      {value !== undefined && <b className="step-value">{value}</b>}
      {children}
      {row.isMarked && (
        <span className="step-mark" role="img" aria-label={t('This step rules out a serial order')}>
          !
        </span>
      )}
      {why !== undefined && <span className="step-why">{why}</span>}
    </li>
  );
}

/** The names by which a lesson can highlight a row. */
const namesOf = ({ client, txn }: StepsRow, isNewest = false): string[] => [
  ...(client === null ? [] : [`client:${client}`]),
  ...(txn === '' ? [] : [`txn:${txn}`]),
  ...(isNewest ? ['mark:newest'] : []),
];

/** Returns a row's React key. It stays the same when a step expands, so that the expand arrow keeps focus. */
export const keyOfRow = ({ id, fold, step }: StepsRow): string =>
  fold === undefined ? id : `fold/${step}`;
