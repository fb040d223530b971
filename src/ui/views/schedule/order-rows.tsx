// Draws a row for each transaction mode, with a square showing the outcome of each interleaving of a schedule's steps.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { series } from '../../../projections/state/format.ts';
import { inOrder, interleavingOf } from '../../../schedules/notation/orders.ts';
import { printSchedule } from '../../../schedules/notation/print-schedule.ts';
import {
  countOutcomes,
  countWords,
  MODE_TITLES,
  ordersTitle,
  OUTCOME_WORDS,
} from '../../../schedules/pictures/grid-words.ts';
import { OUTCOMES, type OrderOutcome } from '../../../schedules/runs/outcome.ts';
import type { RunPlan } from '../../../schedules/runs/prepared-cluster.ts';
import type { Mode } from '../../../sim/mark.ts';
import { Button } from '../../components/button.tsx';
import { useScreenKind, useSize } from '../../components/use-size.ts';
import { openByArrow } from './square-keys.ts';
import type { OrderSquares } from './use-squares.ts';

/** The minimum size of a grid cell (square) that still fits its symbol. Below it, the row is drawn as a bar. */
const SQUARE_MIN = 14;
/** The width that the mode names and the counts take up in a wide row. */
const BESIDE_SQUARES = 380;

interface Props {
  /** The current plan, whose order and mode determine which square is marked. */
  readonly plan: RunPlan;
  readonly orders: OrderSquares;
  readonly onOpen: (mode: Mode, order: string) => void;
  /** Whether the counts go beside the squares, or else above them. By default, they do except on a phone. */
  readonly isWide?: boolean | undefined;
}

export const OutcomeLegend = (): ReactNode => (
  <p className="fine-print squares-legend">
    {OUTCOMES.map((outcome) => (
      <span key={outcome}>
        <i className="square" data-outcome={outcome} aria-hidden="true" />
        {OUTCOME_WORDS[outcome]()}
      </span>
    ))}
  </p>
);

export function OrderRows({ isWide, ...props }: Props): ReactNode {
  const [ref, size] = useSize<HTMLDivElement>();
  const { phone } = useScreenKind();
  const isStacked = !(isWide ?? !phone);
  const { list, offered } = props.orders;
  const available = (size?.width ?? Infinity) - (isStacked ? 0 : BESIDE_SQUARES);
  const isBar = list.orders.length * SQUARE_MIN > available;
  return (
    <div
      ref={ref}
      className="order-rows"
      role="grid"
      aria-label={ordersTitle(list)}
      data-stacked={isStacked || undefined}
      data-bars={isBar || undefined}
      onKeyDown={openByArrow}
    >
      {offered.map((mode) => (
        <OrderRow key={mode} {...props} mode={mode} isBar={isBar} />
      ))}
    </div>
  );
}

interface RowProps extends Props {
  readonly mode: Mode;
  readonly isBar: boolean;
}

function OrderRow({ plan, orders, onOpen, mode, isBar }: RowProps): ReactNode {
  const { list, rows, modes, runMode, error } = orders;
  const row = rows[mode] ?? [];
  const counts = countOutcomes(row);
  const done = OUTCOMES.reduce((sum, outcome) => sum + counts[outcome], 0);
  const isChosen = mode === plan.mode;
  const current = list.orders.indexOf(interleavingOf(plan.schedule));
  const textOf = (index: number): string =>
    printSchedule(inOrder(plan.schedule, list.orders[index] ?? ''));
  const open = (index: number): void => onOpen(mode, list.orders[index] ?? '');
  const title = MODE_TITLES[mode]();
  const squares = (): ReactNode =>
    list.orders.map((order, index) => {
      const outcome = row[index];
      const words = outcome === undefined ? t('not run yet') : OUTCOME_WORDS[outcome]();
      return (
        <button
          key={order}
          type="button"
          className="square"
          data-outcome={outcome}
          title={textOf(index)}
          aria-label={t('{mode}, order {number}: {outcome}', {
            mode: title,
            number: index + 1,
            outcome: words,
          })}
          aria-current={isChosen && index === current}
          tabIndex={isChosen && index === Math.max(0, current) ? 0 : -1}
          onClick={() => open(index)}
        />
      );
    });
  // Each click on a segment of the bar opens the next order with that outcome.
  const openNext = (outcome: OrderOutcome): void => {
    const later = row.indexOf(outcome, current + 1);
    open(later < 0 ? row.indexOf(outcome) : later);
  };
  const bar = (): ReactNode =>
    OUTCOMES.filter((outcome) => counts[outcome] > 0).map((outcome) => (
      <button
        key={outcome}
        type="button"
        className="square-share"
        style={{ flexBasis: `${(100 * counts[outcome]) / list.orders.length}%` }}
        data-outcome={outcome}
        title={t('Show the next of these orders')}
        aria-label={t('{mode}, {count, plural, one {# order} other {# orders}}: {outcome}', {
          mode: title,
          count: counts[outcome],
          outcome: OUTCOME_WORDS[outcome](),
        })}
        aria-current={isChosen && row[current] === outcome}
        onClick={() => openNext(outcome)}
      />
    ));
  const [verdict, ...costs] = countWords(counts, list.isSample);
  return (
    <div role="row" data-chosen={isChosen || undefined}>
      <span role="rowheader">{title}</span>
      <span role="gridcell" className="order-squares">
        {isBar ? bar() : squares()}
      </span>
      <span role="gridcell" className="order-counts">
        {done === list.orders.length ? (
          <>
            <b data-tone={counts.wrong > 0 ? 'fault' : list.isSample ? 'plain' : 'commit'}>
              {verdict}
            </b>
            {costs.length > 0 &&
              ` · ${series(costs.map((cost) => cost.replaceAll(' ', '\u00a0')))}`}
          </>
        ) : modes.includes(mode) || error !== null ? (
          t('{done, number} of {planned, number} done', { done, planned: list.orders.length })
        ) : (
          <Button look="text" aria-description={title} onClick={() => runMode(mode)}>
            {t('Run these too')}
          </Button>
        )}
      </span>
    </div>
  );
}
