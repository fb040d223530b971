// The whole log as a table: an index a row, a store a column. It scrolls; only the rows in sight are in the document, and
// each says its place in the whole.

import { t } from '../../../language/translate.ts';
import type { EntryState } from '../../../projections/raft/entry.ts';
import { STATE_WORDS } from '../../../projections/raft/entry-state-words.ts';
import { commas } from '../../../projections/state/format.ts';
import { Window } from '../../components/window.tsx';
import { useRowWindow } from '../../components/row-window.ts';
import { useModel } from '../../state/cluster/live.ts';
import { select } from '../../state/selection/viewer-store.ts';
import { logBounds, logModel, type LogRow } from './log-model.ts';

/** Of the drawing: a row is so high. */
const ROW = 28;

interface LogTableDialogProps {
  readonly open: boolean;
  readonly onClose: () => void;
  /** It is called after an entry has been selected. */
  readonly onChoose?: () => void;
}

export function LogTableDialog({ open, onClose, onChoose }: LogTableDialogProps) {
  const choose = (): void => {
    onClose();
    onChoose?.();
  };
  return (
    <Window
      className="log-table-dialog"
      title={t('The log on every store')}
      closes={t('Close the table')}
      open={open}
      onClose={onClose}
    >
      <LogTable onChoose={choose} />
    </Window>
  );
}

function LogTable({ onChoose }: { onChoose: () => void }) {
  const bounds = useModel(logBounds);
  if (bounds.stores.length === 0)
    return <p className="panel-empty">{t('No log has an entry yet.')}</p>;
  // The entry before the log's first one represents everything that is compacted.
  return <Entries first={bounds.first - 1} last={bounds.last} onChoose={onChoose} />;
}

function Entries({ first, last, onChoose }: { first: number; last: number; onChoose: () => void }) {
  const count = last - first + 1;
  const { box, onScroll, ...range } = useRowWindow<HTMLDivElement>(count, {
    row: ROW,
    anchor: 'end',
  });
  const from = first + range.from;
  const to = first + range.to - 1;
  const model = useModel((world, _now, region) => logModel(world, region, from, to), [from, to]);
  return (
    <>
      <TableLegend />
      <div
        className="log-table-box"
        ref={box}
        tabIndex={0}
        role="group"
        aria-label={t('Entries, oldest first')}
        onScroll={onScroll}
      >
        <table className="log-table" aria-rowcount={count + 1}>
          <thead>
            <tr aria-rowindex={1}>
              <th scope="col">{t('Entry')}</th>
              <th scope="col">{t('Command')}</th>
              {model.rows.map((row) => (
                <Head key={row.store} row={row} />
              ))}
            </tr>
          </thead>
          <tbody>
            <Spacer rows={range.from} columns={model.rows.length + 2} />
            {model.heads.map((head, i) => (
              <tr key={head.index} aria-rowindex={head.index - first + 2}>
                <th scope="row">
                  <button
                    type="button"
                    className="log-table-index"
                    onClick={() => {
                      select({ type: 'entry', index: head.index });
                      onChoose();
                    }}
                  >
                    {commas(head.index)}
                  </button>
                </th>
                <td className="log-table-command">{head.word ?? ''}</td>
                {model.rows.map((row) => (
                  <Cell key={row.store} row={row} place={i} />
                ))}
              </tr>
            ))}
            <Spacer rows={count - range.to} columns={model.rows.length + 2} />
          </tbody>
        </table>
      </div>
    </>
  );
}

const Spacer = ({ rows, columns }: { rows: number; columns: number }) =>
  rows <= 0 ? null : (
    <tr aria-hidden="true">
      <td colSpan={columns} style={{ height: `calc(${rows * ROW} * var(--px))`, padding: 0 }} />
    </tr>
  );

function Head({ row }: { row: LogRow }) {
  return (
    <th scope="col" className={row.leads ? 'log-table-leads' : undefined}>
      <span className="log-table-name">{row.name}</span> {row.word}
      <span className="log-table-facts">{row.facts}</span>
      <span className="log-table-facts">{row.leads ? '' : row.note}</span>
    </th>
  );
}

function Cell({ row, place }: { row: LogRow; place: number }) {
  const cell = row.cells[place];
  if (cell === undefined) return <td />;
  const { index, state, term } = cell;
  return (
    <td>
      <span className={`log-box log-box-${state}`} title={STATE_WORDS[state]()}>
        {state === 'compacted' || term === null ? '' : `T${term}`}
        <span className="unseen">{STATE_WORDS[state]()}</span>
      </span>
      {row.match === index && (
        <span className="log-table-mark" title={t('match: it surely has this')}>
          ●<span className="unseen">{t('match')}</span>
        </span>
      )}
      {row.next === index && (
        <span className="log-table-mark" title={t('next: this is sent next')}>
          ▲<span className="unseen">{t('next')}</span>
        </span>
      )}
    </td>
  );
}

function TableLegend() {
  return (
    <ul className="log-table-legend" aria-label={t('Marks')}>
      {(Object.keys(STATE_WORDS) as EntryState[]).map((state) => (
        <li key={state}>
          <span className={`log-box log-box-${state}`} />
          {STATE_WORDS[state]()}
        </li>
      ))}
      <li>
        <span className="log-table-mark">●</span>
        {t('match')}
      </li>
      <li>
        <span className="log-table-mark">▲</span>
        {t('next')}
      </li>
    </ul>
  );
}
