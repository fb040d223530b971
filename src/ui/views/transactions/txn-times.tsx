// Transactions by time: a row for each, a bar for each of its phases, an arrow from who waits to who holds the lock. Below,
// who waits for whom, and the locks. Which bars there are is React's; where they are, is set once an animation frame.

import { memo, useRef } from 'react';
import { t } from '../../../language/translate.ts';
import { series } from '../../../projections/state/format.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { clippedToLetters, lengthInLetters, textWidth } from '../../../language/text-width.ts';
import { placeOf } from '../../drawing/place.ts';
import { touch } from '../../actions/touch.ts';
import { useMotion, useParts } from '../../state/cluster/animation.ts';
import { useFrameAndLayout, useLive, useModel } from '../../state/cluster/live.ts';
import { select, useViewer } from '../../state/selection/viewer-store.ts';
import { LockedKeys } from './txn-list.tsx';
import { txnTimes, waitChains, type TxnRow } from './txn-times-model.ts';
import { WaitGraph } from './wait-graph.tsx';
import { EmptyPicture } from '../controls/empty-picture.tsx';

interface TimesProps {
  /** In the units of the drawing. */
  readonly width: number;
  readonly height: number;
}

const LABELS = 184;
const MARGIN = 32;
const TOP = 40;
/** The newest moment stands here, between the labels and the right edge. */
const NOW = 0.64;
const BAR = 26;
/** Below the rows. */
const FOOT = 196;

const axisOf = (width: number) => {
  const left = LABELS;
  const head = Math.round(left + (width - MARGIN - left) * NOW);
  return { left, head };
};

export const TxnTimes = memo(function TxnTimes({ width, height }: TimesProps) {
  const room = height - TOP - FOOT;
  const most = Math.max(2, Math.floor(room / 48));
  const model = useModel((world, now) => txnTimes(world, now, most), [most]);
  const { rows, stretch, more } = model;
  const pitch = Math.min(96, Math.max(40, Math.floor(room / Math.max(1, rows.length))));
  const { left, head } = axisOf(width);
  const yOf = new Map(rows.map(({ startTs }, i) => [startTs, TOP + i * pitch + pitch / 2]));
  const bottom = TOP + Math.max(1, rows.length) * pitch;
  if (rows.length === 0) return <NoTransaction />;
  return (
    <>
      <svg className="weave-marks times" viewBox={`0 0 ${width} ${height}`} aria-hidden="true">
        <clipPath id="times-past">
          <rect x={left} y="0" width={head - left} height={height} />
        </clipPath>
        <Ticks stretch={stretch} left={left} head={head} bottom={bottom} />
        {rows.map((row, i) => (
          <g key={row.startTs}>
            {i > 0 && (
              <path
                className="times-line"
                d={`M${MARGIN} ${TOP + i * pitch + 0.5}H${width - MARGIN}`}
              />
            )}
            <Row
              row={row}
              y={yOf.get(row.startTs) ?? 0}
              holderY={yOf.get(row.waits?.lockTs ?? 0) ?? null}
              stretch={stretch}
              width={width}
              pitch={pitch}
            />
          </g>
        ))}
        <path className="times-now" d={`M${head} ${TOP - 8}V${bottom}`} />
        <path className="playhead-cap" d={`M${head - 6} ${TOP - 18}h12v7l-6 6l-6 -6z`} />
      </svg>
      <Hits rows={rows} yOf={yOf} width={width} pitch={pitch} />
      <div
        className="times-foot"
        style={placeOf({
          x: MARGIN,
          y: bottom + 12,
          width: width - 2 * MARGIN,
          height: Math.max(0, height - bottom - 20),
        })}
      >
        <section aria-label={t('Who waits for whom')}>
          <h3>{t('Who waits for whom')}</h3>
          <WaitGraph chains={waitChains(rows)} />
        </section>
        <section aria-label={t('Locks now')}>
          <h3>{t('Locks now')}</h3>
          <LockedKeys wide />
        </section>
      </div>
      {more > 0 && (
        <p
          className="times-more"
          style={placeOf({ x: MARGIN, y: bottom - 8, width: LABELS, height: 16 })}
        >
          {t('+ {count} more', { count: more })}
        </p>
      )}
    </>
  );
});

// Untranslated: these are console lines.
const SAMPLE = ['begin', 'txn-put ann 100', 'txn-put bob 100', 'commit'];

const kindWord = (kind: TxnRow['kind']): string =>
  kind === 'pessimistic' ? t('pessimistic') : t('optimistic');

/** What a bar says when it has no room for its keys. */
const doesWord = (does: string): string =>
  t(
    '{does, select, begins {begins} locks {locks} holds {holds} waits {waits} commits {commits} follows {follows} left {left} other {undoes}}',
    { does },
  );

const NoTransaction = () => (
  <EmptyPicture lines={SAMPLE} button={t('Write ann = 100 and bob = 100')}>
    {t('No transaction is under way. Each one will get a row here, with a bar for each step.')}
  </EmptyPicture>
);

/** A button over each row, with all that its bars say. */
function Hits({
  rows,
  yOf,
  width,
  pitch,
}: {
  rows: readonly TxnRow[];
  yOf: ReadonlyMap<number, number>;
  width: number;
  pitch: number;
}) {
  const live = useLive();
  const chosen = useViewer(({ selection }) =>
    selection?.type === 'transaction' ? selection.startTs : null,
  );
  return (
    <ul className="times-hits" aria-label={t('Transactions by time')}>
      {rows.map(({ startTs, name, who, kind, says, spans }) => (
        <li key={startTs}>
          <button
            type="button"
            data-txn={startTs}
            data-name={name}
            aria-pressed={startTs === chosen}
            aria-label={t('Transaction {name} of {who}, {kind}: {says}. It {steps}', {
              name,
              who,
              kind: kindWord(kind),
              says,
              steps: series(spans.map(({ words }) => words)),
            })}
            style={placeOf({
              x: MARGIN - 8,
              y: (yOf.get(startTs) ?? 0) - pitch / 2 + 2,
              width: width - 2 * MARGIN + 16,
              height: pitch - 4,
            })}
            onClick={() => {
              const target = { type: 'transaction', startTs } as const;
              if (!touch(live, target)) select(target);
            }}
          />
        </li>
      ))}
    </ul>
  );
}

interface TicksProps {
  readonly stretch: Micros;
  readonly left: number;
  readonly head: number;
  readonly bottom: number;
}

const STEPS: readonly Micros[] = [100_000, 200_000, 500_000, 1_000_000];

/** Instants that wander to the left. */
function Ticks({ stretch, left, head, bottom }: TicksProps) {
  const marks = useRef<(SVGGElement | null)[]>([]);
  const step = STEPS.find((each) => stretch / each <= 5) ?? stretch / 4;
  const scale = (head - left) / stretch;
  useFrameAndLayout((now) => {
    const first = Math.ceil((now - stretch) / step) * step;
    marks.current.forEach((mark, i) => {
      const at = first + i * step;
      const x = head + (at - now) * scale;
      mark?.setAttribute('transform', `translate(${x.toFixed(1)} 0)`);
      mark?.setAttribute('visibility', x > head ? 'hidden' : 'visible');
      const words = mark?.querySelector('text');
      if (words) words.textContent = at < 0 ? '' : `${(at / 1_000_000).toFixed(1)}\u00a0s`;
      // Near the playhead its cap is in the way.
      if (words) words.style.display = head - x > 44 ? '' : 'none';
    });
  });
  return [0, 1, 2, 3, 4, 5].map((i) => (
    <g key={i} className="times-tick" ref={(mark) => void (marks.current[i] = mark)}>
      <path d={`M0 ${TOP - 6}V${bottom}`} />
      <text y={TOP - 14} textAnchor="middle" />
    </g>
  ));
}

interface RowProps {
  readonly row: TxnRow;
  readonly y: number;
  readonly holderY: number | null;
  readonly stretch: Micros;
  readonly width: number;
  readonly pitch: number;
}

function Row({ row, y, holderY, stretch, width, pitch }: RowProps) {
  const { left, head } = axisOf(width);
  const parts = useParts<SVGGElement>();
  const scale = (head - left) / stretch;
  useMotion((now) => {
    const xOf = (at: Micros) => head + (Math.min(at, now + stretch) - now) * scale;
    row.spans.forEach(({ does, from, to, words, again }, i) => {
      const part = parts.get(`span:${i}`);
      if (part === undefined) return;
      const start = Math.max(left, xOf(from));
      const end = Math.min(head, to === null ? head : xOf(to));
      part.style.display = end <= start || from > now ? 'none' : '';
      part.querySelector('rect')?.setAttribute('width', Math.max(0, end - start - 1).toFixed(1));
      part.setAttribute('transform', `translate(${start.toFixed(1)} 0)`);
      const text = part.querySelector('text');
      const fits = again
        ? ''
        : [words, doesWord(does), ''].find((each) => textWidth(each, 12, true) + 12 < end - start);
      if (text !== null && text.textContent !== fits) text.textContent = fits ?? '';
    });
    const point = (key: string, at: Micros) => {
      const part = parts.get(key);
      const x = xOf(at);
      if (part === undefined) return;
      part.style.display = x < left || at > now ? 'none' : '';
      part.setAttribute('transform', `translate(${x.toFixed(1)} 0)`);
    };
    row.stamps.forEach(({ at }, i) => point(`stamp:${i}`, at));
    if (row.committedAt !== null) point('commit', row.committedAt);
    if (row.waits !== null) point('wait', Math.max(row.waits.since, now - stretch * 0.96));
    const rest = parts.get('expiry')?.querySelector('rect');
    const remains = row.expiresAt === null ? 0 : Math.max(0, xOf(row.expiresAt) - head);
    rest?.setAttribute('width', Math.min(remains, width - MARGIN - head).toFixed(1));
  });
  const tall = pitch >= 56;
  const words = fitted(row.says, width - MARGIN - head - 14);
  return (
    <g className="times-row" data-tone={row.tone}>
      <text
        className="weft-name"
        x={MARGIN}
        y={y + 6}
        fontSize={lengthInLetters(row.name) <= 2 ? 20 : 13}
      >
        {row.name.slice(0, 5)}
      </text>
      <text className="times-who" x={MARGIN + 40} y={tall ? y - 2 : y + 5}>
        {row.who}
      </text>
      {tall && (
        <text className="weave-label" x={MARGIN + 40} y={y + 15}>
          {kindWord(row.kind)}
        </text>
      )}
      {row.spans.map(({ does }, i) => (
        <g key={i} ref={parts.ref(`span:${i}`)} className={`times-span times-${does}`}>
          <rect
            y={does === 'holds' ? y - 2 : y - BAR / 2}
            height={does === 'holds' ? 4 : BAR}
            rx="3"
          />
          <text x="7" y={does === 'holds' ? y - 8 : y + 4.5} />
        </g>
      ))}
      {row.stamps.map(({ at, word }, i) => (
        <g key={`${at} ${i}`} ref={parts.ref(`stamp:${i}`)} className="times-stamp">
          <rect x="-4" y={y - BAR / 2 - 4} width="8" height="8" />
          <text y={y - BAR / 2 - 8} textAnchor="middle" visibility={tall ? 'visible' : 'hidden'}>
            {word}
          </text>
        </g>
      ))}
      {row.committedAt !== null && (
        <g ref={parts.ref('commit')}>
          <path className="commit-line" d={`M0 ${y - BAR / 2 - 6}v${BAR + 12}`} />
        </g>
      )}
      {holderY !== null && (
        <g
          ref={parts.ref('wait')}
          className={row.refused ? 'times-wait times-refused' : 'times-wait'}
        >
          <WaitArrow from={y} to={holderY} />
        </g>
      )}
      {row.expiresAt !== null && (
        <g ref={parts.ref('expiry')} className="times-expiry">
          <rect x={head} y={y - BAR / 2} height={BAR} rx="3" />
        </g>
      )}
      <text className="times-says" x={head + 14} y={y + 5}>
        {words}
      </text>
    </g>
  );
}

const fitted = (words: string, room: number): string => {
  let most = words.length;
  while (most > 4 && textWidth(words.slice(0, most), 13, true) > room) most--;
  return clippedToLetters(words, most);
};

function WaitArrow({ from, to }: { from: number; to: number }) {
  const down = to > from ? 1 : -1;
  const start = from + (down * BAR) / 2;
  const end = to - (down * BAR) / 2 - down * 3;
  return (
    <>
      <path d={`M14 ${start}V${end - down * 6}`} />
      <path className="weft-tip" d={`M14 ${end}l-5 ${-down * 8}h10z`} />
    </>
  );
}
