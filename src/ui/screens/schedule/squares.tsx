// The grid under a schedule's table, with a square per run: every order in every mode, or a transaction's crash points.

import { useState, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { inOrder, interleavingOf } from '../../../schedules/notation/orders.ts';
import { printSchedule } from '../../../schedules/notation/print-schedule.ts';
import { nameOfTxn, txnsOf } from '../../../schedules/notation/schedule.ts';
import { halvesWords, ordersTitle } from '../../../schedules/pictures/grid-words.ts';
import type { Mode } from '../../../sim/mark.ts';
import { changeSchedule, type ScheduleRoute } from '../../actions/schedule-address.ts';
import { Button } from '../../components/button.tsx';
import { replaceRoute } from '../../navigation/navigate.ts';
import { CrashRows } from '../../views/schedule/crash-rows.tsx';
import { OrderRows, OutcomeLegend } from '../../views/schedule/order-rows.tsx';
import type { ScheduleRun } from '../../views/schedule/use-schedule-run.ts';

interface Props {
  readonly run: ScheduleRun;
  readonly route: ScheduleRoute;
  /** Puts the counts beside the squares, even in a window as narrow as a phone. */
  readonly isWide?: boolean | undefined;
}

export function Squares({ run, route, isWide }: Props): ReactNode {
  const { orders, crashes, plan } = run;
  const error = crashes.isShown ? crashes.error : orders.error;
  const [isHidden, setHidden] = useState(false);
  const openOrder = (mode: Mode, order: string): void =>
    changeSchedule(
      order === interleavingOf(plan.schedule)
        ? { mode }
        : { mode, text: printSchedule(inOrder(plan.schedule, order)) },
    );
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
          <p className="fine-print squares-legend" role="group" aria-label={t('In the commit of')}>
            {t('In the commit of')}
            {txnsOf(plan.schedule).map((txn) => (
              <Button
                key={txn}
                look="small"
                aria-pressed={txn === crashes.txn}
                onClick={() => replaceRoute({ ...route, crashes: txn, crash: undefined })}
              >
                {nameOfTxn(txn)}
              </Button>
            ))}
          </p>
        ) : (
          <OutcomeLegend />
        )}
      </div>
      {error !== null && <p role="alert">{t('The runs stopped: {problem}', { problem: error })}</p>}
      {!isHidden &&
        (crashes.isShown ? (
          <CrashRows crashes={crashes} />
        ) : (
          <OrderRows plan={plan} orders={orders} isWide={isWide} onOpen={openOrder} />
        ))}
    </section>
  );
}
