// Draws the Messages view's space-time diagram. Click to select an item, drag to select a time range, or use the arrow keys.

import { useEffect, useState, type KeyboardEvent } from 'react';
import { t } from '../../../language/translate.ts';
import { itemWords, type Diagram } from '../../../projections/pictures/spacetime/diagram.ts';
import type { DiagramLane } from '../../../projections/pictures/spacetime/excerpt.ts';
import { timeAtX, xAt } from '../../../projections/pictures/spacetime/time-axis.ts';
import { clock } from '../../../projections/state/format.ts';
import type { Interval } from '../../../projections/topics/journal/search.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { useDrag, type DragPointer } from '../../components/use-drag.ts';
import { itemAt, labelsOf, type PlacedItem, type MessagesLayout } from './messages-layout.ts';
import { Axis, ItemShape, LaneLine, toneOf } from './messages-parts.tsx';

interface PictureProps {
  readonly diagram: Diagram;
  readonly layout: MessagesLayout;
  readonly lanes: readonly DiagramLane[];
  readonly width: number;
  readonly selected: PlacedItem | null;
  /** Whether an item is drawn at full strength. Items outside the selected event's causal past are faded. */
  readonly isSolid: (figure: PlacedItem) => boolean;
  /** Null unless the picture extends past the playhead. */
  readonly playhead: Micros | null;
  readonly onSelect: (figure: PlacedItem | null) => void;
  readonly onRange: (range: Interval) => void;
  readonly onZoom: (factor: number) => void;
}

/** A drag shorter than this many pixels counts as a click. */
const SHORTEST_DRAG = 10;

const ZOOMS: Readonly<Record<string, number>> = { '+': 0.5, '=': 0.5, '-': 2 };

const idOf = ({ n }: PlacedItem): string => `st-record-${n}`;

export function MessagesPicture(props: PictureProps) {
  const { diagram, layout, lanes, width, selected, isSolid, playhead, onSelect } = props;
  const { axis, placedItems, top, height, right } = layout;
  const [drag, setDrag] = useState<readonly [number, number] | null>(null);
  const isRange = drag !== null && Math.abs(drag[1] - drag[0]) >= SHORTEST_DRAG;
  const selectedId = selected === null ? undefined : idOf(selected);
  useEffect(() => {
    document.querySelector(`#${selectedId}`)?.scrollIntoView({ block: 'nearest' });
  }, [selectedId]);

  const pointOf = (pointer: Omit<DragPointer, 'hasMoved'>): [number, number] => {
    const { currentTarget, clientX, clientY } = pointer;
    const box = currentTarget.getBoundingClientRect();
    const scale = width / box.width;
    return [(clientX - box.left) * scale, (clientY - box.top) * scale];
  };
  const press = useDrag({
    onStart: (event) => pointOf(event)[0],
    onMove: (pointer, from) => setDrag([from, pointOf(pointer)[0]]),
    onRelease(pointer, from) {
      const [x, y] = pointOf(pointer);
      if (Math.abs(x - from) < SHORTEST_DRAG) onSelect(itemAt(layout, x, y));
      else props.onRange({ from: timeAtX(axis, from), to: timeAtX(axis, x) });
    },
    onEnd: () => setDrag(null),
  });
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    const at = selected === null ? -1 : placedItems.indexOf(selected);
    const before = at < 0 ? -1 : Math.max(0, at - 1);
    const after = Math.min(placedItems.length - 1, at + 1);
    const targets = { ArrowLeft: before, ArrowUp: before, ArrowRight: after, ArrowDown: after };
    const target = ({ ...targets, Home: 0, End: -1 } as Record<string, number>)[event.key];
    const zoom = ZOOMS[event.key];
    if (target !== undefined) onSelect(placedItems.at(target) ?? null);
    else if (zoom === undefined) return;
    else props.onZoom(zoom);
    event.preventDefault();
  };

  const solid = placedItems.filter(isSolid);
  const option = (figure: PlacedItem) => (
    <g
      key={figure.n}
      id={idOf(figure)}
      role="option"
      aria-selected={figure === selected}
      aria-label={
        isSolid(figure)
          ? `${clock(figure.item.at)} ${itemWords(figure.item)}`
          : t('{time} {event}, did not have to happen first', {
              time: clock(figure.item.at),
              event: itemWords(figure.item),
            })
      }
      className="st-figure"
      data-tone={toneOf(figure.item)}
      data-faint={!isSolid(figure) || undefined}
    >
      <title>{itemWords(figure.item)}</title>
      <ItemShape figure={figure} />
    </g>
  );
  return (
    <svg
      className="st-picture"
      width={width}
      height={height}
      role="listbox"
      tabIndex={0}
      aria-label={t('Messages and events, oldest first')}
      aria-orientation="horizontal"
      aria-activedescendant={selectedId}
      // The marks are drawn last so that they are on top, but screen readers get all items in time order.
      aria-owns={placedItems.map(idOf).join(' ')}
      onKeyDown={onKeyDown}
      onPointerDown={press}
    >
      <Axis layout={layout} diagram={diagram} />
      {lanes.map((lane) => (
        <LaneLine key={lane.node} lane={lane} layout={layout} />
      ))}
      {placedItems.filter(({ item }) => item.type === 'message').map(option)}
      {placedItems.filter(({ item }) => item.type === 'mark').map(option)}
      <g aria-hidden="true" className="st-over">
        {selected !== null && (
          <circle
            className="st-ring"
            cx={selected.x2}
            cy={selected.item.type === 'mark' ? selected.y1 : selected.y2}
            r={13}
          />
        )}
        {labelsOf(layout, solid, selected).map(({ figure, text, ...box }) => (
          <g key={figure.n} className="st-label" data-tone={toneOf(figure.item)}>
            <rect {...box} rx={3} />
            <text x={box.x + 2} y={box.y + 12}>
              {text}
            </text>
          </g>
        ))}
        {playhead !== null && (
          <g className="st-future">
            <path
              d={`M${xAt(axis, playhead)} ${top}H${right + 16}V${height}H${xAt(axis, playhead)}z`}
            />
            <path className="st-playhead" d={`M${xAt(axis, playhead)} ${top}V${height}`} />
          </g>
        )}
        {isRange && (
          <path className="st-brush" d={`M${drag[0]} ${top}H${drag[1]}V${height}H${drag[0]}z`} />
        )}
      </g>
    </svg>
  );
}
