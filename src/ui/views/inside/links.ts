// Draws lines from a Raft log entry to the rows that it wrote, and scrolls both into view. Positions are measured in the
// DOM, because the log and the rows scroll separately.
// Untranslated file: its strings are selectors and SVG paths.

/** How far to the left of the rows a line runs, so that it does not cross them. */
const GUTTER = 14;
/** A padlock extends this far above its row. */
const PADLOCK = 12;

/** An element's box in the root's own pixels, which differ from the window's when an embed scales the view. */
function boxIn(root: HTMLElement, element: Element): DOMRect {
  const frame = root.getBoundingClientRect();
  const scale = frame.width / root.offsetWidth || 1;
  const { x, y, width, height } = element.getBoundingClientRect();
  return new DOMRect((x - frame.x) / scale, (y - frame.y) / scale, width / scale, height / scale);
}

export function drawLinks(root: HTMLElement | null): void {
  const label = root?.querySelector<HTMLElement>('.inside-link > span');
  const log = root?.querySelector('.inside-log');
  const linked = log?.querySelector('[data-linked]');
  const path = root?.querySelector('.inside-lines path');
  if (!root || !path) return;
  if (!label || !log || !linked) return path.removeAttribute('d');
  const strip = boxIn(root, log);
  const cell = boxIn(root, linked);
  const labelBox = boxIn(root, label);
  const startX = Math.min(strip.right, Math.max(strip.left, cell.left + cell.width / 2));
  const labelY = labelBox.top + labelBox.height / 2;
  const ends = [...root.querySelectorAll('.inside-rows [data-linked]')].flatMap((tile) => {
    const row = boxIn(root, tile);
    const list = boxIn(root, tile.closest('.inside-rows') ?? tile);
    const middle = row.top + row.height / 2;
    return middle < list.top || middle > list.bottom ? [] : [{ x: row.left, y: middle }];
  });
  const lines = ends.map(
    ({ x, y }) => `M${startX} ${labelY}H${x - GUTTER}V${y}H${x - 2}m-5 -5l5 5l-5 5`,
  );
  path.setAttribute('d', `M${startX} ${cell.bottom}V${labelY}${lines.join('')}`);
  const middle = (startX + (ends[0]?.x ?? startX)) / 2;
  label.style.left = `${Math.max(0, Math.min(root.offsetWidth - labelBox.width, middle - labelBox.width / 2))}px`;
}

/** Scrolls the linked entry and rows into view within their own lists, without scrolling the page. */
export function revealLinked(root: HTMLElement | null, followsNewest: boolean): void {
  const log = root?.querySelector('.inside-log');
  if (!root || !log) return;
  const cell = log.querySelector('[data-linked]')?.getBoundingClientRect();
  const strip = log.getBoundingClientRect();
  if (followsNewest) log.scrollLeft = log.scrollWidth;
  else if (cell) log.scrollLeft += overflow(cell.left - strip.left, cell.right - strip.right);
  for (const rows of root.querySelectorAll('.inside-rows')) {
    const tile = rows.querySelector('[aria-pressed=true]') ?? rows.querySelector('[data-linked]');
    const row = tile?.parentElement?.getBoundingClientRect();
    const list = rows.getBoundingClientRect();
    if (row) rows.scrollTop += overflow(row.top - list.top - PADLOCK, row.bottom - list.bottom);
  }
}

/** On a small screen the rows are below the fold, so scroll the whole view to the row that is open or that a lesson names. */
export function revealRow(root: HTMLElement | null, name: string | undefined): void {
  const view = root?.closest('.inside');
  const tiles = [...(root?.querySelectorAll<HTMLElement>('.inside-row > button') ?? [])];
  const tile = tiles.find(
    ({ ariaPressed, dataset }) => ariaPressed === 'true' || dataset['names'] === name,
  );
  const row = tile?.parentElement?.getBoundingClientRect();
  if (!view || !row) return;
  const { top, bottom } = view.getBoundingClientRect();
  view.scrollTop += overflow(row.top - top - PADLOCK, row.bottom - bottom + PADLOCK);
}

/**
 * How far to scroll to bring an element into view. `start` and `end` are the offsets of its edges from the container's
 * edges. If the element is too large to fit, its start is shown.
 */
const overflow = (start: number, end: number): number => Math.min(start, Math.max(0, end));
