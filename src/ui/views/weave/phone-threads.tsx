// Transactions on a phone: a lane for each down the left edge, with a knot beside every Region that holds one of its keys.
// How far each is stands under the cloth.

import { t } from '../../../language/translate.ts';
import { nodeName } from '../../../projections/state/format.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { px } from '../../drawing/place.ts';
import { select } from '../../state/selection/viewer-store.ts';
import { diamond, letterOf } from './knot.ts';
import { LANE_WIDTH, ROW } from './phone-layout.ts';
import { threadSays, type Knot, type Thread } from './thread-model.ts';

interface LanesProps {
  readonly threads: readonly Thread[];
  /** In the order of their keys. */
  readonly regions: readonly RegionId[];
}

export function PhoneLanes({ threads, regions }: LanesProps) {
  if (threads.length === 0) return null;
  const yOf = (region: RegionId) => regions.indexOf(region) * ROW + ROW / 2 - 4;
  const xOf = (i: number) => 14 + i * LANE_WIDTH;
  const width = 12 + threads.length * LANE_WIDTH;
  const height = regions.length * ROW;
  return (
    <svg
      className="phone-lanes"
      viewBox={`0 0 ${width} ${height}`}
      style={{ width: px(width), height: px(height) }}
      aria-hidden="true"
    >
      {threads.map(({ startTs, name, knots, waits }, i) => {
        const x = xOf(i);
        const own = knots.filter(({ key, end }) => end !== 'open' || key !== waits?.key);
        const ys = own.map(({ region }) => yOf(region));
        const holder = threads.findIndex((other) => other.startTs === waits?.lockTs);
        const at = waits === null ? 0 : yOf(waits.region);
        const side = holder > i ? 1 : -1;
        return (
          <g key={startTs} className="weft" data-name={name}>
            {ys.length > 1 && (
              <path
                className={
                  own.every(({ end }) => end === 'open') ? 'weft-line weft-loose' : 'weft-line'
                }
                d={`M${x} ${Math.min(...ys)}V${Math.max(...ys)}`}
              />
            )}
            {waits !== null && (
              <g className={waits.refused ? 'weft-wait weft-refused' : 'weft-wait'}>
                <path
                  d={`M${x} ${ys[0] ?? at - 20}V${at}${holder < 0 ? '' : `H${xOf(holder) - side * 13}`}`}
                />
              </g>
            )}
            {own.map((knot, k) => (
              <PhoneKnot key={knot.key} knot={knot} x={x} y={ys[k] ?? 0} name={name} />
            ))}
          </g>
        );
      })}
    </svg>
  );
}

function PhoneKnot({ knot, x, y, name }: { knot: Knot; x: number; y: number; name: string }) {
  const place = `translate(${x} ${y})`;
  if (knot.end === 'committed')
    return (
      <g className="weft-knot weft-tick" transform={place}>
        <circle r="9" />
        <path d="M-4 .5l3 3 5 -6" />
      </g>
    );
  if (knot.end === 'undone')
    return (
      <g className="weft-knot weft-cross" transform={place}>
        <circle r="8" />
        <path d="M-3 -3l6 6M-3 3l6 -6" />
      </g>
    );
  return (
    <g
      className={knot.end === 'open' ? 'weft-knot weft-open' : 'weft-knot'}
      data-key={knot.key}
      transform={place}
    >
      <path d={diamond(knot.end === 'open' ? 7 : 9)} />
      {knot.end === 'locked' && (
        <text y="4.2" textAnchor="middle">
          {letterOf(name)}
        </text>
      )}
    </g>
  );
}

/** Touched, a row opens its transaction. */
export const PhoneStates = ({ threads }: { threads: readonly Thread[] }) => (
  <ul className="phone-threads" aria-label={t('Transactions under way')}>
    {threads.map((thread) => (
      <li key={thread.startTs}>
        <button
          type="button"
          data-txn={thread.startTs}
          aria-label={threadSays(thread)}
          onClick={() => select({ type: 'transaction', startTs: thread.startTs })}
        >
          <strong>{thread.name}</strong>
          <span>{nodeName(thread.client)}</span>
          <em data-tone={thread.tone}>{thread.says}</em>
        </button>
      </li>
    ))}
  </ul>
);
