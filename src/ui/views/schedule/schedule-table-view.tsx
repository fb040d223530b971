// Renders the table of steps for a schedule's run, scaled to fit its container. Steps can be moved and added.

import { useLayoutEffect, useRef, useState, type CSSProperties, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { leaderText } from '../../../projections/pictures/steps/steps-text.ts';
import { shown as shownKey } from '../../../projections/state/format.ts';
import { stepIds } from '../../../schedules/notation/edit-schedule.ts';
import {
  nameOfTxn,
  TRANSACTIONS_MAX,
  txnsOf,
  type Schedule,
} from '../../../schedules/notation/schedule.ts';
import type { ScheduleTable } from '../../../schedules/pictures/schedule-table.ts';
import { ALL_CLIENTS } from '../../../sim/cluster-config.ts';
import { Button } from '../../components/button.tsx';
import { typeScale, useScreenKind, useSize, type Size } from '../../components/use-size.ts';
import { keyOfRow, StepRow, type OnFold } from '../steps/step-row.tsx';
import { StepsColumns } from '../steps/steps-columns.tsx';
import { COMPACT_ROWS, REGULAR_ROWS, stepsLayout, type RowSize } from '../steps/steps-layout.ts';
import { StepsList } from '../steps/steps-list.tsx';
import { SCALE_MIN, SCROLLBAR, type TableParts } from '../steps/table-parts.ts';
import { MovableRow } from './movable-row.tsx';
import { slideEnlargement } from './slide-type.ts';
import { AddButton, AddPrompt, chooseKey, type Adder, type Adding } from './step-adder.tsx';
import { TURN_FOOTER_HEIGHT, turnFooters, type TurnChoice } from './turn-buttons.tsx';
import { asShown, useStepDrag } from './use-step-drag.ts';

interface Props {
  /** The schedule whose run the table shows. The table is empty until there is a run. */
  readonly schedule: Schedule;
  readonly table: ScheduleTable | undefined;
  /** What each transaction does, for its column's header, if the schedule is a built-in example. */
  readonly roles: readonly string[] | undefined;
  readonly onFold?: OnFold | undefined;
  readonly onWhy?: ((op: number) => void) | undefined;
  /** If omitted, steps cannot be moved. */
  readonly onEdit?: ((schedule: Schedule) => void) | undefined;
  /** The schedule to add steps to, which is newer than `schedule` until its run arrives. If omitted, none can be added. */
  readonly addsTo?: Schedule | undefined;
  /** Whether the table is of an earlier run, and stays only until the next one arrives. */
  readonly isOutdated?: boolean;
  /** If set, each column ends in a button that runs its transaction's next step. */
  readonly turns?: TurnChoice | undefined;
  /** Uses columns if they fit, even in a window as narrow as a phone. */
  readonly isWide?: boolean;
  /** On a slide, which cannot scroll, the table is scaled so that the tallest of these tables fits. */
  readonly fits?: readonly ScheduleTable[];
}

const NO_ROWS: ScheduleTable = {
  clients: [],
  rows: [],
  stacks: [],
  stepAt: [],
  hiddenKeys: 0,
  hiddenTransactions: 0,
  verdict: null,
};

/** The height of the header row, and of the footer row. */
const BAR_HEIGHT = 42;
const SLIDE_SCALE_MAX = 1.3;
const COLUMN_SLACK = 80;

/** The transaction numbers of the columns (at least two), and the number of the next transaction that can be added. */
function numbersFor(schedule: Schedule): { txns: number[]; next: number | undefined } {
  const used = txnsOf(schedule);
  const all = [...used, ...[1, 2, 3, 4].filter((txn) => !used.includes(txn))];
  const txns = all.slice(0, Math.max(2, used.length));
  return { txns, next: txns.length < TRANSACTIONS_MAX ? all[txns.length] : undefined };
}

/** A crash adds many rows. If they would not fit at the smallest scale, they give up their padding to stay readable. */
function rowSizeFor(table: ScheduleTable, { height }: Size): RowSize {
  const needed = (stepsLayout(table, 0).height + BAR_HEIGHT) * SCALE_MIN * typeScale();
  return hasFault(table) && needed > height ? COMPACT_ROWS : REGULAR_ROWS;
}

/** Returns the scale at which to draw the table in columns, or null if they do not fit. */
function scaleFor(
  table: ScheduleTable,
  { width, height }: Size,
  rowSize: RowSize,
  { fits, addsTo, turns }: Props,
): number | null {
  const widthFit = width / (stepsLayout(table, 0).width + SCROLLBAR);
  const tallest = Math.max(
    ...[table, ...(fits ?? [])].map((each) => stepsLayout(each, 0, rowSize).height),
  );
  const footer = turns ? TURN_FOOTER_HEIGHT : addsTo ? BAR_HEIGHT : 0;
  const heightFit = height / (tallest + BAR_HEIGHT + footer);
  // Scale up only as long as the columns still have room for full labels.
  const labelFit = width / (width / widthFit + table.clients.length * COLUMN_SLACK);
  if (fits !== undefined)
    return Math.min(SLIDE_SCALE_MAX, widthFit, Math.max(1, labelFit), heightFit);
  const minScale = SCALE_MIN * typeScale();
  const maxScale = typeScale();
  return widthFit < minScale ? null : Math.min(maxScale, widthFit, Math.max(minScale, heightFit));
}

const hasFault = (table: ScheduleTable | undefined): boolean =>
  table?.rows.some(({ type }) => type === 'incident') === true;

export function ScheduleTableView(props: Props): ReactNode {
  const [ref, size] = useSize<HTMLDivElement>();
  const scroller = useRef<HTMLDivElement>(null);
  const phone = useScreenKind().phone && !props.isWide;
  const drag = useStepDrag();
  const parts = useParts(props, drag);
  const rowSize = size ? rowSizeFor(parts.table as ScheduleTable, size) : REGULAR_ROWS;
  const fittedScale =
    size?.width && !phone ? scaleFor(parts.table as ScheduleTable, size, rowSize, props) : null;
  // Freeze the scale during a drag, so that the rows stay under the pointer.
  const [frozenScale, setFrozenScale] = useState(fittedScale);
  if (drag.dragged === null && frozenScale !== fittedScale) setFrozenScale(fittedScale);
  const scale = drag.dragged === null ? fittedScale : frozenScale;
  const scrolls = scale !== null && drag.dragged === null;
  const { table } = props;
  const canAdd = props.addsTo !== undefined;
  const takesTurns = props.turns !== undefined;
  // Scroll to the rows that the headline is about. For a crash, those are the last ones.
  useLayoutEffect(() => {
    const view = scroller.current;
    if (takesTurns) view?.scrollTo({ top: view.scrollHeight });
    if (takesTurns || view === null || !scrolls || view.matches(':focus-within')) return;
    if (hasFault(table)) view.scrollTo({ top: view.scrollHeight });
    else if (canAdd)
      [...view.querySelectorAll('.step-row:is([data-tone=fault], [data-marked])')]
        .at(-1)
        ?.scrollIntoView({ block: 'nearest' });
  }, [table, canAdd, scrolls, takesTurns]);
  const enlargement = slideEnlargement(
    [table ?? NO_ROWS, ...(props.fits ?? [])],
    props.onEdit !== undefined,
  );
  const box = size &&
    scale !== null && { width: size.width / scale, height: size.height / scale, scale: `${scale}` };
  return (
    <div
      ref={ref}
      className="schedule-sheet"
      data-outdated={props.isOutdated || undefined}
      style={{ '--enlargement': enlargement } as CSSProperties}
      data-turns={takesTurns || undefined}
      data-dragging={drag.dragged !== null || undefined}
    >
      <div
        ref={scroller}
        className="steps-view"
        role="region"
        aria-label={t('Transactions')}
        tabIndex={props.onEdit ? undefined : 0}
        style={box || undefined}
      >
        {box ? (
          <StepsColumns {...parts} width={box.width - SCROLLBAR} rowSize={rowSize} />
        ) : (
          <StepsList {...parts} footer={parts.footer && { ...parts.footer, adders: null }} />
        )}
      </div>
    </div>
  );
}

/** Builds the table's rows, headers and footer. Its columns are keyed by client, and each client runs one transaction. */
function useParts(props: Props, drag: ReturnType<typeof useStepDrag>): TableParts {
  const { schedule, table = NO_ROWS, roles, onFold, onWhy, onEdit, addsTo, turns } = props;
  const [adding, setAdding] = useState<Adding | null>(null);
  useFocusAfter(adding);
  const { txns, next: nextTxn } = numbersFor(schedule);
  const txnAt = (client: string): number => txns[ALL_CLIENTS.indexOf(client)] ?? 0;
  const clients = ALL_CLIENTS.slice(0, txns.length).toSorted((a, b) => txnAt(a) - txnAt(b));
  const ids = stepIds(schedule);
  const shown = asShown(schedule, table);
  const adder: Adder | undefined =
    addsTo && onEdit ? { schedule: addsTo, adding, setAdding, onEdit } : undefined;
  const addTxnButton = adder && nextTxn !== undefined && (
    <AddButton adder={adder} txn={nextTxn} label={`+ ${nameOfTxn(nextTxn)}`} />
  );
  // If the table shows a fault, add the client and store names to the headers, because the fault's rows refer to them.
  const namesNodes = hasFault(table);
  const isInColumn = txns.includes(adding?.txn ?? -1);
  const nameOf = (client: string): string | undefined => {
    // With only one transaction, the second column is for adding steps, or for the client that reads after a crash.
    const isUsed = adder !== undefined || txnsOf(schedule).includes(txnAt(client));
    return isUsed ? nameOfTxn(txnAt(client)) : table.rows.find((row) => row.client === client)?.txn;
  };
  const roleOf = (client: string): string | undefined =>
    nameOf(client) && (namesNodes ? client : roles?.[txnAt(client) - 1]);
  const explained = clients.filter(roleOf);
  return {
    // The marks belong to a verdict, which leaves as soon as the run is outdated.
    table: {
      ...table,
      clients,
      rows: props.isOutdated ? table.rows.map((row) => ({ ...row, isMarked: false })) : table.rows,
    },
    legend: explained.length > 0 && (
      <ul className="schedule-roles">
        {explained.map((client) => (
          <li key={client} data-client={client}>
            <b>{nameOf(client)}</b> {roleOf(client)}
          </li>
        ))}
      </ul>
    ),
    row: (rowProps, index) => {
      const id = ids[table.stepAt[index] ?? -1];
      return id === undefined || onEdit === undefined ? (
        <StepRow key={keyOfRow(rowProps.row)} {...rowProps} onFold={onFold} />
      ) : (
        <MovableRow
          key={id}
          {...rowProps}
          id={id}
          shown={shown}
          drag={drag}
          onFold={onFold}
          onWhy={onWhy}
          onEdit={onEdit}
        />
      );
    },
    clientHead: (client, style) => (
      <div key={client} className="step-head" style={style}>
        <b className="step-name">{nameOf(client)}</b>
        <span className="ellipsis">{roleOf(client)}</span>
      </div>
    ),
    keyHead: (stack, style) => (
      <div key={stack.key} className="step-head step-key-head" style={style}>
        {adder ? (
          <Button
            look="text"
            hint={t('Change its start value')}
            onClick={() => setAdding({ does: 'start', key: stack.key })}
          >
            <code className="ellipsis">{shownKey(stack.key)}</code>
          </Button>
        ) : (
          <code className="ellipsis">{shownKey(stack.key)}</code>
        )}
        {namesNodes && <span>{leaderText(stack)}</span>}
      </div>
    ),
    keyPrompt:
      adder && adding && adding.does !== 'scan' && adding.does !== 'start'
        ? { key: adding.key, choose: (key) => chooseKey(adder, key) }
        : null,
    footer:
      adder === undefined
        ? turnFooters(turns, txnAt)
        : {
            // A prompt that is not tied to a column appears under the first one.
            column: (client, style) =>
              adding !== null &&
              (isInColumn ? adding.txn === txnAt(client) : client === clients[0]) ? (
                <AddPrompt key={client} adder={adder} style={style} />
              ) : (
                <div key={client} className="step-head schedule-foot" style={style}>
                  <AddButton adder={adder} txn={txnAt(client)} label={t('+ Step')} />
                </div>
              ),
            adders: addTxnButton,
            list: adding ? (
              <AddPrompt adder={adder} />
            ) : (
              <div className="steps-adders">
                {txns
                  .toSorted((a, b) => a - b)
                  .map((txn) => (
                    <AddButton
                      key={txn}
                      adder={adder}
                      txn={txn}
                      label={t('+ Step for {name}', { name: nameOfTxn(txn) })}
                    />
                  ))}
                {addTxnButton}
              </div>
            ),
          },
  };
}

/** When a prompt closes, returns focus to the button that opened it. */
function useFocusAfter(adding: Adding | null): void {
  const last = useRef(adding);
  useLayoutEffect(() => {
    const closed = adding === null ? last.current : null;
    last.current = adding;
    if (closed === null) return;
    // Untranslated: this is a selector.
    const selector = closed.txn === undefined ? '[data-adds]' : `[data-adds="${closed.txn}"]`;
    document.querySelector<HTMLElement>(selector)?.focus({ preventScroll: true });
  }, [adding]);
}
