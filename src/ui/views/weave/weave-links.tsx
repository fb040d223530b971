// One square for each direction of a link, at the end of the row of the store that sends: how much travels, what is cut,
// slow or lossy. A press selects that direction, or uses the tool in hand.

import { memo, type CSSProperties } from 'react';
import { t } from '../../../language/translate.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import type { LinkSquare } from '../../../projections/network/link.ts';
import { duration, nodeName } from '../../../projections/state/format.ts';
import { squareName, squareWords } from '../../../projections/network/link-words.ts';
import { focusByArrows } from '../../components/arrow-focus.ts';
import { placeOf, px } from '../../drawing/place.ts';
import { choose } from '../../actions/touch.ts';
import { useLive } from '../../state/cluster/live.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import type { WeaveLayout } from './weave-layout.ts';
import type { WeaveShape } from './weave-shape.ts';

export interface LinksProps {
  readonly shape: WeaveShape;
  readonly layout: WeaveLayout<RegionId>;
}

export const WeaveLinks = memo(function WeaveLinks({ shape, layout }: LinksProps) {
  const { links, regionsY, heatY, rulerY } = layout;
  const headY = (heatY ?? regionsY ?? rulerY + 18) + 4;
  return (
    <div
      className="weave-links"
      role="group"
      aria-label={t('Links: messages per second')}
      onKeyDown={focusByArrows('button')}
    >
      <p
        className="weave-links-title"
        style={{
          left: px(links.x + (shape.stores.length - 1) * links.pitch + links.size),
          top: px(rulerY - 20),
        }}
      >
        {shape.stores.length > 4 ? t('Messages/s') : t('Per second')}
      </p>
      {shape.stores.map(({ node, name }, i) => (
        <span
          key={node}
          className="weave-link-head"
          style={{
            left: px(links.x + i * links.pitch),
            top: px(headY - 13),
            width: px(links.size),
          }}
        >
          {name}
        </span>
      ))}
      {shape.links.map((row, i) => {
        const place = layout.rows[i];
        if (place === undefined) return null;
        const y = place.cellY + place.cellHeight / 2 - links.size / 2;
        const note = noteOf(row);
        const width = links.size;
        return (
          <div key={place.name}>
            {row.map((square, j) => (
              <Square
                key={square.to}
                square={square}
                isStop={i === 0 && j === 1}
                style={placeOf({ x: links.x + j * links.pitch, y, width, height: width })}
              />
            ))}
            {note !== null && place.cellHeight >= 50 && (
              <p
                className="weave-link-note"
                style={{ left: px(links.x), top: px(y + links.size + 4) }}
              >
                {note}
              </p>
            )}
          </div>
        );
      })}
    </div>
  );
});

/** What is wrong with the links of one store, where it fits one line. */
function noteOf(row: readonly LinkSquare[]): string | null {
  const wayOf = ({ from, to }: LinkSquare) =>
    t('{from} to {to}', { from: nodeName(from), to: nodeName(to) });
  const slow = row.find((square) => square.slow && square.state === 'open');
  if (slow !== undefined) return `${wayOf(slow)}: ${duration(slow.latency)}`;
  const [only, ...more] = row.filter(({ state }) => state === 'cut');
  return only === undefined || more.length > 0 ? null : t('{link} is cut', { link: wayOf(only) });
}

interface SquareProps {
  readonly square: LinkSquare;
  readonly style: CSSProperties;
  /** All squares share one tab stop. */
  readonly isStop: boolean;
}

function Square({ square, style, isStop }: SquareProps) {
  const live = useLive();
  const { from, to, state, rate } = square;
  const isSelected = useViewer(
    ({ selection }) =>
      selection?.type === 'link' &&
      ((selection.from === from && selection.to === to) ||
        (selection.both === true && selection.from === to && selection.to === from)),
  );
  const name = squareName(square);
  const words = squareWords(square);
  if (state === 'self') return <span className="weave-link weave-link-self" style={style} />;
  const shade = { '--rate': `${rate === 0 ? 0 : Math.min(42, 12 + rate)}%` } as CSSProperties;
  return (
    <button
      type="button"
      className={`weave-link weave-link-${state} ${square.slow ? 'weave-link-slow' : ''} ${square.lossy ? 'weave-link-lossy' : ''}`}
      style={{ ...style, ...shade }}
      title={words}
      aria-pressed={isSelected}
      aria-label={name}
      data-rate={state === 'open' ? rate : undefined}
      data-way={`${from}>${to}`}
      tabIndex={isStop ? 0 : -1}
      onClick={({ shiftKey }) => choose(live, { type: 'link', from, to, both: shiftKey }, shiftKey)}
    >
      {state === 'open' ? rate : state === 'cut' ? '✕' : ''}
    </button>
  );
}
