// The versions of one key as a store has applied them: LOCK, WRITE and DEFAULT side by side, lines from commit to value,
// and a slider that reads the key at any timestamp and says why it finds what it finds.

import { Slider } from '../../components/slider.tsx';
import { useState, type ReactNode } from 'react';
import { Button } from '../../components/button.tsx';
import type { Bytes } from '../../../base/bytes.ts';
import { clippedToLetters } from '../../../language/text-width.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { nodeName, shown, series } from '../../../projections/state/format.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { CloseButton } from '../../components/close-button.tsx';
import { useModel } from '../../state/cluster/live.ts';
import { select } from '../../state/selection/viewer-store.ts';
import { sentence } from '../../components/sentence.tsx';
import { arrowOf, boxOf, heightOf, labelled, placeOn, WIDTH, type Column } from './mvcc-layout.ts';
import {
  mvccModel,
  type BoxModel,
  type MvccModel,
  type RowModel,
} from '../../views/transactions/mvcc-model.ts';

export function MvccInspector({ name, children }: { name: Bytes; children: ReactNode }) {
  const [store, setStore] = useState<NodeId | null>(null);
  const [n, setN] = useState<number | null>(null);
  const model = useModel((world) => mvccModel(world, { key: name, store, n }), [name, store, n]);
  return (
    <section className="inspector mvcc" aria-label={t('Inspector')}>
      <header className="inspector-head">
        <h2 className="inspector-title">
          {sentence('Key {name}', { name: <code className="mvcc-key">{model.title}</code> })}
        </h2>
        <CloseButton closes={t('Close inspector')} onClose={() => select(null)} />
      </header>
      <p className="inspector-under">{model.under}</p>
      <Stores model={model} choose={setStore} />
      {model.rows.length > 0 && <Versions model={model} />}
      {model.read !== null && <ReadAt model={model} choose={setN} />}
      {children}
    </section>
  );
}

function Stores({ model, choose }: { model: MvccModel; choose: (store: NodeId) => void }) {
  if (model.stores.length < 2) return null;
  return (
    <div className="mvcc-stores" role="group" aria-label={t('Versions on which store')}>
      {model.stores.map(({ store, leads }) => (
        <Button
          key={store}
          look="small"
          aria-pressed={store === model.store}
          onClick={() => choose(store)}
        >
          {nodeName(store)}
          {leads && <span className="unseen">{t(', leader')}</span>}
        </Button>
      ))}
    </div>
  );
}

const HEADS = [
  { column: 'lock', word: 'LOCK', under: (): string => t('write in progress') },
  { column: 'write', word: 'WRITE', under: (): string => t('versions') },
  { column: 'value', word: 'DEFAULT', under: (): string => t('long values') },
] as const;

function Versions({ model }: { model: MvccModel }) {
  const height = heightOf(model.rows.length);
  return (
    <>
      <div className="mvcc-heads" aria-hidden="true">
        {HEADS.map(({ column, word, under }) => (
          <p key={column} className="mvcc-head" data-column={column}>
            <strong>{word}</strong>
            {under()}
          </p>
        ))}
      </div>
      <svg className="mvcc-rows" viewBox={`0 0 ${WIDTH} ${height}`} aria-hidden="true">
        {model.rows.map((row, i) => (
          <Row key={row.key} row={row} place={i} />
        ))}
      </svg>
      <Table rows={model.rows} />
      {model.more > 0 && (
        <p className="inspector-remark">{t('and {more} older', { more: model.more })}</p>
      )}
      {model.primary !== null && <Primary name={model.primary} />}
    </>
  );
}

function Row({ row, place }: { row: RowModel; place: number }) {
  const from = row.write !== null ? 'write' : 'lock';
  const state = row.write?.state ?? 'lock';
  const arrow = row.value === null ? null : arrowOf(from, place);
  return (
    <g data-row={row.key}>
      {arrow !== null && (
        <g className="mvcc-arrow" data-state={state}>
          <path d={arrow.line} />
          <path className="mvcc-arrow-head" d={arrow.head} />
        </g>
      )}
      {row.lock !== null && <BoxMark column="lock" place={place} box={row.lock} />}
      {row.write !== null && <BoxMark column="write" place={place} box={row.write} />}
      {row.value !== null && <BoxMark column="value" place={place} box={row.value} />}
    </g>
  );
}

function BoxMark({ column, place, box }: { column: Column; place: number; box: BoxModel }) {
  const { x, y, width, height } = boxOf(column, place);
  return (
    <g className="mvcc-box" data-column={column} data-state={box.state}>
      <title>{box.whole}</title>
      <rect x={x + 0.75} y={y} width={width - 1.5} height={height} rx={4} />
      <text className="mvcc-box-head" x={x + 8} y={y + 16}>
        {clippedToLetters(box.head, 11)}
      </text>
      {box.lines.map((line, i) => (
        <text key={line} className="mvcc-box-under" x={x + 8} y={y + 31 + 14 * i}>
          {clippedToLetters(line, 13)}
        </text>
      ))}
    </g>
  );
}

/** The same rows for those who listen. */
function Table({ rows }: { rows: readonly RowModel[] }) {
  const words = (box: BoxModel | null) => (box === null ? '' : series([box.head, ...box.lines]));
  return (
    <table className="unseen">
      <caption>{t('Versions, newest first')}</caption>
      <thead>
        <tr>
          {HEADS.map(({ column, word, under }) => (
            <th key={column} scope="col">
              {series([word, under()])}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={row.key}>
            <td>{words(row.lock)}</td>
            <td>{words(row.write)}</td>
            <td>{words(row.value)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Primary({ name }: { name: Bytes }) {
  return (
    <p className="mvcc-primary">
      {sentence('The lock’s primary is {key}', {
        key: (
          <Button look="text" onClick={() => select({ type: 'key', key: name })}>
            <code>{shown(name)}</code>
          </Button>
        ),
      })}
    </p>
  );
}

function ReadAt({ model, choose }: { model: MvccModel; choose: (n: number) => void }) {
  const { read, n, from, to } = model;
  if (read === null) return null;
  const says = paragraph([read.answer, read.reason]);
  return (
    <div className="mvcc-read">
      <p className="mvcc-read-head">
        <span>{t('Read at timestamp')}</span>
        <strong className="mvcc-read-at">{n}</strong>
      </p>
      <Slider
        className="slider mvcc-slider"
        name={t('Read at timestamp')}
        min={from}
        max={to}
        value={n}
        says={`${n}: ${says}`}
        onChoose={choose}
      />
      <Marks model={model} />
      <div className="mvcc-answer" data-blocked={read.blocked || undefined} aria-live="polite">
        <p className="mvcc-sentence">
          {read.reason === null ? (
            read.answer
          ) : (
            <>
              <strong>{read.answer}</strong> {read.reason}
            </>
          )}
        </p>
        {read.lock !== null && <p className="mvcc-lock-says">{read.lock}</p>}
      </div>
    </div>
  );
}

function Marks({ model }: { model: MvccModel }) {
  const places = model.marks.map((mark) => placeOn(mark.n, model));
  const shows = labelled(places);
  return (
    <svg className="mvcc-marks" viewBox={`0 0 ${WIDTH} 40`} aria-hidden="true">
      {model.marks.map((mark, i) => {
        const x = places[i] ?? 0;
        return (
          <g key={`${mark.kind} ${mark.n}`} data-mark={mark.kind}>
            {mark.kind === 'lock' ? (
              <path d={`M${x} 6l5.5 5.5l-5.5 5.5l-5.5 -5.5Z`} />
            ) : (
              <path d={`M${x} 4v15`} />
            )}
            {shows[i] && (
              <text x={x} y={34} textAnchor="middle">
                {mark.word}
              </text>
            )}
          </g>
        );
      })}
    </svg>
  );
}
