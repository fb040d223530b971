// One transfer, committed in three ways, over the stage: fewer round trips, and more to look at when the client dies.

import { useRef, useState, type ReactNode } from 'react';
import { t, paragraph } from '../../../language/translate.ts';
import { roundTrips, WAYS, SHORT_WAYS } from '../../../lab/compare/compare-text.ts';
import type { ComparedWay, Comparison } from '../../../lab/compare/compare.ts';
import { duration, listed } from '../../../projections/state/format.ts';
import { comparisonActions } from '../../actions/table/picture-actions.ts';
import { ActionButton } from '../controls/action-button.tsx';
import { PictureHead } from '../../drawing/picture-head.tsx';
import { sentence } from '../../components/sentence.tsx';
import { useSaying } from '../../state/selection/view-words.ts';
import { px } from '../../drawing/place.ts';
import { endOf, type Scale } from './compare-layout.ts';
import { useCompare } from '../../state/selection/compare-store.ts';
import { WayLanes } from './compare-way.tsx';
import { readerWords, wordsFor } from './compare-words.ts';

interface CompareProps {
  /** In the units of the drawing. */
  readonly width: number;
  readonly height: number;
  readonly phone: boolean;
}

const HEAD = 20;
const FOOT = 40;
/** Of one way; where there is less, the picture scrolls. */
const LEAST = 122;
/** The columns beside the lanes. */
const COUNTS = 196;
const READER = 210;
const EDGE = 32;

const readerHead = ({ transfer }: Comparison): string =>
  transfer.kill ? t('c1 died. A reader looked at') : t('If c1 dies, a reader looks at');

export function CompareView({ width, height, phone }: CompareProps) {
  const comparison = useCompare((state) => state.comparison);
  if (comparison === null) return null;
  return (
    <>
      <Head comparison={comparison} phone={phone} />
      {phone ? (
        <PhoneView comparison={comparison} width={width} />
      ) : (
        <DeskView comparison={comparison} width={width} height={height} />
      )}
    </>
  );
}

function Head({ comparison, phone }: { comparison: Comparison; phone: boolean }) {
  const trips = [...new Set(comparison.ways.map((way) => `${roundTrips(way)}`))];
  useSaying({
    what: t('The same transfer takes {trips} round trips.', { trips: listed(trips, 'or') }),
    then: t('It depends on when the transfer counts.'),
  });
  const { close } = comparisonActions(comparison.transfer);
  return (
    <PictureHead title={t('Three ways to commit')}>
      <ActionButton look={phone ? 'bare' : 'plain'} action={close} />
    </PictureHead>
  );
}

function DeskView({
  comparison,
  width,
  height,
}: Omit<CompareProps, 'phone'> & { comparison: Comparison }) {
  const { ways } = comparison;
  const hasFoot = height >= 560;
  const room = Math.max(LEAST, (height - HEAD - (hasFoot ? FOOT : 0)) / ways.length);
  const lanes = width - COUNTS - READER - 2 * EDGE;
  const scale: Scale = {
    left: 62,
    right: lanes - 22,
    end: endOf(ways),
    pitch: Math.min(38, (room - 42) / 3.07),
  };
  return (
    <section
      className="compare"
      data-low={room < 150 || undefined}
      aria-label={t('The same transfer, committed in three ways')}
      // It may scroll: keys can scroll it.
      tabIndex={0}
    >
      <header className="compare-head" style={{ height: px(HEAD) }}>
        <span style={{ width: px(READER) }}>{readerHead(comparison)}</span>
      </header>
      {ways.map((way) => (
        <article key={way.path} className="compare-way" style={{ height: px(room) }}>
          <Counts way={way} latency={comparison.latency} />
          <Played way={way} scale={scale} width={lanes} />
          <Recovery way={way} />
        </article>
      ))}
      {hasFoot && <Signs />}
    </section>
  );
}

interface PlayedProps {
  readonly way: ComparedWay;
  readonly scale: Scale;
  readonly width: number;
}

/** What is still to come is covered at first: the ways run side by side, as slowly as a person can follow. */
function Played({ way, scale, width }: PlayedProps) {
  const played = useCompare((state) => state.played);
  return (
    <div className="compare-played" style={{ width: px(width) }}>
      <WayLanes way={way} scale={scale} width={width} />
      <span key={played} className="compare-cover" style={{ insetInlineStart: px(scale.left) }} />
    </div>
  );
}

const b = (content: ReactNode): ReactNode => <b>{content}</b>;

function Counts({ way, latency }: { way: ComparedWay; latency: number }) {
  const trips = roundTrips(way);
  const { answeredAt } = way;
  return (
    <div className="compare-counts" style={{ width: px(COUNTS) }}>
      <h3>{WAYS[way.path]()}</h3>
      <p className="compare-trips">
        <strong>{trips}</strong>
        <span>
          {answeredAt === null
            ? sentence(
                '<b>{trips, plural, one {round trip} other {round trips}}</b>until c1 would hear yes',
                { trips, b },
              )
            : sentence(
                '<b>{trips, plural, one {round trip} other {round trips}}</b>until c1 hears yes',
                { trips, b },
              )}
        </span>
      </p>
      {answeredAt !== null && (
        <p className="compare-took">
          <b>{duration(answeredAt)}</b>
          <span>{t('on a {time} network', { time: duration(latency) })}</span>
        </p>
      )}
    </div>
  );
}

function Recovery({ way }: { way: ComparedWay }) {
  const { asked, head, text, why } = wordsFor(way);
  const read = readerWords(way);
  return (
    <div className="compare-recovery">
      <p className="compare-keys">
        {way.keys.map(({ key }) => (
          <code key={key} data-asked={asked.includes(key) || undefined}>
            {key}
          </code>
        ))}
      </p>
      <p>
        <strong>{read?.head ?? head}</strong> {read === null ? text : paragraph([read.found, why])}
      </p>
    </div>
  );
}

const Signs = () => (
  <p className="compare-signs" style={{ height: px(FOOT) }}>
    <span data-sign="copying">{t('being copied to the stores')}</span>
    <span data-sign="locked">{t('locked')}</span>
    <span data-sign="committed">{t('committed')}</span>
    <span data-sign="after">{t('after the answer')}</span>
  </p>
);

function countedWords(way: ComparedWay): string {
  const trips = roundTrips(way);
  const { answeredAt } = way;
  return answeredAt === null
    ? t('{count, plural, one {# round trip} other {# round trips}} until c1 would hear yes', {
        count: trips,
      })
    : t('{count, plural, one {# round trip} other {# round trips}}, {time} until c1 hears yes', {
        count: trips,
        time: duration(answeredAt),
      });
}

/** One way at a time, and the three counts on top. */
function PhoneView({ comparison, width }: { comparison: Comparison; width: number }) {
  const { ways } = comparison;
  const [place, setPlace] = useState(0);
  const swiped = useRef<HTMLDivElement>(null);
  const scale: Scale = { left: 44, right: width - 20, end: endOf(ways), pitch: 46 };
  const show = (next: number) => {
    const element = swiped.current;
    element?.scrollTo({ left: next * element.clientWidth, behavior: 'smooth' });
  };
  return (
    <section className="compare" aria-label={t('The same transfer, committed in three ways')}>
      <div className="compare-tabs">
        {ways.map((way, i) => (
          <button key={way.path} type="button" aria-pressed={i === place} onClick={() => show(i)}>
            <strong>{roundTrips(way)}</strong>
            {SHORT_WAYS[way.path]()}
          </button>
        ))}
      </div>
      <div
        ref={swiped}
        className="compare-swiped"
        onScroll={({ currentTarget }) =>
          setPlace(Math.round(currentTarget.scrollLeft / currentTarget.clientWidth))
        }
      >
        {ways.map((way) => (
          <article key={way.path}>
            <Played way={way} scale={scale} width={width} />
            <p className="compare-counted">{countedWords(way)}</p>
            <h3>{readerHead(comparison)}</h3>
            <Recovery way={way} />
          </article>
        ))}
      </div>
    </section>
  );
}
