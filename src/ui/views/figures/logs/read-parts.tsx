// What the figure Logs adds for a read: the value in each store's data, the read index, and the read's progress.

import type { ReactNode } from 'react';
import { textWidth, wrapped } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import type { Read } from '../../../../projections/figures/logs/newest-read.ts';
import { readHead, dataWords, readSteps } from '../../../../projections/figures/logs/read-words.ts';
import { leastType } from '../kit/drawing.ts';
import { Badge, Label, Thing, Tile } from '../kit/sheet.tsx';
import { WordTile } from './log-cells.tsx';
import { Tab } from './log-columns.tsx';
import { fitted } from './logs-layout.ts';
import type { LogsSheet } from './logs-sheet.ts';

interface Props {
  readonly sheet: LogsSheet;
  readonly read: Read;
}

export function DataColumn({ sheet: { layout, isMarked }, read }: Props): ReactNode {
  const { side, narrow, heading } = layout;
  return (
    <>
      <Label
        x={side.x + side.width / 2}
        y={heading}
        size={narrow ? 13 : 18}
        weight={600}
        anchor="middle"
      >
        {t('Its data')}
      </Label>
      {read.stores.map((each, at) => {
        const band = layout.rows[at];
        const isAsked = each.store === read.attempt?.store;
        return (
          band && (
            <WordTile
              key={each.store}
              box={{ ...side, ...band }}
              narrow={narrow}
              hue={isAsked ? 'replication' : 'ink'}
              look={isAsked ? 'soft' : 'outline'}
              main={[dataWords(read, each)]}
              note={isAsked ? [t('the read goes here'), t('read here')] : []}
              refs={['mark:data']}
              isLarge={false}
              isMarked={isMarked('mark:data')}
            />
          )
        );
      })}
    </>
  );
}

export function ReadIndex({ sheet: { layout, columns }, read }: Props): ReactNode {
  const span = layout.columns[columns.findIndex(({ to }) => to === read.attempt?.readIndex)];
  if (span === undefined) return null;
  const { tab, foot, gap, narrow } = layout;
  const words = t('read index');
  const size = leastType(narrow) + Number(!narrow);
  const width = Math.max(span.width + gap / 2, textWidth(words, size, true) + 8);
  const box = { ...tab, x: span.x + (span.width - width) / 2, width };
  return (
    <Thing refs={['mark:read-index']}>
      <Tile {...box} height={foot.y - tab.y} hue="replication" look="wash" />
      <Tab box={box} hue="replication" size={size}>
        {words}
      </Tab>
    </Thing>
  );
}

const SIGNS = {
  done: { icon: 'check', hue: 'commit' },
  waiting: { icon: 'clock', hue: 'lock' },
  failed: { icon: 'close', hue: 'fault' },
} as const;

export function ReadProgress({ sheet: { layout, isMarked }, read }: Props): ReactNode {
  const { cards, side, client, narrow } = layout;
  if (read.operation === null) return null;
  const width = side.x + side.width - cards.x;
  const pad = narrow ? 8 : 18;
  const size = narrow ? leastType(true) : client.height > 130 ? 17 : 15;
  const indent = pad + size + 10;
  const lines = readSteps(read).flatMap(({ text, state }) =>
    wrapped(text, size + 0.5, width - indent - pad).map((words, i) => ({
      words,
      state,
      isFirst: i === 0,
    })),
  );
  const pitch = Math.min(size * 1.9, client.height / (lines.length + 1.4));
  const yOf = (line: number): number => client.y + pitch * (line + 0.7);
  const head = fitted([readHead(read)], size + 2, width - 2 * pad, narrow);
  const box = { x: cards.x, y: client.y, width, height: pitch * (lines.length + 1.4) };
  return (
    <Thing refs={['mark:read', `client:${read.operation.client}`]}>
      <Tile {...box} hue="ink" look="outline" radius={7} isMarked={isMarked('mark:read')} />
      <Label x={box.x + pad} y={yOf(0)} size={head.size} weight={600}>
        {head.text}
      </Label>
      {lines.map(({ words, state, isFirst }, i) => (
        <g key={i}>
          {isFirst && (
            <Badge
              x={box.x + pad + size / 2}
              y={yOf(i + 1)}
              radius={size * 0.6}
              {...SIGNS[state]}
            />
          )}
          <Label
            x={box.x + indent}
            y={yOf(i + 1)}
            size={size}
            weight={state === 'waiting' ? 600 : 400}
            hue={state === 'waiting' ? 'lock' : 'ink'}
            ink="hue"
          >
            {words}
          </Label>
        </g>
      ))}
    </Thing>
  );
}
