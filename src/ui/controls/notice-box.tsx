// One notice: a bold sentence, its explanation, and buttons.

import type { ReactNode } from 'react';
import { clock } from '../../projections/state/format.ts';
import type { Micros } from '../../tikv/ids.ts';
import { CloseButton } from '../kit/close-button.tsx';

interface BoxProps {
  readonly head: string;
  readonly text?: string;
  /** Lines under the text. */
  readonly list?: readonly string[];
  readonly title?: string;
  /** Something long is under way, `done` of `of`; `label` names its bar. */
  readonly progress?: { readonly done: Micros; readonly of: Micros };
  readonly label?: string;
  readonly onClose?: () => void;
  readonly children?: ReactNode;
}

export const Box = ({
  head,
  text,
  list = [],
  title,
  progress,
  label,
  onClose,
  children,
}: BoxProps) => (
  <div className="notice" title={title}>
    <p>
      <strong>{head}</strong>{' '}
      {progress === undefined ? text : `${clock(progress.done)} of ${clock(progress.of)} s.`}
    </p>
    {list.length > 0 && (
      <ul className="notice-list" tabIndex={0}>
        {list.map((line) => (
          <li key={line}>{line}</li>
        ))}
      </ul>
    )}
    {progress && (
      <progress
        className="notice-progress"
        max={progress.of || 1}
        value={progress.of === 0 ? 1 : progress.done}
        aria-label={label}
      />
    )}
    {children}
    {onClose && <CloseButton closes="Close this notice" onClose={onClose} />}
  </div>
);
