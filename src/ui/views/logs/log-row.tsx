// One replica's row in the logs: its name and numbers, and a cell for each entry.

import { memo } from 'react';
import { clippedToLetters, lengthInLetters } from '../../../language/text-width.ts';
import { t } from '../../../language/translate.ts';
import { STATE_WORDS } from '../../../projections/raft/entry-state-words.ts';
import type { LogColumn, LogLayout } from './log-layout.ts';
import type { LogCell, LogRow } from './log-model.ts';

interface RowProps {
  readonly row: LogRow;
  readonly top: number;
  readonly layout: LogLayout;
  /** The index of the write that is shown in green. */
  readonly written: number | null;
}

/** Baselines from the top of a row: of the name, the line under it, a cell's words and its term. */
const LINES = {
  roomy: { name: 19, under: 38, word: 22, term: 38 },
  tight: { name: 14, under: 29, word: 14, term: 28 },
} as const;

function baselines({ density, cellHeight }: LogLayout) {
  const y = cellHeight / 2 + 3.5;
  return density === 'flat' ? { name: y + 1, under: y + 1, word: y, term: y } : LINES[density];
}

/** So many characters fit under a name. */
const LONGEST_UNDER = 17;

export const Row = memo(function Row({ row, top, layout, written }: RowProps) {
  const lines = baselines(layout);
  const isFlat = layout.density === 'flat';
  const isShort = layout.hasShortNames || lengthInLetters(row.under) > LONGEST_UNDER;
  return (
    <g
      className="log-replica"
      transform={`translate(0 ${top})`}
      data-log={row.store}
      data-down={row.down}
      data-leads={row.leads}
    >
      <g>
        <title>{[row.under, row.facts, row.note].filter((each) => each !== null).join('\n')}</title>
        <text className="log-name" y={lines.name}>
          {row.name}
          <tspan className="log-role" dx="7">
            {row.shortWord}
          </tspan>
        </text>
        <text
          className="log-under"
          x={isFlat ? 92 : 0}
          y={lines.under}
          data-stale={row.stale && row.match !== null}
        >
          {isShort ? row.shortUnder : row.under}
        </text>
      </g>
      {layout.columns.map((column, i) => {
        const cell = row.cells[i];
        return (
          cell && (
            <Cell
              key={cell.index}
              cell={cell}
              column={column}
              layout={layout}
              isFresh={cell.index === written && cell.state === 'applied' && !row.down}
            />
          )
        );
      })}
    </g>
  );
});

const MARKS = {
  missing: undefined,
  memory: 'memory',
  disk: 'on-disk',
  committed: 'committed',
  applied: 'applied',
  compacted: 'compacted',
} as const;

interface CellProps {
  readonly cell: LogCell;
  readonly column: LogColumn;
  readonly layout: LogLayout;
  readonly isFresh: boolean;
}

function Cell({ cell, column: { x, width }, layout, isFresh }: CellProps) {
  const { index, state, term, word } = cell;
  const height = layout.cellHeight;
  const foot = layout.density === 'roomy' ? 3 : 2;
  return (
    <g
      className={`log-cell log-${state}`}
      transform={`translate(${x} 0)`}
      data-mark={MARKS[state]}
      data-state={state}
      data-index={index}
      data-fresh={isFresh || undefined}
    >
      <rect x="0.5" y="0.5" width={width - 1} height={height - 1} rx="2.5" />
      {state === 'applied' && (
        <rect className="log-foot" x="0.5" y={height - foot} width={width - 1} height={foot} />
      )}
      {term !== null && word !== null && state !== 'compacted' && (
        <>
          <title>
            {t('Entry {index, number} of term {term}: {word} ({state})', {
              index,
              term,
              word,
              state: STATE_WORDS[state](),
            })}
          </title>
          <CellWords word={word} term={term} width={width} layout={layout} />
        </>
      )}
    </g>
  );
}

interface CellWordsProps {
  readonly word: string;
  readonly term: number;
  readonly width: number;
  readonly layout: LogLayout;
}

function CellWords({ word, term, width, layout }: CellWordsProps) {
  const lines = baselines(layout);
  const isFlat = layout.density === 'flat';
  const shown = clippedToLetters(word, layout.isNarrow ? 7 : 8);
  return (
    <>
      <text
        className="log-word"
        x={isFlat ? 6 : width / 2}
        y={lines.word}
        data-long={lengthInLetters(shown) > 7}
      >
        {shown}
      </text>
      <text className="log-term" x={isFlat ? width - 6 : width / 2} y={lines.term}>
        {isFlat ? t('T{term}', { term }) : t('term {term}', { term })}
      </text>
    </>
  );
}
