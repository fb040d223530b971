// Compares one transfer under two-phase, async and one-phase commit. The fewer round trips a protocol takes, the more a
// reader must check if the client dies.

import { useEffect, type ReactNode } from 'react';
import { roundTrips, PROTOCOL_NAMES } from '../../../lab/compare/compare-text.ts';
import type { ProtocolRun, Comparison } from '../../../lab/compare/compare.ts';
import { onLanguageChange, paragraph, t } from '../../../language/translate.ts';
import { duration, listed, shown } from '../../../projections/state/format.ts';
import type { Trace } from '../../../projections/topics/trace/trace.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { comparisonActions, comparisonLine } from '../../actions/table/picture-actions.ts';
import { runLine } from '../../actions/tools.ts';
import { sentence } from '../../components/sentence.tsx';
import { PictureHead } from '../../drawing/picture-head.tsx';
import { Waterfall, type WaterfallMark } from '../../drawing/waterfall.tsx';
import { useLive } from '../../state/cluster/live.ts';
import { useCompare } from '../../state/selection/compare-store.ts';
import { useHeadline } from '../../state/selection/view-words.ts';
import { ActionButton } from '../controls/action-button.tsx';
import { readerWords, protocolWords } from './compare-words.ts';

export function CompareView({ phone }: { readonly phone: boolean }) {
  const { comparison, played } = useCompare();
  if (comparison === null) return null;
  const { ways } = comparison;
  // The length of the time axis that the three protocols share, so that their bars are comparable.
  const longest = Math.max(...ways.map(({ trace }) => lengthOf(trace)));
  return (
    <>
      <CompareHeader comparison={comparison} phone={phone} />
      <section
        key={played}
        className="compare"
        aria-label={t('The same transfer, committed in three ways')}
      >
        {ways.map((run) => (
          <article key={run.path} className="compare-way">
            <Counts run={run} />
            <Waterfall
              label={PROTOCOL_NAMES[run.path]()}
              spans={run.trace.spans}
              domain={[run.trace.from, run.trace.from + longest]}
              marks={marksOf(run)}
            />
            <Recovery run={run} />
          </article>
        ))}
      </section>
    </>
  );
}

/** The length to draw for a trace, including the client's work after the response and room for the last mark's label. */
const lengthOf = ({ from, to, spans }: Trace): Micros =>
  Math.max(1.4 * (to - from), ...spans.map((span) => span.to - from));

const marksOf = ({ trace, committedAt, reader }: ProtocolRun): WaterfallMark[] => [
  { at: committedAt, label: t('commit point'), tone: 'commit', side: 'before' },
  reader === null
    ? { at: trace.to, label: t('c1 hears yes'), tone: 'muted', side: 'after' }
    : { at: trace.to, label: t('c1 dies'), tone: 'fault', side: 'after' },
];

function CompareHeader({ comparison, phone }: { comparison: Comparison; phone: boolean }) {
  const { ways, transfer, latency } = comparison;
  const { session } = useLive();
  const trips = [...new Set(ways.map((run) => `${roundTrips(run)}`))];
  useHeadline({
    what: t('The same transfer takes {trips} round trips.', { trips: listed(trips, 'or') }),
    then: t('It depends on when the transfer counts.'),
  });
  // The traces contain translated text, so a language change reruns the comparison.
  useEffect(
    () => onLanguageChange(() => void runLine(session, comparisonLine(transfer))),
    [session, transfer],
  );
  return (
    <PictureHead
      title={t('Three ways to commit')}
      about={phone ? undefined : t('on a {time} network', { time: duration(latency) })}
    >
      <ActionButton look={phone ? 'bare' : 'plain'} action={comparisonActions(transfer).close} />
    </PictureHead>
  );
}

const b = (content: ReactNode): ReactNode => <b>{content}</b>;

function Counts({ run }: { run: ProtocolRun }) {
  const trips = roundTrips(run);
  const { trace, reader } = run;
  return (
    <div className="compare-counts">
      <h3>
        {PROTOCOL_NAMES[run.path]()}{' '}
        {reader === null && <span>{duration(trace.to - trace.from)}</span>}
      </h3>
      <p className="compare-trips">
        <strong>{trips}</strong>
        <span>
          {reader === null
            ? sentence(
                '<b>{trips, plural, one {round trip} other {round trips}}</b>until c1 hears yes',
                { trips, b },
              )
            : sentence(
                '<b>{trips, plural, one {round trip} other {round trips}}</b>until c1 would hear yes',
                { trips, b },
              )}
        </span>
      </p>
    </div>
  );
}

function Recovery({ run }: { run: ProtocolRun }) {
  const { checkedKeys, head, text, why } = protocolWords(run);
  const read = readerWords(run);
  return (
    <div className="compare-recovery">
      <p>{read === null ? t('If c1 dies, a reader looks at') : t('c1 died. A reader looked at')}</p>
      <p>
        {run.keys.map(shown).map((key) => (
          <code key={key} data-asked={checkedKeys.includes(key) || undefined}>
            {key}
          </code>
        ))}
      </p>
      <p>
        <b>{read?.head ?? head}</b> {read === null ? text : paragraph([read.found, why])}
      </p>
    </div>
  );
}
