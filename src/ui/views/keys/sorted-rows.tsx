// Parts shared by the “Sorted keys” and “Rows on disk” pictures: a column of rows under headings, with a Seek and its
// arrows on the left.

import type { CSSProperties, ReactNode } from 'react';
import { useViewFocus } from '../../state/view/view-focus.ts';
import { useChoice, type PictureProps } from './picture-parts.tsx';

export interface RowMeasures {
  readonly size: 'wide' | 'medium' | 'narrow';
  readonly margin: number;
  readonly left: number;
  readonly rowWidth: number;
  readonly rowHeight: number;
  /** The space above the headings. */
  readonly top?: number;
}

export function rowFontSize({ size, rowHeight }: Pick<RowMeasures, 'size' | 'rowHeight'>): number {
  if (size === 'narrow' || rowHeight < 28) return 14;
  if (size === 'medium' || rowHeight < 34) return 15;
  return rowHeight < 52 ? 17 : 20;
}

interface FrameProps {
  readonly dims: RowMeasures;
  /** A note that explains why rows may be missing. */
  readonly gap: string | null;
  readonly children: ReactNode;
}

export function RowsFrame({ dims, gap, children }: FrameProps): ReactNode {
  const style = {
    paddingTop: dims.top,
    '--left': `${dims.left}px`,
    '--row-width': `${dims.rowWidth}px`,
    '--row-height': `${dims.rowHeight}px`,
    '--row-type': `${rowFontSize(dims)}px`,
    '--margin': `${dims.margin}px`,
  } as CSSProperties;
  return (
    <div
      className="keys-map"
      data-size={dims.size}
      data-low={dims.rowHeight < 34 || undefined}
      style={style}
    >
      {children}
      {gap !== null && <p className="keys-note">{gap}</p>}
    </div>
  );
}

/** How a link names a Seek. `read` gets the groups of `pattern`. */
export interface SeekForm<T> {
  readonly name: (seek: T) => string;
  readonly pattern: RegExp;
  readonly read: (...fields: string[]) => T;
}

/**
 * Returns the Seek to draw, and its setter. The user's Seek applies until a client performs a newer one. The default
 * (`first`) is not drawn while a lesson question is still to come.
 */
export function useSeek<T>(
  { question, step }: PictureProps,
  clientSeek: (T & { readonly op: number }) | null,
  first: T | null,
  form: SeekForm<T>,
): [T | null, (seek: T) => void] {
  const [chosen, choose] = useChoice<T>(`${step} ${clientSeek?.op}`);
  useViewFocus(chosen === null ? undefined : form.name(chosen), form.pattern, (...fields) =>
    choose(form.read(...fields)),
  );
  const isHidden = question === 'open' || (question === 'ahead' && clientSeek === null);
  return [isHidden ? null : (chosen ?? clientSeek ?? first), choose];
}

interface ArrowsProps {
  readonly dims: RowMeasures;
  /** The top of the Seek target's row, or null if the Seek was rejected. */
  readonly sought: number | null;
  /** The iterator's steps, each drawn as an arc between two rows. `isAhead` marks the one that has not happened yet. */
  readonly steps: readonly { from: number; to: number; isAhead?: boolean }[];
}

export function SeekArrows({ dims, sought, steps }: ArrowsProps): ReactNode {
  const bulge = dims.size === 'narrow' ? -26 : -44;
  const arrow = (line: string, y: number, tone: string): ReactNode => (
    <g key={line} className="keys-arrow" data-tone={tone}>
      <path d={line} />
      <path d={`M0 ${y}l-9 -4.5v9z`} />
    </g>
  );
  return (
    <svg className="keys-arrows" aria-hidden="true">
      {sought !== null && arrow(`M${60 + dims.margin - dims.left} ${sought}H-8`, sought, 'ink')}
      {steps.map(({ from, to, isAhead }) =>
        arrow(
          `M0 ${from + 6}C${bulge} ${from + 6} ${bulge} ${to - 3} -8 ${to - 3}`,
          to - 3,
          isAhead ? 'plain' : 'commit',
        ),
      )}
    </svg>
  );
}

export const Heading = (props: { left: number; title: string; children: ReactNode }): ReactNode => (
  <p className="keys-heading" style={{ left: props.left }}>
    <strong>{props.title}</strong>
    {props.children}
  </p>
);
