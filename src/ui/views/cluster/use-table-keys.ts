// Moves focus through the table of replicas with the arrow keys. A collapsed row expands when it gets focus.
// Untranslated file: its strings are selectors and key names.

import { least } from 'd3';
import { useLayoutEffect, useState, type KeyboardEvent, type RefObject } from 'react';
import type { Bytes } from '../../../base/bytes.ts';
import type { RangeRow } from '../../../projections/pictures/cluster/rows.ts';
import { hasModifier } from '../../navigation/keys.ts';
import { clamp } from './layout/layout.ts';

const FOCUSABLE = '.store-head, .row-name button, .replica-card, .key-tile';
const ROW_STEPS: Readonly<Record<string, number>> = {
  ArrowUp: -1,
  ArrowDown: 1,
  PageUp: -10,
  PageDown: 10,
};

interface TableKeys {
  /** The start key of the row that the arrow keys have moved to. */
  readonly row: Bytes | null;
  readonly onKeyDown: (event: KeyboardEvent) => void;
  readonly leave: () => void;
}

const focusableIn = (row: Element | null | undefined): HTMLElement[] => [
  ...(row?.querySelectorAll<HTMLElement>(FOCUSABLE) ?? []),
];

const leftOf = (element: Element): number => element.getBoundingClientRect().left;

export function useTableKeys(
  picture: RefObject<HTMLElement | null>,
  rows: readonly RangeRow[],
): TableKeys {
  const [cursor, setCursor] = useState<{ row: Bytes | null; index: number; x: number } | null>(
    null,
  );
  useLayoutEffect(() => {
    if (cursor === null) return;
    const row = picture.current?.querySelector(`[aria-rowindex='${cursor.index}']`);
    least(focusableIn(row), (stop) => Math.abs(leftOf(stop) - cursor.x))?.focus();
  }, [cursor, picture]);
  const onKeyDown = (event: KeyboardEvent): void => {
    const { target, key, shiftKey } = event;
    if (!(target instanceof Element) || hasModifier(event.nativeEvent)) return;
    const row = target.closest('[role=row]');
    const cells = focusableIn(row);
    const at = cells.findIndex((stop) => stop === target);
    const sideways = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: cells.length - 1 }[key];
    const step = ROW_STEPS[key];
    if ((key === 'Enter' || key === ' ') && target.matches('.replica-card, g'))
      target.dispatchEvent(new MouseEvent('click', { bubbles: true, shiftKey }));
    else if (at >= 0 && sideways !== undefined) cells[sideways]?.focus();
    else if (at >= 0 && step !== undefined) {
      const index = clamp(1, Number(row?.getAttribute('aria-rowindex')) + step, rows.length + 1);
      setCursor({ row: rows[index - 2]?.startKey ?? null, index, x: leftOf(target) });
    } else return;
    event.preventDefault();
    event.stopPropagation();
  };
  return { row: cursor?.row ?? null, onKeyDown, leave: () => setCursor(null) };
}
