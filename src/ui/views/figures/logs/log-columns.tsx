// Draws the Logs figure's column annotations: entry indexes, the commit point, the majority and the disk counts.

import type { ReactNode } from 'react';
import { t } from '../../../../language/translate.ts';
import type { EntryOutcome } from '../../../../projections/pictures/figures/logs/entry-outcome.ts';
import type { LogsColumn } from '../../../../projections/pictures/figures/logs/logs-columns.ts';
import {
  entryName,
  outcomeLabel,
} from '../../../../projections/pictures/figures/logs/logs-labels.ts';
import { centreOf, grown } from '../../../drawing/geometry.ts';
import { fitted, textWidth } from '../../../../language/text-width.ts';
import { minFontSize, runsOf } from '../kit/drawing.ts';
import { CenteredLabel, LabeledTile, Markable, Tile } from '../kit/primitives.tsx';
import { boxOver } from './logs-layout.ts';
import type { LogsContext } from './logs-context.ts';

/** Draws the band for the committed entries behind `children` (the rows), and the commit line in front of them. */
export function CommitBand({ context, children }: { context: LogsContext; children: ReactNode }) {
  const { facts, columns, layout } = context;
  const last = columns.findLastIndex(({ to }) => to <= facts.commit);
  const isShown = last >= 0 && facts.showsCommit;
  const { tab, foot, gap, narrow } = layout;
  const cells = boxOver(layout, [0, 0], [last, 0]);
  const x = cells.x - gap / 2;
  const right = cells.x + cells.width + 2;
  const band = { x, y: tab.y, width: right - x, height: foot.y + foot.height - tab.y };
  const words = t('Committed');
  const size = minFontSize(narrow) + Number(!narrow);
  const width = Math.max(band.width, textWidth(words, size, true) + 10);
  const box = { ...tab, x: right - width, width };
  return (
    <>
      {isShown && (
        <Markable refs={['mark:committed']}>
          <Tile {...band} hue="commit" look="wash" />
          <LabeledTile box={box} hue="commit" look="solid" size={size} text={words} />
        </Markable>
      )}
      {children}
      {isShown && <Tile {...band} x={right - 3} width={3} hue="commit" look="solid" radius={1} />}
    </>
  );
}

interface ColumnProps {
  readonly context: LogsContext;
  /** The column's index. */
  readonly at: number;
  readonly outcome: EntryOutcome;
}

function Majority({ context, at, outcome }: ColumnProps) {
  const { facts, columns, layout, isSecret } = context;
  const { narrow, rowGap } = layout;
  const runs = runsOf(facts.rows.map(({ store }) => outcome.disks.includes(store)));
  const boxes = runs.map(([top, bottom]) =>
    grown(boxOver(layout, [at, top], [at, bottom]), rowGap / 2 - 1),
  );
  const [first] = boxes;
  // Show the “a majority” label only if there is room above the outline, and not if every replica has the entry.
  const top = runs[0]?.[0] ?? 0;
  const hasRoomAbove = top === 0 ? facts.read === null : columns[at]?.cells[top - 1] === null;
  const hasLabel = hasRoomAbove && outcome.disks.length < facts.voters && !isSecret;
  // When a read is shown, omit an outline that has no label, because it would explain nothing.
  if (facts.read !== null && !hasLabel) return null;
  const words = t('a majority');
  const size = minFontSize(narrow);
  const width = textWidth(words, size, true) + (narrow ? 8 : 20);
  const height = size + (layout.title === null ? 4 : 8);
  const tab = first && {
    x: centreOf(first).x - width / 2,
    y: first.y + rowGap / 2 - 2 - height,
    width,
    height,
  };
  return (
    <Markable refs={['mark:majority']}>
      {boxes.map((box) => (
        <Tile key={box.y} {...box} hue="ink" look="frame" radius={9} isMarked />
      ))}
      {tab && hasLabel && <LabeledTile box={tab} hue="ink" look="solid" size={size} text={words} />}
    </Markable>
  );
}

function ColumnFooter({ context, at, outcome }: ColumnProps) {
  const { facts, layout, marked, isSecret } = context;
  const { narrow, foot } = layout;
  const box = boxOver(layout, [at, 0]);
  const x = box.x + box.width / 2;
  const inner = box.width - 6;
  const count = outcome.disks.length;
  const counts = [
    t('on {count, plural, =0 {no disk} one {# disk} other {# disks}}', { count }),
    t('{count, plural, one {# disk} other {# disks}}', { count }),
  ];
  const maxSize = (narrow ? 13 : 17) + (marked[at] === true ? 4 : 0);
  const disks = fitted(counts, [minFontSize(narrow), maxSize], inner);
  const { subject } = facts;
  // Name a lost write in the footer, because after a recovery it is no longer in any row.
  const lost =
    subject?.kind === 'lost' && subject.entry.index === outcome.entry.index ? subject : null;
  const words = lost
    ? [t('{write} is lost', { write: entryName(lost.entry) }), outcomeLabel(lost, facts.needed)]
    : [outcomeLabel(outcome, facts.needed), ''];
  const note = fitted(words, [minFontSize(narrow), 15], inner);
  const hue = lost ? 'fault' : outcome.kind === 'committed' ? 'commit' : 'cloth';
  return (
    <>
      <CenteredLabel x={x} y={foot.y + (narrow ? 12 : 14)} {...disks} />
      {!narrow && !isSecret && facts.showsCommit && note.text !== '' && (
        <CenteredLabel
          x={x}
          y={foot.y + 38}
          {...note}
          weight={hue === 'cloth' ? 400 : 600}
          hue={hue}
        />
      )}
    </>
  );
}

/** A column shows how many disks have its entry, but only until some log compacts that entry. */
export const isCounted = ({ outcome, cells }: LogsColumn): boolean =>
  outcome !== null && !cells.some((cell) => cell?.kind === 'compacted');

export function ColumnFrames({ context }: { readonly context: LogsContext }) {
  const { facts, columns, marked, layout, isMarked } = context;
  const { narrow } = layout;
  const isAboutRow = facts.rows.some(
    ({ store, snapshot }) => snapshot !== null || isMarked(`log:${store}`),
  );
  return columns.map((column, at) => {
    const { from, to } = column;
    const outcome = isCounted(column) ? column.outcome : null;
    const box = boxOver(layout, [at, 0]);
    const names =
      from === to
        ? [t('Entry {index}', { index: from }), `${from}`]
        : [t('Entries {from}–{to}', { from, to }), `${from}–${to}`];
    const maxSize = marked[at] === true ? (narrow ? 19 : 26) : narrow ? 13 : 18;
    const name = fitted(names, [minFontSize(narrow), maxSize], box.width - 8);
    // Outline the majority only for the entry under discussion. If all committed entries had one, none would stand out.
    const isPartial = outcome?.disks.length !== facts.voters;
    const isSubject = from === facts.subject?.entry.index && !isAboutRow && facts.read === null;
    const isDiscussed =
      marked[at] === true ? isPartial || isMarked('mark:majority') : isPartial && isSubject;
    return (
      <g key={from}>
        <Markable refs={[`entry:${from}`]}>
          <CenteredLabel x={centreOf(box).x} y={layout.heading} {...name} />
        </Markable>
        {outcome?.hasMajority === true && isDiscussed && (
          <Majority context={context} at={at} outcome={outcome} />
        )}
        {facts.showsCounts && outcome !== null && (
          <ColumnFooter context={context} at={at} outcome={outcome} />
        )}
      </g>
    );
  });
}
