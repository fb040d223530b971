// Renders a Raft log as a strip of square cells, one for each entry.

import type { HTMLAttributes, ReactNode } from 'react';
import type { EntryState } from '../../projections/topics/raft/entry-state.ts';

interface StripProps extends HTMLAttributes<HTMLElement> {
  /** `marks` cells have no text, `named` cells are one or two lines high, and `large` cells fill the available space. */
  readonly density: 'marks' | 'named' | 'large';
}

export const LogStrip = ({ density, className, ...rest }: StripProps): ReactNode => (
  <span className={`log-strip ${className ?? ''}`} data-density={density} {...rest} />
);

export interface LogCellProps extends HTMLAttributes<HTMLElement> {
  readonly state: EntryState | 'undone';
  /** A color that overrides the state's. The color of a Raft term fills the whole cell. */
  readonly tone?: string | undefined;
  readonly label?: ReactNode;
  /** A second line inside the cell. */
  readonly note?: ReactNode;
  /** The caption appears above the cell, so the picture must leave a line free for it. */
  readonly caption?: ReactNode;
  /** If this or `onClick` is set, the cell is rendered as a button. */
  readonly isSelected?: boolean | undefined;
}

export function LogCell(props: LogCellProps): ReactNode {
  const { state, tone, label, note, caption, isSelected, className, ...rest } = props;
  const Tag = isSelected === undefined && !rest.onClick ? 'span' : 'button';
  return (
    <Tag
      type={Tag === 'button' ? Tag : undefined}
      className={`log-entry ${className ?? ''}`}
      data-state={state}
      // Omit the legend's marker when `tone` is set, because the cell then does not use its state's color.
      data-mark={tone ? undefined : state === 'disk' ? 'on-disk' : state}
      data-tone={tone}
      aria-pressed={isSelected}
      {...rest}
    >
      {caption && <span className="ellipsis">{caption}</span>}
      {label && <b className="ellipsis">{label}</b>}
      {note && <small className="ellipsis">{note}</small>}
    </Tag>
  );
}
