// Moves focus through the table of replicas with the arrow keys. A column that is only a stripe opens when it gets focus.
// Untranslated file: its strings are selectors and key names.

import { least } from 'd3';
import { useLayoutEffect, useState, type KeyboardEvent, type RefObject } from 'react';
import type { Bytes } from '../../../base/bytes.ts';
import type { PictureRange } from '../../../projections/pictures/cluster/ranges.ts';
import { hasModifier } from '../../navigation/keys.ts';
import { clamp } from './layout/layout.ts';

const FOCUSABLE =
  '.store-head, .store-power, .column-head button, .replica-card, button.log-entry, .key-tile';
const PAGE_STEPS: Readonly<Record<string, number>> = { PageUp: -10, PageDown: 10 };

interface TableKeys {
  /** The start key of the stripe that the keys have moved to, which must be opened so that it can take the focus. */
  readonly range: Bytes | null;
  readonly onKeyDown: (event: KeyboardEvent) => void;
  readonly leave: () => void;
}

const allIn = (parent: Element | null | undefined, selector: string): HTMLElement[] => [
  ...(parent?.querySelectorAll<HTMLElement>(selector) ?? []),
];

const leftOf = (element: Element): number => element.getBoundingClientRect().left;

export function useTableKeys(
  picture: RefObject<HTMLElement | null>,
  ranges: readonly PictureRange[],
): TableKeys {
  const [stripe, setStripe] = useState<Bytes | null>(null);
  const headOf = (startKey: Bytes | null): HTMLElement | undefined =>
    allIn(picture.current, 'button[data-range]').find(
      ({ dataset }) => dataset['range'] === startKey,
    );
  // The head appears only once its column has begun to widen, so wait for it.
  useLayoutEffect(() => {
    if (stripe === null || picture.current === null) return undefined;
    const focus = (): void => {
      const head = allIn(picture.current, 'button[data-range]').find(
        (it) => it.dataset['range'] === stripe,
      );
      head?.focus();
      if (head) observer.disconnect();
    };
    const observer = new MutationObserver(focus);
    observer.observe(picture.current, { childList: true, subtree: true });
    focus();
    return () => observer.disconnect();
  }, [stripe, picture]);

  function goToRange(place: number): void {
    const { startKey = null } = ranges[clamp(0, place, ranges.length - 1)] ?? {};
    const head = headOf(startKey);
    if (head) head.focus();
    else setStripe(startKey);
  }

  const onKeyDown = (event: KeyboardEvent): void => {
    const { target, key, shiftKey } = event;
    if (!(target instanceof HTMLElement || target instanceof SVGElement)) return;
    if (hasModifier(event.nativeEvent)) return;
    const row = target.closest('[role=row]');
    const cells = allIn(row, FOCUSABLE);
    const at = cells.findIndex((stop) => stop === target);
    const sideways = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: cells.length - 1 }[key];
    const rowStep = { ArrowUp: -1, ArrowDown: 1 }[key];
    const ownHead = target.closest('.column-head');
    const ownRange = allIn(ownHead, 'button[data-range]')[0]?.dataset['range'];
    const place = ranges.findIndex(({ startKey }) => startKey === ownRange);
    // Home and End go to the first and the last range, even if those are stripes and have no head yet.
    const isInHead = key.startsWith('Arrow') && ownHead?.contains(cells[sideways ?? at] ?? null);
    const leavesHead = place >= 0 && sideways !== undefined && !isInHead;
    const rangeStep = { ArrowLeft: -1, ArrowRight: 1, Home: -Infinity, End: Infinity }[key];
    if ((key === 'Enter' || key === ' ') && target.matches('.replica-card, g'))
      target.dispatchEvent(new MouseEvent('click', { bubbles: true, shiftKey }));
    else if (at < 0) return;
    else if (leavesHead) goToRange(place + (rangeStep ?? 0));
    else if (key in PAGE_STEPS) goToRange(Math.max(0, place) + (PAGE_STEPS[key] ?? 0));
    else if (sideways !== undefined) cells[sideways]?.focus();
    else if (rowStep !== undefined) {
      const rows = allIn(picture.current, '[role=row]');
      const next = rows[rows.findIndex((it) => it === row) + rowStep];
      least(allIn(next, FOCUSABLE), (stop) => Math.abs(leftOf(stop) - leftOf(target)))?.focus();
    } else return;
    event.preventDefault();
    event.stopPropagation();
  };
  return { range: stripe, onKeyDown, leave: () => setStripe(null) };
}
