// Renders the network links as a matrix, with a row for each sender and a column for each receiver. A click selects one
// direction of a link, or both with Shift. Dragging across several squares cuts them all.

import { memo, useRef, useState, type KeyboardEvent, type PointerEvent } from 'react';
import { t } from '../../../language/translate.ts';
import { linkSquares, type LinkSquare } from '../../../projections/topics/network/link.ts';
import { isPdGroup, pdMembers } from '../../../projections/topics/cluster/pd-group.ts';
import { storesOf } from '../../../projections/topics/cluster/selectors.ts';
import { nameIn } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { squareName, squareWords } from '../../../projections/topics/network/square-words.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';
import { Button } from '../../components/button.tsx';
import { Icon } from '../../components/icon.tsx';
import { useDrag } from '../../components/use-drag.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { useLive, useModel } from '../../state/cluster/live.ts';
import { openAt } from '../action-bar/open-menu.ts';
import { clickEntity, issueAll } from '../../actions/apply-tool.ts';

const squaresOf = (world: World, now: Micros) => {
  const stores = [...storesOf(world), ...(isPdGroup(world) ? pdMembers(world) : [])];
  const names = Object.fromEntries(stores.map((node) => [node, nameIn(world, node)]));
  return { stores, names, rows: linkSquares(world, stores, now) };
};

export const LinkSquares = memo(function LinkSquares() {
  const { stores, names, rows } = useModel(squaresOf);
  const live = useLive();
  const [place, setPlace] = useState(() => firstOpen(rows));
  const grid = useRef<HTMLDivElement>(null);
  const drag = useDragToCut(rows.flat());
  const selection = useViewer((viewer) => viewer.selection);
  if (stores.length < 2) return <p className="links">{t('A single store has no links.')}</p>;
  const tabStop = rows[place[0]]?.[place[1]] ?? rows[0]?.[1];
  const isSelected = ({ from, to }: LinkSquare): boolean =>
    selection?.type === 'link' &&
    ((selection.from === from && selection.to === to) ||
      (selection.both === true && selection.from === to && selection.to === from));
  const describedSquare = rows.flat().find(isSelected) ?? tabStop;
  const editLink = ({ from, to }: LinkSquare, anchor: Element): void =>
    openAt(live, { what: 'link', target: { type: 'link', from, to, both: false } }, anchor);
  const move = (event: KeyboardEvent) => {
    const next = neighbor(place, event.key, stores.length);
    if (next === null) return;
    event.preventDefault();
    event.stopPropagation();
    setPlace(next);
    grid.current?.querySelector<HTMLElement>(`[data-place="${next.join('-')}"]`)?.focus();
  };
  return (
    <div className="links">
      <div
        className="link-grid"
        role="grid"
        aria-label={t('Links: rows send, columns receive')}
        ref={grid}
        style={{ gridTemplateColumns: `auto repeat(${stores.length}, var(--square-width))` }}
        onKeyDown={move}
      >
        <div role="row" className="link-row">
          <span role="columnheader" className="link-corner">
            {t('from, to')}
          </span>
          {stores.map((store) => (
            <span key={store} role="columnheader" className="link-head">
              {names[store]}
            </span>
          ))}
        </div>
        {rows.map((row, i) => (
          <div key={stores[i]} role="row" className="link-row">
            <span role="rowheader" className="link-head link-from">
              {names[stores[i] as NodeId]}
            </span>
            {row.map((square, j) => (
              <Square
                key={square.to}
                square={square}
                place={`${i}-${j}`}
                isTabStop={square === tabStop}
                isChosen={square === describedSquare}
                isSelected={isSelected(square)}
                drag={drag}
                onFocus={() => setPlace([i, j])}
              />
            ))}
          </div>
        ))}
      </div>
      {describedSquare !== undefined && describedSquare.state !== 'self' && (
        <p className="link-words">
          <span>{squareWords(describedSquare, false)}</span>
          <Button
            look="small"
            aria-haspopup="dialog"
            onClick={({ currentTarget }) => editLink(describedSquare, currentTarget)}
          >
            {t('Change…')}
          </Button>
        </p>
      )}
    </div>
  );
});

/** Returns the position of the first working link, which is described below the matrix until the user picks another. */
function firstOpen(rows: readonly (readonly LinkSquare[])[]): readonly [number, number] {
  const open = rows.flat().findIndex(({ state }) => state === 'open');
  return open < 0 ? [0, 1] : [Math.floor(open / rows.length), open % rows.length];
}

/** The next square in an arrow key's direction, skipping the diagonal. Null at the edge, or for any other key. */
function neighbor(
  [row, column]: readonly [number, number],
  key: string,
  size: number,
): readonly [number, number] | null {
  const step = STEPS[key];
  if (step === undefined) return null;
  let next: [number, number] = [row + step[0], column + step[1]];
  if (next[0] === next[1]) next = [next[0] + step[0], next[1] + step[1]];
  return next.every((part) => part >= 0 && part < size) ? next : null;
}

const STEPS: Readonly<Partial<Record<string, readonly [number, number]>>> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
};

interface DragToCut {
  readonly begin: (event: PointerEvent) => void;
  /** Whether the press that just ended was a drag rather than a click. */
  readonly wasDrag: () => boolean;
  readonly marked: ReadonlySet<string>;
}

const directionId = ({ from, to }: LinkSquare): string => `${from}>${to}`;

function useDragToCut(squares: readonly LinkSquare[]): DragToCut {
  const live = useLive();
  const crossed = useRef(new Map<string, LinkSquare>());
  const [marked, setMarked] = useState<ReadonlySet<string>>(new Set());
  const cross = ({ target }: { target: EventTarget | null }): void => {
    const id = target instanceof Element && target.closest('[data-way]')?.getAttribute('data-way');
    const square = squares.find((each) => directionId(each) === id);
    if (square !== undefined) crossed.current.set(directionId(square), square);
    if (wasDrag()) setMarked(new Set(crossed.current.keys()));
  };
  const wasDrag = (): boolean => crossed.current.size > 1;
  const begin = useDrag({
    captures: false,
    onStart(event) {
      crossed.current.clear();
      cross(event);
    },
    onMove: cross,
    onRelease() {
      const uncut = [...crossed.current.values()].filter(({ state }) => state !== 'cut');
      const cuts = uncut.map(({ from, to }) => ({ type: 'cut', from, to }) as const);
      if (wasDrag()) issueAll(live, cuts);
    },
    onEnd: () => setMarked(new Set()),
  });
  return { begin, wasDrag, marked };
}

interface SquareProps {
  readonly square: LinkSquare;
  readonly place: string;
  readonly isTabStop: boolean;
  /** Whether the description below the matrix is about this square. */
  readonly isChosen: boolean;
  readonly isSelected: boolean;
  readonly drag: DragToCut;
  readonly onFocus: () => void;
}

function Square({ square, place, isTabStop, isChosen, isSelected, drag, onFocus }: SquareProps) {
  const live = useLive();
  const { from, to, state, slow, lossy, rate } = square;
  const name = squareName(square);
  if (state === 'self') return <span role="gridcell" className="link-self" aria-label={name} />;
  // Untranslated: this is a CSS value.
  const background = `color-mix(in srgb, var(--replication) ${Math.min(12, rate / 8)}%, var(--replication-soft))`;
  return (
    <button
      type="button"
      role="gridcell"
      className="link-square"
      data-way={directionId(square)}
      data-place={place}
      data-state={state}
      data-slow={slow}
      data-lossy={lossy}
      data-marked={drag.marked.has(directionId(square))}
      data-chosen={isChosen || isSelected}
      title={squareWords(square)}
      aria-selected={isSelected}
      aria-label={name}
      tabIndex={isTabStop ? 0 : -1}
      style={state === 'open' ? { background } : undefined}
      onFocus={onFocus}
      onPointerDown={drag.begin}
      onClick={({ detail, shiftKey: both }) => {
        // Ignore the click that ends a drag. A click from the keyboard has a `detail` of 0.
        if (detail === 0 || !drag.wasDrag())
          clickEntity(live, { type: 'link', from, to, both }, both);
      }}
    >
      {state === 'cut' && <Icon name="close" size={14} />}
      {state === 'open' && rate}
    </button>
  );
}
