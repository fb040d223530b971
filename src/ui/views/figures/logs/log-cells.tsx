// The cells of the figure Logs: the entries of each row, its compacted beginning, and the client's writes.

import { t } from '../../../../language/translate.ts';
import type { Hue } from '../../../../projections/figures/kit/figure.ts';
import type { Cell } from '../../../../projections/figures/logs/logs-columns.ts';
import type { Row } from '../../../../projections/figures/logs/logs-facts.ts';
import {
  contentLabel,
  heardLabel,
  shortHeardLabel,
  termHue,
} from '../../../../projections/figures/logs/logs-labels.ts';
import { nodeName } from '../../../../projections/state/format.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { leastType } from '../kit/drawing.ts';
import { NameCard } from '../kit/name-card.tsx';
import { Label, Thing, Tile, type Look } from '../kit/sheet.tsx';
import { boxOver, fitted } from './logs-layout.ts';
import type { LogsSheet } from './logs-sheet.ts';

interface Face {
  readonly hue: Hue;
  readonly look: Look;
  /** Each line has its wordings, the longest first. A low cell drops the second line. */
  readonly main: readonly string[];
  readonly note: readonly string[];
  readonly refs: readonly string[];
}

interface WordTileProps extends Face {
  readonly box: Box;
  readonly narrow: boolean;
  readonly isLarge: boolean;
  readonly isMarked: boolean;
}

export function WordTile(props: WordTileProps) {
  const { box, narrow, hue, look, main, note, refs, isLarge, isMarked } = props;
  const least = leastType(narrow);
  const room = box.width - (narrow ? 4 : 14);
  const hasNote = note.length > 0 && box.height >= 2 * least + 10;
  const wanted = (narrow ? 14 : 19) + (isLarge || isMarked ? 8 : 0);
  const tallest = hasNote ? (box.height - least - 8) / 1.25 : box.height - 8;
  const first = fitted(main, Math.min(wanted, tallest), room, narrow);
  const second = fitted(note, first.size >= 24 && box.height > 64 ? 17 : least, room, narrow);
  const x = box.x + box.width / 2;
  const y = box.y + box.height / 2;
  const ink = look === 'solid' ? 'on' : 'hue';
  return (
    <Thing refs={refs}>
      <g className="logs-word-tile" data-marked={isMarked || undefined}>
        <Tile {...box} hue={hue} look={look} isMarked={isMarked} />
        <Label
          x={x}
          y={hasNote ? y - second.size * 0.64 : y}
          size={first.size}
          weight={600}
          anchor="middle"
          hue={hue}
          ink={ink}
        >
          {first.text}
        </Label>
        {hasNote && (
          <Label
            x={x}
            y={y + first.size * 0.64}
            size={second.size}
            anchor="middle"
            hue={hue}
            ink={ink}
          >
            {second.text}
          </Label>
        )}
      </g>
    </Thing>
  );
}

function faceOf({ facts }: LogsSheet, { store }: Row, cell: Cell): Face | null {
  if (cell.kind === 'compacted') return null;
  if (cell.kind === 'several') {
    const { count, term } = cell;
    const main = [t('{count, plural, one {# entry} other {# entries}}', { count })];
    const refs = [`log:${store}`];
    if (term === null) return { hue: 'election', look: 'outline', main, note: [], refs };
    const note = [t('term {term}', { term })];
    return { hue: termHue(facts, term), look: 'solid', main, note, refs };
  }
  const { index, term, content } = cell.entry;
  const what = contentLabel(cell.entry);
  const when = t('term {term}', { term });
  const [main, note] = facts.stressesTerms ? [when, what] : [what, when];
  const key = content.type === 'put' ? [`key:${content.key}`] : [];
  const refs = [`entry:${store}/${index}`, `entry:${index}`, `term:${term}`, ...key];
  const absent = (hue: Hue, look: Look, why: readonly string[], mark: string): Face => {
    return { hue, look, main: [main], note: why, refs: [mark, ...refs] };
  };
  const own = facts.read?.stores.find((each) => each.store === store);
  if (own !== undefined && cell.kind === 'disk') {
    const isSure = index <= own.commit;
    const state = index <= own.applied ? t('applied') : isSure ? t('committed') : t('not sure');
    const face = { main: [main], note: [`${note} · ${state}`, state], refs };
    return isSure
      ? { ...face, hue: termHue(facts, term), look: 'solid' }
      : { ...face, hue: 'lock', look: 'soft' };
  }
  switch (cell.kind) {
    case 'disk':
      return { hue: termHue(facts, term), look: 'solid', main: [main], note: [note], refs };
    case 'memory':
      return absent('lock', 'dashed', [t('in memory'), t('memory')], 'mark:memory');
    case 'gone':
      return absent('fault', 'dashed', [t('lost from memory'), t('lost')], 'mark:lost');
    case 'lost':
      return absent('fault', 'soft', [t('lost')], 'mark:lost');
    case 'wiped':
      return absent('cloth', 'dashed', [t('destroyed')], `log:${store}`);
    case 'coming':
      return absent('replication', 'dashed', [t('on its way'), t('sent')], 'message:append');
    case 'held':
      return absent('replication', 'dashed', [t('held back'), t('held')], 'message:append');
  }
}

function compactedFace({ store, first, isFromSnapshot }: Row): Face {
  const index = first - 1;
  const note = [t('up to entry {index}', { index }), t('up to {index}', { index })];
  const log = `log:${store}`;
  return isFromSnapshot
    ? {
        hue: 'replication',
        look: 'soft',
        main: [t('snapshot')],
        note,
        refs: ['mark:snapshot', log],
      }
    : { hue: 'cloth', look: 'solid', main: [t('compacted')], note, refs: ['mark:compacted', log] };
}

/** A snapshot on its way lies over the place of the entries that it stands for. */
function comingFace({ facts }: LogsSheet): Face {
  const note = [
    t('on its way from {store}', { store: nodeName(facts.leader ?? '') }),
    t('on its way'),
  ];
  return {
    hue: 'replication',
    look: 'dashed',
    main: [t('snapshot')],
    note,
    refs: ['mark:snapshot'],
  };
}

interface RowCellsProps {
  readonly sheet: LogsSheet;
  readonly row: Row;
  readonly at: number;
  /** The handle and its targets take the empty places of this column. */
  readonly reserved: number | null;
}

export function RowCells({ sheet, row, at, reserved }: RowCellsProps) {
  const { columns, marked, layout, isMarked, isSecret } = sheet;
  const cells = columns.map((column) => column.cells[at] ?? null);
  const compacted = cells.findLastIndex((cell) => cell?.kind === 'compacted');
  const free = cells.findLastIndex((cell) => cell !== null) + 1;
  const tile = (face: Face, left: number, right: number, id: string) => {
    // A marked column is already the largest, so only a mark on fewer cells needs an outline.
    const own = face.refs.filter((ref) => !/^(?:entry:\d|term:|log:)/.test(ref));
    return (
      <WordTile
        key={id}
        {...face}
        box={boxOver(layout, [left, at], [right, at])}
        narrow={layout.narrow}
        isLarge={marked[left] === true && left === right}
        isMarked={own.some(isMarked)}
      />
    );
  };
  return (
    <>
      {compacted >= 0 && tile(compactedFace(row), 0, compacted, 'compacted')}
      {cells.map((cell, i) => {
        const isSent = cell?.kind === 'held' || cell?.kind === 'coming';
        const face = cell === null || (isSent && i === reserved) ? null : faceOf(sheet, row, cell);
        return face && tile(face, i, i, `${columns[i]?.from}`);
      })}
      {row.snapshot === 'coming' &&
        !isSecret &&
        free < cells.length &&
        tile(comingFace(sheet), free, cells.length - 1, 'snapshot')}
    </>
  );
}

const HEARD_HUES = {
  waiting: 'lock',
  confirmed: 'commit',
  failed: 'fault',
  unknown: 'fault',
} as const;

export function ClientRow({ sheet }: { readonly sheet: LogsSheet }) {
  const { facts, columns, marked, layout, isMarked } = sheet;
  const { narrow, client, cards } = layout;
  // The row is about the client that wrote last.
  const node = facts.writes?.[0]?.client;
  if (node === undefined) return null;
  const ref = `client:${node}`;
  const writes = facts.writes?.filter((write) => write.client === node) ?? [];
  return (
    <>
      <NameCard
        name={nodeName(node)}
        status={t('client')}
        look="client"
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
          <WordTile
            key={from}
            box={{ ...span, ...client }}
            narrow={narrow}
            hue={HEARD_HUES[write.heard]}
            look="outline"
            main={[heardLabel(write), shortHeardLabel(write)]}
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
