// What the figure Logs adds for a read: the value in each store's data, the read index, and the read's progress.

import type { ReactNode } from 'react';
import { textWidth, wrapped } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import type { Read } from '../../../../projections/figures/logs/newest-read.ts';
import {
  readAnswer,
  readHead,
  readSteps,
} from '../../../../projections/figures/logs/read-words.ts';
import { nodeName, shown } from '../../../../projections/state/format.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { KeyTile } from '../../../drawing/key-tile.tsx';
import { leastType } from '../kit/drawing.ts';
import { NameCard } from '../kit/name-card.tsx';
import { Arrow, Badge, Label, Placed, Thing, Tile } from '../kit/sheet.tsx';
import { Tab } from './log-columns.tsx';
import { boxOver, fitted, grown } from './logs-layout.ts';
import type { LogsSheet } from './logs-sheet.ts';

interface Props {
  readonly sheet: LogsSheet;
  readonly read: Read;
}

/** Each store has a commit index of its own, and a read depends on that one. */
export const CommitPoints = ({ sheet: { layout, columns }, read }: Props): ReactNode =>
  read.stores.map(({ store, commit }, at) => {
    const last = columns.findLastIndex(({ to }) => to <= commit);
    if (last < 0) return null;
    const { x, y, width, height } = boxOver(layout, [last, at]);
    const line = { x: x + width - 3, y: y - 4, width: 6, height: height + 8 };
    return <Tile key={store} {...line} hue="commit" look="solid" radius={3} />;
  });

/** Where there is room, the reading client stands beside the data that it asks for. */
export function DataColumn({ sheet, read }: Props): ReactNode {
  const { layout, isMarked } = sheet;
  const { side, narrow, heading } = layout;
  const x = side.x + (narrow ? 0 : 14);
  const width = narrow ? side.width : 120;
  return (
    <>
      <Label x={x + width / 2} y={heading} size={narrow ? 13 : 18} weight={600} anchor="middle">
        {t('Its data')}
      </Label>
      {read.stores.map(({ store, value, applied }, at) => {
        const row = layout.rows[at];
        if (row === undefined) return null;
        const box = grown({ x, width, ...row }, 0, Math.min(0, (84 - row.height) / 2));
        const isAsked = store === read.attempt?.store;
        return (
          <g key={store}>
            <Thing refs={['mark:data']}>
              <Placed box={box} size={narrow ? 13 : 20} isMarked={isMarked('mark:data')}>
                {read.key === null || value === false ? (
                  <p
                    className="logs-remark"
                    data-tone="cloth"
                    style={{ fontSize: leastType(narrow) }}
                  >
                    {t('as of entry {applied}', { applied })}
                  </p>
                ) : (
                  <KeyTile
                    name={shown(read.key)}
                    value={value === null ? '–' : shown(value)}
                    state={value === null ? 'absent' : 'applied'}
                    isRow={box.height < 48}
                  />
                )}
              </Placed>
            </Thing>
            {isAsked && !narrow && <Reader sheet={sheet} read={read} data={box} />}
          </g>
        );
      })}
    </>
  );
}

function Reader({ sheet: { layout, isMarked }, read, data }: Props & { data: Box }): ReactNode {
  if (read.operation === null) return null;
  const { client, outcome } = read.operation;
  const box = { ...data, x: layout.side.x + layout.side.width - 84, width: 84 };
  const y = data.y + data.height / 2;
  const [store, reader] = [
    { x: data.x + data.width + 5, y },
    { x: box.x - 5, y },
  ];
  const answer = readAnswer(read);
  const hue = answer !== null ? 'commit' : outcome === null ? 'lock' : 'fault';
  const words = answer ?? (outcome === null ? t('waiting') : t('failed'));
  const { text, size } = fitted([words], 20, reader.x - store.x - 6, false);
  return (
    <Thing refs={['mark:read']}>
      <Arrow
        {...(answer === null ? { from: reader, to: store } : { from: store, to: reader })}
        hue={hue}
        weight={3}
        isDashed={answer === null}
      />
      <Label
        x={(store.x + reader.x) / 2}
        y={y - 20}
        size={size}
        weight={600}
        anchor="middle"
        hue={hue}
        ink="hue"
      >
        {text}
      </Label>
      <NameCard
        name={nodeName(client)}
        status={t('client')}
        look="client"
        refs={[`client:${client}`]}
        box={box}
        narrow={false}
        isMarked={isMarked(`client:${client}`)}
      />
    </Thing>
  );
}

export function ReadIndex({ sheet: { layout, columns }, read }: Props): ReactNode {
  const span = layout.columns[columns.findIndex(({ to }) => to === read.attempt?.readIndex)];
  if (span === undefined) return null;
  const { tab, foot, narrow } = layout;
  const words = t('read index');
  const size = leastType(narrow) + Number(!narrow);
  const width = Math.max(span.width, textWidth(words, size, true) + 8);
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
      <Tile {...box} hue="cloth" look="outline" radius={7} isMarked={isMarked('mark:read')} />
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
