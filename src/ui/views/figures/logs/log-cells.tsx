// Draws the cells of the Logs figure: each replica's entries, its compacted prefix, and the client's writes.

import type { CSSProperties, ReactNode } from 'react';
import { fitted } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import type { Hue } from '../../../../projections/pictures/figures/kit/figure.ts';
import type { LogsCell } from '../../../../projections/pictures/figures/logs/logs-columns.ts';
import type { LogsRow } from '../../../../projections/pictures/figures/logs/logs-facts.ts';
import {
  contentLabel,
  resultLabel,
  shortResultLabel,
  termHue,
} from '../../../../projections/pictures/figures/logs/logs-labels.ts';
import { STATE_WORDS } from '../../../../projections/topics/raft/entry-state-words.ts';
import { nodeName } from '../../../../projections/state/format.ts';
import { grown, type Box } from '../../../drawing/geometry.ts';
import { LogCell, LogStrip, type LogCellProps } from '../../../drawing/log-strip.tsx';
import { minFontSize } from '../kit/drawing.ts';
import { NameCard } from '../kit/name-card.tsx';
import { HtmlBox } from '../kit/primitives.tsx';
import { boxOver } from './logs-layout.ts';
import type { LogsContext } from './logs-context.ts';

interface CellText {
  /** The wordings for each of the two lines, longest first. A short cell drops the second line. */
  readonly main: readonly string[];
  readonly note: readonly string[];
  readonly tone: Hue;
  readonly refs: readonly string[];
}

interface CellContent extends CellText {
  readonly state: LogCellProps['state'];
}

interface WordBoxProps extends CellText {
  readonly box: Box;
  readonly narrow: boolean;
  /** If omitted, the box is drawn as a remark beside the logs instead of as an entry. */
  readonly state?: CellContent['state'];
  readonly isLarge: boolean;
  readonly isMarked: boolean;
}

/** Two lines of text, in the largest font that fits the box. */
export function WordBox(props: WordBoxProps): ReactNode {
  const { box, narrow, tone, state, main, note, refs, isLarge, isMarked } = props;
  const minSize = minFontSize(narrow);
  const inner = box.width - (narrow ? 7 : 16);
  const hasNote = note.length > 0 && box.height >= 2 * minSize + 10;
  const idealSize = (narrow ? 14 : 20) + (isLarge || isMarked ? 8 : 0);
  const tallest = hasNote ? (box.height - minSize - 10) / 1.25 : box.height - 8;
  const first = fitted(main, [minSize, Math.min(idealSize, tallest)], inner);
  const maxNoteSize = narrow || box.height <= 64 ? minSize : first.size >= 24 ? 17 : 15;
  const second = fitted(note, [minSize, maxNoteSize], inner);
  // A label that is too long for one line, such as “compact the log”, wraps if the cell is tall enough.
  const wraps = !main.includes(first.text) && box.height >= 4.5 * minSize;
  const under = hasNote && second.text;
  const style = { '--note-size': `${second.size}px` } as CSSProperties;
  const shared = { style, 'data-marked': isMarked || undefined };
  return (
    <HtmlBox refs={refs} box={box} size={first.size}>
      {state === undefined ? (
        <p className="logs-remark" data-tone={tone} {...shared}>
          <b>{first.text}</b>
          <small>{under}</small>
        </p>
      ) : (
        <LogStrip density="large" className="logs-cell" data-wraps={wraps || undefined}>
          <LogCell
            state={state}
            tone={tone}
            label={wraps ? main[0] : first.text}
            note={under}
            {...shared}
          />
        </LogStrip>
      )}
    </HtmlBox>
  );
}

/** How to draw an entry that is not on a replica's disk. */
type OffDisk = readonly [state: CellContent['state'], tone: Hue, note: string[], ref?: string];

const OFF_DISK = {
  memory: (): OffDisk => ['memory', 'replication', [t('in memory'), t('memory')], 'mark:memory'],
  gone: (): OffDisk => ['missing', 'fault', [t('lost from memory'), t('lost')], 'mark:lost'],
  lost: (): OffDisk => ['undone', 'fault', [t('lost')], 'mark:lost'],
  wiped: (): OffDisk => ['missing', 'cloth', [t('destroyed')]],
  coming: (): OffDisk => ['missing', 'replication', [t('on its way'), t('sent')], 'message:append'],
  held: (): OffDisk => ['missing', 'replication', [t('held back'), t('held')], 'message:append'],
};

function contentOf({ facts }: LogsContext, { store }: LogsRow, cell: LogsCell): CellContent | null {
  if (cell.kind === 'compacted') return null;
  if (cell.kind === 'several') {
    const { count, term } = cell;
    const main = [t('{count, plural, one {# entry} other {# entries}}', { count })];
    const refs = [`log:${store}`];
    if (term === null) return { state: 'disk', tone: 'election', main, note: [], refs };
    const note = [t('term {term}', { term })];
    return { state: 'disk', tone: termHue(facts, term), main, note, refs };
  }
  const { index, term, content } = cell.entry;
  const contentText = contentLabel(cell.entry);
  const termText = t('term {term}', { term });
  const [main, note] = facts.stressesTerms ? [termText, contentText] : [contentText, termText];
  const key = content.type === 'put' ? [`key:${content.key}`] : [];
  const refs = [`entry:${store}/${index}`, `entry:${index}`, `term:${term}`, ...key];
  if (cell.kind !== 'disk') {
    const [state, hue, why, mark = `log:${store}`] = OFF_DISK[cell.kind]();
    return { state, tone: hue, main: [main], note: why, refs: [mark, ...refs] };
  }
  const tone = cell.entry.isSetup ? 'cloth' : termHue(facts, term);
  const face = { state: 'disk', tone, main: [main], refs } as const;
  const progress = facts.read?.stores.find((each) => each.store === store);
  // If no disk count is shown below the column, the entry itself says where it is stored.
  if (progress === undefined)
    return { ...face, note: [facts.showsCounts ? note : STATE_WORDS.disk()] };
  const unappliedState = index <= progress.commit ? 'committed' : 'disk';
  const status = STATE_WORDS[index <= progress.applied ? 'applied' : unappliedState]();
  return { ...face, note: [`${note} · ${status}`, status] };
}

function compactedContent({ store, first, isFromSnapshot }: LogsRow): CellContent {
  const index = first - 1;
  return {
    state: 'compacted',
    tone: isFromSnapshot ? 'replication' : 'cloth',
    main: [isFromSnapshot ? t('snapshot') : t('compacted')],
    note: [t('up to entry {index}', { index }), t('up to {index}', { index })],
    refs: [isFromSnapshot ? 'mark:snapshot' : 'mark:compacted', `log:${store}`],
  };
}

/** A snapshot in transit is drawn over the entries that it replaces. */
const incomingSnapshotContent = ({ facts }: LogsContext): CellContent => ({
  state: 'missing',
  tone: 'replication',
  main: [t('snapshot')],
  note: [t('on its way from {store}', { store: nodeName(facts.leader ?? '') }), t('on its way')],
  refs: ['mark:snapshot'],
});

interface RowCellsProps {
  readonly context: LogsContext;
  readonly row: LogsRow;
  /** The row's index. */
  readonly at: number;
  /** The column whose empty cells are reserved for the handle and its drop targets. */
  readonly reserved: number | null;
}

export function RowCells({ context, row, at, reserved }: RowCellsProps) {
  const { columns, marked, layout, isMarked, isSecret } = context;
  const cells = columns.map((column) => column.cells[at] ?? null);
  const compacted = cells.findLastIndex((cell) => cell?.kind === 'compacted');
  const free = cells.findLastIndex((cell) => cell !== null) + 1;
  const tile = (face: CellContent, left: number, right: number, id: string) => {
    // Outline a cell only if the lesson highlights that very cell, rather than its whole term, log or column.
    const specific = face.refs.filter((ref) => !/^(?:entry:\d|term:|log:)/.test(ref));
    return (
      <WordBox
        key={id}
        {...face}
        box={boxOver(layout, [left, at], [right, at])}
        narrow={layout.narrow}
        isLarge={marked[left] === true && left === right}
        isMarked={specific.some(isMarked)}
      />
    );
  };
  return (
    <>
      {compacted >= 0 && tile(compactedContent(row), 0, compacted, 'compacted')}
      {cells.map((cell, i) => {
        const isSent = cell?.kind === 'held' || cell?.kind === 'coming';
        const face =
          cell === null || (isSent && i === reserved) ? null : contentOf(context, row, cell);
        return face && tile(face, i, i, `${columns[i]?.from}`);
      })}
      {row.snapshot === 'coming' &&
        !isSecret &&
        free < cells.length &&
        tile(incomingSnapshotContent(context), free, cells.length - 1, 'snapshot')}
    </>
  );
}

const RESULT_HUES = {
  waiting: 'lock',
  confirmed: 'commit',
  failed: 'fault',
  unknown: 'fault',
} as const;

export function ClientRow({ context }: { readonly context: LogsContext }) {
  const { facts, columns, marked, layout, isMarked } = context;
  const { narrow, client, cards } = layout;
  // The row shows the client that wrote most recently.
  const node = facts.writes?.[0]?.client;
  if (node === undefined) return null;
  const ref = `client:${node}`;
  const writes = facts.writes?.filter((write) => write.client === node) ?? [];
  return (
    <>
      <NameCard
        name={nodeName(node)}
        status={t('client')}
        look="follower"
        refs={[ref]}
        box={{ ...cards, ...client }}
        narrow={narrow}
        isMarked={isMarked(ref)}
      />
      {columns.map(({ from, to }, i) => {
        const write = writes.find(({ entry }) => entry.index === from && from === to);
        const span = layout.columns[i];
        if (write === undefined || span === undefined) return null;
        return (
          <WordBox
            key={from}
            box={grown({ ...span, ...client }, narrow ? -2 : -6, 0)}
            narrow={narrow}
            tone={RESULT_HUES[write.heard]}
            main={[resultLabel(write), shortResultLabel(write)]}
            note={[contentLabel(write.entry)]}
            refs={[ref]}
            isLarge={false}
            isMarked={isMarked(ref) && marked[i] === true}
          />
        );
      })}
    </>
  );
}
