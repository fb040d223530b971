// The squares under a schedule's table: every order in every mode, or every crash of one transaction.

import { useState, type KeyboardEvent, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { series } from '../../../projections/state/format.ts';
import { commitMoment } from '../../../projections/topics/transactions/commit-step-words.ts';
import { inOrder, orderOf } from '../../../schedules/notation/orders.ts';
import { printSchedule } from '../../../schedules/notation/print-schedule.ts';
import { nameOfTxn, txnsOf } from '../../../schedules/notation/schedule.ts';
import {
  countOutcomes,
  countWords,
  halvesWords,
  LEFT_WORDS,
  MODE_TITLES,
  noCrashWords,
  ordersTitle,
  OUTCOME_WORDS,
  pointWords,
  victimWords,
} from '../../../schedules/pictures/grid-words.ts';
import type { CrashResult } from '../../../schedules/runs/crashes.ts';
import { OUTCOMES, type ScheduleOutcome } from '../../../schedules/runs/outcome.ts';
import { MODES, type Mode } from '../../../sim/mark.ts';
import { changeSchedule, type ScheduleRoute } from '../../actions/schedule-address.ts';
import { Button } from '../../components/button.tsx';
import { useScreenKind, useSize } from '../../components/use-size.ts';
import { replaceRoute } from '../../navigation/navigate.ts';
import type { ScheduleRun } from './use-schedule-run.ts';

interface Props {
  readonly run: ScheduleRun;
  /** The counts are beside the squares, even in a window as narrow as a phone. */
  readonly isWide?: boolean | undefined;
}

export function Squares({
  run,
  route,
  isWide,
}: Props & { readonly route: ScheduleRoute }): ReactNode {
  const { orders, crashes, plan } = run;
  const error = crashes.isShown ? crashes.error : orders.error;
  const [isHidden, setHidden] = useState(false);
  const tab = (isCrashes: boolean, words: string): ReactNode => (
    <Button
      look="small"
      aria-pressed={crashes.isShown === isCrashes}
      onClick={() => {
        setHidden(false);
        replaceRoute({ ...route, crashes: isCrashes ? (route.crashes ?? true) : undefined });
      }}
    >
      {words}
    </Button>
  );
  return (
    <section className="squares" aria-label={t('Other runs')}>
      <div className="squares-head">
        {tab(false, ordersTitle(orders.list))}
        {tab(true, t('Every crash'))}
        <Button
          look="bare small"
          icon={isHidden ? 'up' : 'down'}
          hint={
            isHidden ? t('Show the squares') : t('Hide the squares, to give the table more room')
          }
          onClick={() => setHidden(!isHidden)}
        />
        {crashes.isShown && crashes.grid && <b>{halvesWords(crashes.grid)}</b>}
        {crashes.isShown ? (
          <p className="squares-legend" role="group" aria-label={t('In the commit of')}>
            {t('In the commit of')}
            {txnsOf(plan.schedule).map((txn) => (
              <Button
                key={txn}
                look="small"
                aria-pressed={txn === crashes.txn}
                onClick={() => {
                  crashes.pick(undefined);
                  replaceRoute({ ...route, crashes: txn });
                }}
              >
                {nameOfTxn(txn)}
              </Button>
            ))}
          </p>
        ) : (
          <p className="squares-legend">
            {OUTCOMES.map((outcome) => (
              <span key={outcome}>
                <i className="square" data-outcome={outcome} aria-hidden="true" />
                {OUTCOME_WORDS[outcome]()}
              </span>
            ))}
          </p>
        )}
      </div>
      {error !== null && <p role="alert">{t('The runs stopped: {problem}', { problem: error })}</p>}
      {!isHidden &&
        (crashes.isShown ? <CrashRows run={run} /> : <OrderRows run={run} isWide={isWide} />)}
    </section>
  );
}

const ARROWS: Readonly<Record<string, readonly [rows: number, columns: number]>> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
};

/** All squares share one tab stop. An arrow key opens the next square in its direction. */
function openByArrow(event: KeyboardEvent<HTMLElement>): void {
  const [down, right] = ARROWS[event.key] ?? [];
  if (down === undefined || right === undefined) return;
  const rows = [...event.currentTarget.querySelectorAll('[role="row"]')]
    .map((row) => [...row.querySelectorAll('button')])
    .filter((buttons) => buttons.length > 0);
  const row = rows.findIndex((buttons) => buttons.some((button) => button === event.target));
  const column = rows[row]?.findIndex((button) => button === event.target) ?? 0;
  const beside = rows[row + down] ?? [];
  const next = beside[Math.min(column + right, beside.length - 1)];
  event.preventDefault();
  next?.focus();
  if (next?.classList.contains('square')) next.click();
}

/** Smaller squares would have no room for their signs. */
const SQUARE_MIN = 14;
/** The modes' names and the counts take this much of a wide row. */
const BESIDE_SQUARES = 380;

function OrderRows({ run, isWide }: Props): ReactNode {
  const [ref, size] = useSize<HTMLDivElement>();
  const phone = useScreenKind().phone && !isWide;
  const { list, error } = run.orders;
  const room = (size?.width ?? Infinity) - (phone ? 0 : BESIDE_SQUARES);
  const isBar = list.orders.length * SQUARE_MIN > room;
  return (
    <div
      ref={ref}
      className="order-rows"
      role="grid"
      aria-label={ordersTitle(list)}
      data-bars={isBar || undefined}
      onKeyDown={openByArrow}
    >
      {MODES.map((mode) => (
        <OrderRow key={mode} run={run} mode={mode} isBar={isBar} isStopped={error !== null} />
      ))}
    </div>
  );
}

function OrderRow({
  run: { plan, orders },
  mode,
  isBar,
  isStopped,
}: Props & {
  readonly mode: Mode;
  readonly isBar: boolean;
  readonly isStopped: boolean;
}): ReactNode {
  const { list, rows, modes, ask } = orders;
  const row = rows[mode] ?? [];
  const counts = countOutcomes(row);
  const done = OUTCOMES.reduce((sum, outcome) => sum + counts[outcome], 0);
  const isChosen = mode === plan.mode;
  const current = list.orders.indexOf(orderOf(plan.schedule));
  const textOf = (place: number): string =>
    printSchedule(inOrder(plan.schedule, list.orders[place] ?? ''));
  const open = (place: number): void =>
    changeSchedule(place === current ? { mode } : { mode, text: textOf(place) });
  const title = MODE_TITLES[mode]();
  const squares = (): ReactNode =>
    list.orders.map((order, place) => {
      const outcome = row[place];
      const words = outcome === undefined ? t('not run yet') : OUTCOME_WORDS[outcome]();
      return (
        <button
          key={order}
          type="button"
          className="square"
          data-outcome={outcome}
          title={textOf(place)}
          aria-label={t('{mode}, order {number}: {outcome}', {
            mode: title,
            number: place + 1,
            outcome: words,
          })}
          aria-current={isChosen && place === current}
          tabIndex={isChosen && place === Math.max(0, current) ? 0 : -1}
          onClick={() => open(place)}
        />
      );
    });
  // Each click on a part of the bar opens its next order.
  const openNext = (outcome: ScheduleOutcome): void => {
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
        ) : modes.includes(mode) || isStopped ? (
          t('{done, number} of {planned, number} done', { done, planned: list.orders.length })
        ) : (
          <Button look="text" aria-description={title} onClick={() => ask(mode)}>
            {t('Run these too')}
          </Button>
        )}
      </span>
    </div>
  );
}

const LEFT_TONES: Readonly<Record<CrashResult['left'], string>> = {
  all: 'right',
  nothing: 'failed',
  half: 'wrong',
};

function CrashRows({ run: { crashes } }: Props): ReactNode {
  const { grid, txn, picked, pick, error } = crashes;
  if (grid === null)
    return error === null && <p className="squares-note">{t('Starting the runs')}</p>;
  if (grid.points.length === 0) return <p className="squares-note">{noCrashWords(txn)}</p>;
  const { points, victims, squares } = grid;
  return (
    <div className="crash-rows">
      <table role="grid" aria-label={t('Every crash')} onKeyDown={openByArrow}>
        <thead>
          <tr role="row">
            <th>{t('Who dies')}</th>
            {points.map((point, column) => (
              <th
                key={column}
                title={point.type === 'commit' ? commitMoment(point.step) : undefined}
              >
                {pointWords(point)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {victims.map((victim, row) => (
            <tr key={row} role="row">
              <th scope="row">{victimWords(victim)}</th>
              {points.map((point, column) => {
                const result = squares[row]?.[column];
                const isPicked = picked?.point === point && picked.victim === victim;
                return (
                  <td key={column}>
                    <button
                      type="button"
                      className="square crash-square"
                      data-outcome={result && LEFT_TONES[result.left]}
                      aria-current={isPicked}
                      tabIndex={isPicked || (!picked && row + column === 0) ? 0 : -1}
                      onClick={() => pick({ txn, point, victim })}
                    >
                      {result ? (
                        <b>{LEFT_WORDS[result.left]()}</b>
                      ) : (
                        <span className="unseen">{t('not run yet')}</span>
                      )}{' '}
                      {result &&
                        (result.answer === 'unknown' ? t('(unconfirmed)') : t('(confirmed)'))}
                    </button>
                  </td>
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
