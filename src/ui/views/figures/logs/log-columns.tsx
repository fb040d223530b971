// Draws the column annotations of the Logs figure: the entry indexes, the commit point, the majority, and the disk
// counts.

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
export function CommitBand({ sheet, children }: { sheet: LogsContext; children: ReactNode }) {
  const { facts, columns, layout } = sheet;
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

function Majority({
  sheet,
  at,
  outcome,
}: {
  sheet: LogsContext;
  at: number;
  outcome: EntryOutcome;
}) {
  const { facts, columns, layout, isSecret } = sheet;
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

function ColumnFooter({
  sheet,
  at,
  outcome,
}: {
  sheet: LogsContext;
  at: number;
  outcome: EntryOutcome;
}) {
  const { facts, layout, marked, isSecret } = sheet;
  const { narrow, foot } = layout;
  const box = boxOver(layout, [at, 0]);
  const x = box.x + box.width / 2;
  const room = box.width - 6;
  const count = outcome.disks.length;
  const counts = [
    t('on {count, plural, =0 {no disk} one {# disk} other {# disks}}', { count }),
    t('{count, plural, one {# disk} other {# disks}}', { count }),
  ];
  const most = (narrow ? 13 : 17) + (marked[at] === true ? 4 : 0);
  const disks = fitted(counts, [minFontSize(narrow), most], room);
  const { subject } = facts;
  // Name a lost write in the footer, because after a recovery it is no longer in any row.
  const lost =
    subject?.kind === 'lost' && subject.entry.index === outcome.entry.index ? subject : null;
  const words = lost
    ? [t('{write} is lost', { write: entryName(lost.entry) }), outcomeLabel(lost, facts.needed)]
    : [outcomeLabel(outcome, facts.needed), ''];
  const note = fitted(words, [minFontSize(narrow), 15], room);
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

export function ColumnFrames({ sheet }: { readonly sheet: LogsContext }) {
  const { facts, columns, marked, layout, isMarked } = sheet;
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
    const most = marked[at] === true ? (narrow ? 19 : 26) : narrow ? 13 : 18;
    const name = fitted(names, [minFontSize(narrow), most], box.width - 8);
    // Outline the majority only for the entry under discussion. If every committed entry were outlined, none would stand
    // out.
    const isOpen = outcome?.disks.length !== facts.voters;
    const isSubject = from === facts.subject?.entry.index && !isAboutRow && facts.read === null;
    const isInQuestion =
      marked[at] === true ? isOpen || isMarked('mark:majority') : isOpen && isSubject;
    return (
      <g key={from}>
        <Markable refs={[`entry:${from}`]}>
          <CenteredLabel x={centreOf(box).x} y={layout.heading} {...name} />
        </Markable>
        {outcome?.hasMajority === true && isInQuestion && (
          <Majority sheet={sheet} at={at} outcome={outcome} />
        )}
        {facts.showsCounts && outcome !== null && (
          <ColumnFooter sheet={sheet} at={at} outcome={outcome} />
        )}
      </g>
    );
  });
}
