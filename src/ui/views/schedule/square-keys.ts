// Arrow key navigation for the grids of run outcomes (squares) under a transaction schedule.

import type { KeyboardEvent } from 'react';

const ARROWS: Readonly<Record<string, readonly [rows: number, columns: number]>> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
};

/** All squares share one tab stop. An arrow key opens the next square in its direction. */
export function openByArrow(event: KeyboardEvent<HTMLElement>): void {
  const [down, right] = ARROWS[event.key] ?? [];
  if (down === undefined || right === undefined) return;
  const rows = [...event.currentTarget.querySelectorAll('[role="row"]')]
    .map((row) => [...row.querySelectorAll('button')])
    .filter((buttons) => buttons.length > 0);
  const row = rows.findIndex((buttons) => buttons.some((button) => button === event.target));
  const column = rows[row]?.findIndex((button) => button === event.target) ?? 0;
  const targetRow = rows[row + down] ?? [];
  const next = targetRow[Math.min(column + right, targetRow.length - 1)];
  event.preventDefault();
  next?.focus();
  if (next?.classList.contains('square')) next.click();
}
