// Where an operation's time went, below the cause that it waited for.

import type { CSSProperties } from 'react';
import { t } from '../../../language/translate.ts';
import { seconds, series } from '../../../projections/state/format.ts';
import { barName } from '../../../projections/why/time-bar.ts';
import type { CauseSpan, TimeBar } from '../../../projections/why/time-parts.ts';
import { typeScale, useSize } from '../../components/use-size.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { voiceAt } from '../../state/lesson/scene-voice.ts';
import { barLayout, type BarLayout, type Box } from './bar-layout.ts';

/** The width in the usual side panel, which serves until the real one is measured. */
const USUAL_WIDTH = 343;

// Untranslated: these are CSS values.
const placed = ({ left, width }: Box): CSSProperties => ({
  insetInlineStart: `calc(${left} * var(--px))`,
  width: `calc(${width} * var(--px))`,
});

export function TimeBarView({ bar }: { readonly bar: TimeBar }) {
  const [ref, size] = useSize<HTMLDivElement>();
  const isYours = useScene((scene) => bar.isAsked && voiceAt(scene, bar.from).actor === 'you');
  const name = barName(bar, isYours);
  const layout = barLayout(bar, name, size === null ? USUAL_WIDTH : size.width / typeScale());
  const parts = layout.parts.map(({ time, label }) =>
    t('{time} {label}', { time: seconds(time), label }),
  );
  return (
    <div
      ref={ref}
      className="why-bar"
      role="img"
      aria-label={t('{name}: {parts}', { name, parts: series(parts) })}
    >
      {bar.cause !== null && <CauseRow cause={bar.cause} layout={layout} />}
      <div className="why-bar-row">
        <b style={placed({ left: 0, width: layout.start })}>{name}</b>
        {layout.stretches.map((stretch) => (
          <span
            key={stretch.left}
            className="why-part"
            data-part={stretch.tone}
            style={placed(stretch)}
          >
            {stretch.time}
          </span>
        ))}
      </div>
      {layout.isLabeled ? (
        <div className="why-bar-labels">
          {layout.stretches.map((stretch) => (
            <span key={stretch.left} style={placed(stretch)}>
              {stretch.label}
            </span>
          ))}
        </div>
      ) : (
        <div className="why-bar-list">
          {layout.parts.map(({ kind, tone, label, time }) => (
            <span key={kind}>
              <i className="why-part" data-part={tone} />
              <b>{seconds(time)}</b> {label}
            </span>
          ))}
        </div>
      )}
    </div>
  );
}

function CauseRow({ cause, layout }: { readonly cause: CauseSpan; readonly layout: BarLayout }) {
  const { cause: span, after } = layout;
  if (span === null) return null;
  return (
    <>
      {!span.fits && <div className="why-cause-name">{cause.label}</div>}
      <div className="why-cause-row">
        <span
          className="why-cause"
          data-start={span.isCut ? 'cut' : cause.isFault ? 'fault' : undefined}
          style={placed(span)}
        >
          {span.fits && <span>{cause.label}</span>}
        </span>
        {after !== null && (
          <span className="why-cause-after" style={placed(after)}>
            {after.fits && cause.after}
          </span>
        )}
      </div>
    </>
  );
}
