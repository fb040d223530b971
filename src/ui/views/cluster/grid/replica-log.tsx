// Draws the tail of a replica's log on its card, as marks or as named cells, with a line after its last committed entry.

import type { ReactNode } from 'react';
import { fitted, textWidth } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import type { LogCell as Cell } from '../../../../projections/pictures/cluster/card-log.ts';
import { logEndWords } from '../../../../projections/pictures/cluster/card-words.ts';
import type { CardModel } from '../../../../projections/pictures/cluster/cards.ts';
import { series } from '../../../../projections/state/format.ts';
import { STATE_WORDS } from '../../../../projections/topics/raft/entry-state-words.ts';
import { useScreenKind } from '../../../components/use-size.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { LogCell, LogStrip } from '../../../drawing/log-strip.tsx';
import { namesOf, styleOf } from '../parts/place.ts';
import { TWO_LINE_CELL } from './card-space.ts';

interface Props {
  readonly card: CardModel;
  readonly box: Box;
  readonly cellWidth: number;
  readonly isNamed: boolean;
  readonly selectedIndex: number | null;
  /** Whether there is room above the log to say what the commit line is. */
  readonly labelsCommit: boolean;
}

/** The alternatives for one line of a cell, from longest to shortest. */
type Wordings = readonly string[];

function linesOf(
  { state, label, lines = [], shortLabel, term = 0, beginsTerm, isDisputed }: Cell,
  isTall: boolean,
): Wordings[] {
  if (state === 'compacted') return [[t('compacted')]];
  const termLine = [t('term {term}', { term })];
  if (beginsTerm) return isTall ? [termLine, [t('begins (context: a term)')]] : [termLine];
  const oneLine = [shortLabel ?? label, ...lines.slice(0, 1)];
  if (isDisputed) return isTall ? [oneLine, termLine] : [termLine];
  return isTall ? lines.map((line) => [line]) : [oneLine];
}

const cellWords = ({ index, label, term, state, isDoomed }: Cell): string =>
  series(
    [
      t('entry {index}', { index }),
      label,
      term === undefined ? '' : t('term {term}', { term }),
      isDoomed ? t('will be overwritten') : STATE_WORDS[state](),
    ].filter(Boolean),
  );

const isHeld = (cell: Cell | undefined): boolean =>
  cell !== undefined && cell.state !== 'missing' && cell.state !== 'compacted';

export function ReplicaLog(props: Props): ReactNode {
  const { card, box, cellWidth, isNamed } = props;
  const { store, log, commit } = card;
  // On a phone, a cell that is too low for a finger leaves the tap to its card.
  const { phone } = useScreenKind();
  const canSelect = isNamed && (!phone || box.height >= 44);
  // Under traffic, a mark stands for another entry each second, and renaming it would restyle it.
  const isIdentified = card.rates === undefined;
  // All the entries that this replica has compacted share one cell, which is as wide as they were.
  const compacted = log.filter(({ state }) => state === 'compacted').length;
  const cells = log.slice(Math.max(0, compacted - 1));
  const first = log[0]?.index ?? Infinity;
  const held = log.filter(({ state }) => state !== 'missing').length;
  // The lowest two-line cells need closer lines, because their borders and padding take 4 px.
  const lineHeight =
    box.height < TWO_LINE_CELL ? undefined : `${Math.min(15, (box.height - 4) / 2)}px`;
  const committed = Math.min(held, commit - first + 1);
  return (
    <LogStrip
      className="replica-log"
      style={{ ...styleOf(box), width: log.length * cellWidth }}
      density={isNamed ? 'named' : 'marks'}
      data-names={`log:${store}`}
    >
      {cells.map((cell, i) => {
        const { index, state, isDoomed } = cell;
        const width = cellWidth * (i === 0 ? Math.max(1, compacted) : 1);
        const isButton = canSelect && isHeld(cell);
        const lines =
          isNamed && state !== 'missing' ? linesOf(cell, box.height >= TWO_LINE_CELL) : [];
        return (
          <LogCell
            // Marks keep their elements as the log moves on, because replacing them restyles the whole card.
            key={isNamed ? index : `place/${i}`}
            style={{ width, lineHeight }}
            state={isDoomed ? 'undone' : state}
            data-joins={(isNamed && isHeld(cells[i + 1])) || undefined}
            data-setup={cell.isSetup}
            data-begins={cell.beginsTerm}
            data-disputed={cell.isDisputed}
            {...(isIdentified && {
              title: cellWords(cell),
              'data-index': index,
              'data-names': namesOf(
                state !== 'missing' && `entry:${index}`,
                `entry:${store}/${index}`,
              ),
            })}
            {...(isButton && {
              isSelected: index === props.selectedIndex,
              tabIndex: -1,
              'aria-label': cellWords(cell),
            })}
            label={lines.length > 0 && <CellLines lines={lines} width={width - 5} />}
          />
        );
      })}
      {held === 0 && isNamed && <span className="log-end">{logEndWords(card.lastIndex)}</span>}
      {committed >= 0 && held > 0 && (
        <i className="commit-line" style={{ left: committed * cellWidth }} data-mark="commit-line">
          {props.labelsCommit && committed > 0 && (
            <CommitLabel x={committed * cellWidth} box={box} />
          )}
        </i>
      )}
    </LogStrip>
  );
}

/** The space between the commit line and its label. */
const LABEL_GAP = 7;

/** Stays within the log, because its background would cut into the leader's block. `x` is the commit line's place. */
function CommitLabel({ x, box }: { readonly x: number; readonly box: Box }): ReactNode {
  const label = t('committed');
  const width = textWidth(label, 14, true) + LABEL_GAP;
  if (width <= x) return <span>{label}</span>;
  return x + width <= box.width && <span data-after>{label}</span>;
}

const CellLines = ({ lines, width }: { lines: readonly Wordings[]; width: number }): ReactNode =>
  lines.map((wordings, i) => {
    const { text, size } = fitted(wordings, [12, 14], width);
    return (
      <span key={i} style={{ fontSize: size }}>
        {text}{' '}
      </span>
    );
  });
