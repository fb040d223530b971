// The gradebook's table of students by tasks. Arrow keys move between cells, so the whole table is a single tab stop.

import { memo, useMemo, useState, type KeyboardEvent, type ReactNode } from 'react';
import { keyOf, pointsWords, revisionNumber, type Task } from '../../../grading/assignment.ts';
import { shortList } from '../../../grading/review-notes.ts';
import { diagnosisLabel, detailWords } from '../../../grading/diagnosis-words.ts';
import {
  isMixed,
  scoreIn,
  sectionsOf,
  solvedIn,
  cellStatus,
  type GradeCell,
  type Gradebook,
  type GradeRow,
} from '../../../grading/gradebook.ts';
import { cellWords } from '../../../grading/tables.ts';
import { taskTitle } from '../../../grading/custom-rule.ts';
import { t } from '../../../language/translate.ts';
import { isAsPlanned } from '../../../lessons/schedule.ts';
import { Button } from '../../components/button.tsx';
import { Icon } from '../../components/icon.tsx';
import { useRowWindow } from '../../components/row-window.ts';
import { sentence } from '../../components/sentence.tsx';
import { ShareBar } from './answer-chart.tsx';
import { useBusy, useGradebook } from './gradebook-store.ts';
import { isTallied, openCell, showDialog } from './open-cell.ts';

const GROUPS: Readonly<Record<Task['kind'], () => string>> = {
  challenge: () => t('Challenges'),
  rule: () => t('Rules'),
  puzzle: () => t('Puzzles'),
  experiment: () => t('Experiments'),
  lesson: () => t('Lessons'),
};

/** The number of rows added by each “Show more students”. Rendering all rows would make every update slow. */
const ROWS_AT_ONCE = 300;

/** A row's height, before font scaling. */
const ROW_HEIGHT = 38;
/** How many rows Page Up and Page Down move the focus. */
const PAGE_ROWS = 10;

const SELF_REPORTED: Readonly<Partial<Record<Task['kind'], () => string>>> = {
  rule: () => t('The rule was judged again. The number of tries is self-reported.'),
  lesson: () => t('Answers are self-reported.'),
  experiment: () => t('Answers are self-reported.'),
};

const isFlagged = (cell: GradeCell): boolean =>
  cell.same.count > 0 || !['solved', 'attempted', 'missing'].includes(cellStatus(cell));

const stateWord = (state: string): string =>
  t(
    '{state, select, solved {solved} attempted {attempted} missing {missing} copied {copied} edited {edited} doubtful {in doubt} misdirected {misplaced} other {unreadable}}',
    { state },
  );

interface MarkProps {
  readonly book: Gradebook;
  readonly row: GradeRow;
  readonly cell: GradeCell;
  readonly tabIndex?: number;
}

function MarkButton({ book, row, cell, tabIndex = 0 }: MarkProps) {
  // `best` is the student's best submission for the task, and `same` lists other students with an identical run.
  const { best, same, reviewItem, task } = cell;
  const state = isFlagged(cell) ? 'flagged' : cellStatus(cell);
  const isPending = useBusy() && best === null;
  const absent = isPending ? t('checking') : stateWord('missing');
  const words = best === null ? absent : diagnosisLabel(best.diagnosis, book.short);
  const detail = best && detailWords(best.diagnosis);
  const [flagTitle, flagText] =
    same.count > 0
      ? [
          t('same run'),
          t('as {names}', { names: shortList(same.names.map(book.short), same.count) }),
        ]
      : [stateWord(cellStatus(cell)), words];
  const caveat = best ? SELF_REPORTED[task.kind]?.() : undefined;
  return (
    <button
      type="button"
      className="mark"
      data-state={state}
      tabIndex={tabIndex}
      title={state === 'flagged' ? cellWords(cell, book.short) : caveat}
      onClick={() => (isPending ? showDialog({ kind: 'row', row }) : openCell(row, cell))}
    >
      {state === 'solved' && <Icon name="check" size={14} />}
      {state === 'flagged' ? (
        <>
          {reviewItem !== null && <i className="look-number">{reviewItem.number}</i>}
          <span>
            <strong>{flagTitle}</strong> {flagText}
          </span>
        </>
      ) : (
        <span>
          {best !== null && <span className="unseen">{stateWord(state)}, </span>}
          {words}
          {detail !== null && <small> {detail}</small>}
        </span>
      )}
    </button>
  );
}

const MOVES: Readonly<Record<string, readonly [down: number, right: number]>> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
  PageUp: [-PAGE_ROWS, 0],
  PageDown: [PAGE_ROWS, 0],
  Home: [0, -Infinity],
  End: [0, Infinity],
};

function move(event: KeyboardEvent<HTMLTableSectionElement>): void {
  const [down, right] = MOVES[event.key] ?? [];
  // Untranslated: This is a selector.
  const from = (event.target as Element).closest<HTMLTableCellElement>('td, th');
  if (down === undefined || right === undefined || from === null) return;
  // Stop the event here, or the page's keyboard shortcuts would also move the playhead.
  event.preventDefault();
  event.stopPropagation();
  const { rows } = event.currentTarget;
  const { sectionRowIndex, cells } = from.parentElement as HTMLTableRowElement;
  const clamp = (at: number, length: number) => Math.min(Math.max(at, 0), length - 1);
  const row = rows[clamp(sectionRowIndex + down, rows.length)];
  row?.cells[clamp(from.cellIndex + right, cells.length - 1)]?.querySelector('button')?.focus();
}

interface TableProps {
  readonly book: Gradebook;
  readonly phone: boolean;
}

/** Revisions have different tasks, so each gets its own table. The heading is omitted if there is only the selected revision. */
export const MarksTable = memo(function MarksTable({ book, phone }: TableProps): ReactNode {
  const chosen = useGradebook(({ assignment }) => assignment);
  if (!isMixed(book) && book.assignment === chosen)
    return <RevisionTable book={book} phone={phone} />;
  return sectionsOf(book).map((section) => {
    const revision = revisionNumber(section.assignment);
    const title = t('Revision {revision}', { revision });
    return (
      <section key={revision} className="marks-revision" aria-label={title}>
        <h2>
          {title}{' '}
          <small>
            {isAsPlanned(section.assignment)
              ? t('Graded by the unchanged plan')
              : t('Graded by your copy')}
          </small>
        </h2>
        <RevisionTable book={section} phone={phone} />
      </section>
    );
  });
});

/** The tasks in the table's order, which groups them by kind. */
function columnsOf(tasks: readonly Task[]) {
  const groups = Object.entries(GROUPS)
    .map(([kind, title]) => ({ title, items: tasks.filter((task) => task.kind === kind) }))
    .filter(({ items }) => items.length > 0);
  const ordered = groups.flatMap(({ items }) => items);
  const taskIndexes = ordered.map((task) => tasks.indexOf(task));
  return {
    groups,
    ordered,
    cellsOf: (row: GradeRow): GradeCell[] => taskIndexes.flatMap((i) => row.cells[i] ?? []),
    startsGroup: (task: Task): true | undefined =>
      groups.slice(1).some(({ items }) => items[0] === task) || undefined,
  };
}

type Columns = ReturnType<typeof columnsOf>;

function RevisionTable({ book, phone }: TableProps): ReactNode {
  const [rowLimit, setRowLimit] = useState(ROWS_AT_ONCE);
  const { tasks } = book.assignment;
  const columns = useMemo(() => columnsOf(tasks), [tasks]);
  const rows = book.rows.slice(0, rowLimit);
  const more = book.rows.length > rowLimit && (
    <Button onClick={() => setRowLimit(rowLimit + ROWS_AT_ONCE)}>{t('Show more students')}</Button>
  );
  if (phone)
    return (
      <div className="marks-list">
        {rows.map((row) => (
          <CollapsedRow key={row.name} book={book} row={row} cells={columns.cellsOf(row)} />
        ))}
        {more}
        {tasks.filter(isTallied).map((task) => (
          <Button
            key={keyOf(task)}
            look="plain"
            onClick={() => showDialog({ kind: 'class', task })}
          >
            {t('The class on “{task}”', { task: taskTitle(task) })}
          </Button>
        ))}
      </div>
    );
  return (
    <MarksGrid book={book} columns={columns} rows={rows}>
      {more}
    </MarksGrid>
  );
}

interface GridProps {
  readonly book: Gradebook;
  readonly columns: Columns;
  readonly rows: readonly GradeRow[];
  readonly children: ReactNode;
}

function MarksGrid({ book, columns, rows, children }: GridProps): ReactNode {
  const isBusy = useBusy();
  const { groups, ordered, startsGroup } = columns;
  const { box, list, rowHeight } = useRowWindow(rows.length, ROW_HEIGHT);
  const inView = list.getVirtualIndexes();
  const [focused, setFocused] = useState(0);
  // The rows around the focus keep their marks even out of view, so that the next key finds a button to move to.
  const hasMarks = (r: number): boolean => inView.includes(r) || Math.abs(r - focused) <= PAGE_ROWS;
  return (
    <div ref={box} className="marks">
      <table>
        <thead>
          <tr>
            <td />
            {groups.map(({ title, items }, i) => (
              <th
                key={title()}
                scope="colgroup"
                colSpan={items.length}
                data-gap={i > 0 || undefined}
              >
                <span>{title()}</span>
              </th>
            ))}
            <td />
          </tr>
          <tr>
            <th scope="col">{t('Student')}</th>
            {ordered.map((task) => (
              <th key={keyOf(task)} scope="col" data-gap={startsGroup(task)}>
                {isTallied(task) ? (
                  <button
                    type="button"
                    title={t('How the class answered')}
                    onClick={() => showDialog({ kind: 'class', task })}
                  >
                    {taskTitle(task)}
                  </button>
                ) : (
                  taskTitle(task)
                )}
                <small>{pointsWords(book.assignment, task)}</small>
              </th>
            ))}
            <th scope="col">{t('Score')}</th>
          </tr>
        </thead>
        <tbody onKeyDown={move}>
          {rows.map((row, r) => (
            <StudentRow
              key={row.name}
              book={book}
              columns={columns}
              row={row}
              index={r}
              height={rowHeight}
              hasMarks={hasMarks(r)}
              onFocus={setFocused}
            />
          ))}
        </tbody>
        {!isBusy && <Totals book={book} columns={columns} />}
      </table>
      {children}
    </div>
  );
}

interface StudentRowProps extends Pick<GridProps, 'book' | 'columns'> {
  readonly row: GradeRow;
  readonly index: number;
  readonly height: number;
  /** False for a row far from view. It keeps its name and score, so that the browser's search still finds the student. */
  readonly hasMarks: boolean;
  readonly onFocus: (index: number) => void;
}

const StudentRow = memo(function StudentRow(props: StudentRowProps): ReactNode {
  const { book, columns, row, index, height, hasMarks, onFocus } = props;
  const isBusy = useBusy();
  return (
    <tr style={{ height }} data-far={!hasMarks || undefined} onFocus={() => onFocus(index)}>
      <th scope="row">
        <button
          type="button"
          tabIndex={index === 0 ? 0 : -1}
          onClick={() => showDialog({ kind: 'row', row })}
        >
          <bdi>{book.roster.labelOf(row.name)}</bdi>
        </button>
      </th>
      {hasMarks ? (
        columns.cellsOf(row).map((cell) => (
          <td key={keyOf(cell.task)} data-gap={columns.startsGroup(cell.task)}>
            <MarkButton book={book} row={row} cell={cell} tabIndex={-1} />
          </td>
        ))
      ) : (
        <td colSpan={columns.ordered.length} />
      )}
      <td>
        {isBusy ? '…' : `${scoreIn(row)}%`}
        {!isBusy && <small> {t('{count} solved', { count: solvedIn(row) })}</small>}
      </td>
    </tr>
  );
});

type RowProps = Pick<MarkProps, 'book' | 'row'> & { readonly cells: readonly GradeCell[] };

export const CellList = ({ book, row, cells }: RowProps): ReactNode =>
  cells.map((cell) => (
    <p key={keyOf(cell.task)}>
      {taskTitle(cell.task)} <MarkButton book={book} row={row} cell={cell} />
    </p>
  ));

function CollapsedRow({ book, row, cells }: RowProps) {
  const isBusy = useBusy();
  const solved = t('{count} of {all}', { count: solvedIn(row), all: cells.length });
  return (
    <details>
      <summary>
        <bdi>{book.roster.labelOf(row.name)}</bdi>
        <span>
          {cells.some(isFlagged) && <strong>{t('Needs a look')} · </strong>}
          {isBusy ? t('checking') : `${solved} · ${scoreIn(row)}%`}
        </span>
      </summary>
      <CellList book={book} row={row} cells={cells} />
    </details>
  );
}

const Totals = memo(function Totals({
  book,
  columns,
}: Pick<GridProps, 'book' | 'columns'>): ReactNode {
  const { ordered, startsGroup } = columns;
  const { tasks } = book.assignment;
  return (
    <tfoot>
      <tr>
        <th scope="row">{t('Solved')}</th>
        {ordered.map((task) => {
          const at = tasks.indexOf(task);
          const { length: solvedCount } = book.rows
            .flatMap(({ cells }) => cells[at] ?? [])
            .filter((cell) => cellStatus(cell) === 'solved');
          return (
            <td key={keyOf(task)} data-gap={startsGroup(task)}>
              {sentence('{count} of {all}', {
                count: <strong>{solvedCount}</strong>,
                all: book.rows.length,
              })}
              <ShareBar part={solvedCount} of={book.rows.length} />
            </td>
          );
        })}
        <td />
      </tr>
    </tfoot>
  );
});

export function Legend({ book }: { book: Gradebook }) {
  const cells = book.rows.flatMap((row) => row.cells);
  const count = (state: string) => cells.filter((cell) => cellStatus(cell) === state).length;
  const flags = [
    [cells.filter(({ same }) => same.count > 0).length, t('same run as someone else')] as const,
    ...['copied', 'edited', 'doubtful', 'misdirected', 'unreadable'].map(
      (state) => [count(state), stateWord(state)] as const,
    ),
  ].filter(([number]) => number > 0);
  return (
    <div className="marks-legend">
      {['solved', 'attempted', 'missing'].map((state) => (
        <p key={state}>
          <i className="mark" data-state={state}>
            {state === 'solved' && <Icon name="check" size={14} />}
          </i>
          <strong>{count(state)}</strong> {stateWord(state)}
        </p>
      ))}
      {flags.length > 0 && (
        <p>
          <i className="mark" data-state="flagged" />
          {flags.map(([number, words], i) => (
            <span key={words}>
              <strong>{number}</strong> {words}
              {i < flags.length - 1 && ','}
            </span>
          ))}
        </p>
      )}
      <p className="marks-hint">{t('Click a cell to open the work.')}</p>
    </div>
  );
}
