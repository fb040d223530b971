// Renders the steps of the run that refutes a student's rule, side by side as thumbnails. A phone shows one at a time.

import type { StepPicture } from '../../../exercises/reproduction-pictures.ts';
import type { ReproCell } from '../../../exercises/reproduction-rows.ts';
import { clock, nodeName } from '../../../projections/state/format.ts';
import { Button } from '../../components/button.tsx';
import { typeScale, useScreenKind, useSize } from '../../components/use-size.ts';
import { StoreCard } from '../../drawing/store-card.tsx';
import { cardStyleOf, ReproductionCell, TONES } from './reproduction-cell.tsx';
import { cardsInSight, cardWidth } from './strip-layout.ts';
import { t } from '../../../language/translate.ts';

interface Props {
  readonly steps: readonly StepPicture[];
  readonly at: number;
  readonly show: (step: number) => void;
}

/** The list's total horizontal padding. */
const PADDING = 8;

const legend = (): readonly (readonly [ReproCell['look'], string])[] => [
  ['open', t('not committed')],
  ['confirmed', t('confirmed write')],
  ['lock', t('lock')],
];

const captionOf = ({ decision, text }: StepPicture): string =>
  decision === null
    ? text
    : t('On {store}: {rule}', { store: nodeName(decision.node), rule: decision.filledIn });

export function ReproductionStrip({ steps, at, show }: Props) {
  const { phone } = useScreenKind();
  const [list, size] = useSize<HTMLOListElement>();
  const widths = steps.map((step) => cardWidth(captionOf(step).length));
  const space = phone ? 0 : (size?.width ?? 0) / typeScale() - PADDING;
  const [from, to] = cardsInSight(widths, space, at);
  const rows = steps.flatMap((step) => step.rows);
  const cells = rows.flatMap((row) => row.cells);
  const first = cells.findLast(({ look, index }) => look === 'first' && index !== null);
  const stepButton = (offset: number, hint: string) => (
    <Button
      icon={offset < 0 ? 'left' : 'right'}
      aria-label={hint}
      look="plain"
      onClick={() => show(Math.min(steps.length - 1, Math.max(0, at + offset)))}
    />
  );
  return (
    <section className="rule-below rule-reproduction" aria-label={t('The reproduction')}>
      <header>
        <h2 className="rule-caption">
          <strong>{t('The shortest run that breaks your rule.')}</strong>{' '}
          {!phone && (
            <span>
              {to - from + 1 === steps.length
                ? t('Click a step to see it above.')
                : t('These are steps {from} to {to} of {all}.', {
                    from: from + 1,
                    to: to + 1,
                    all: steps.length,
                  })}
            </span>
          )}
        </h2>
        <p className="rule-legend">
          {first !== undefined && (
            <span>
              <b>{first.short}</b> {t('the empty entry of {term}', { term: first.when })}
            </span>
          )}
          {legend()
            .filter(([look]) => cells.some((cell) => cell.look === look))
            .map(([look, text]) => (
              <span key={look}>
                <i data-tone={TONES[look]} /> {text}
              </span>
            ))}
          {rows.some(({ isCut }) => isCut) && (
            <span>
              <i data-cut /> {t('network cut')}
            </span>
          )}
        </p>
      </header>
      {stepButton(-1, t('Previous step'))}
      <ol ref={list}>
        {steps.map((step, i) => (
          <li
            key={i}
            hidden={i < from || i > to}
            style={phone ? undefined : { flexBasis: `calc(${widths[i]} * var(--px))` }}
          >
            <button
              type="button"
              data-kind={step.kind}
              aria-current={i === at ? 'step' : undefined}
              onClick={() => show(i)}
            >
              <span className="rule-step-head">
                <strong>{i + 1}</strong>
                {step.decision === null ? (
                  <span>{clock(step.at).slice(0, -1)} s</span>
                ) : (
                  <b>{step.decision.said ? t('Your rule says yes') : t('Your rule says no')}</b>
                )}
              </span>
              <Thumbnail step={step} />
              <span>{captionOf(step)}</span>
            </button>
          </li>
        ))}
      </ol>
      {stepButton(1, t('Next step'))}
    </section>
  );
}

const Thumbnail = ({ step }: { step: StepPicture }) => (
  <span className="rule-small" aria-hidden="true">
    {step.rows
      .filter(({ isClient }) => !isClient)
      .map((row) => (
        <span key={row.id} data-cut={row.isCut || undefined}>
          {row.state === null ? (
            <b>{row.name}</b>
          ) : (
            <StoreCard look={cardStyleOf(row)}>{row.name}</StoreCard>
          )}
          {row.cells.map((cell) => (
            <ReproductionCell
              key={cell.column}
              row={row}
              cell={cell}
              isSmall
              style={{ gridColumn: cell.column + 2 }}
            />
          ))}
        </span>
      ))}
  </span>
);
