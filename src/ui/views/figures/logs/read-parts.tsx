// Draws the parts of the Logs figure for a read: the value in each store's data, the read index, and the read's progress.

import type { ReactNode } from 'react';
import { fitted, textWidth } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import type { StoreData } from '../../../../projections/pictures/figures/kit/store-data.ts';
import type { NewestRead } from '../../../../projections/pictures/figures/logs/newest-read.ts';
import {
  readAnswer,
  readHead,
  readSteps,
} from '../../../../projections/pictures/figures/logs/read-words.ts';
import { nodeName, shown } from '../../../../projections/state/format.ts';
import { Icon } from '../../../components/icon.tsx';
import { grown, type Box } from '../../../drawing/geometry.ts';
import { KeyTile } from '../../../drawing/key-tile.tsx';
import { minFontSize } from '../kit/drawing.ts';
import { NameCard } from '../kit/name-card.tsx';
import { Arrow, CenteredLabel, LabeledTile, HtmlBox, Markable, Tile } from '../kit/primitives.tsx';
import { boxOver } from './logs-layout.ts';
import type { LogsContext } from './logs-context.ts';

interface Props {
  readonly context: LogsContext;
  readonly read: NewestRead;
}

/** Draws each store's own commit index, which is what a read on that store depends on. */
export const CommitPoints = ({ context: { layout, columns }, read }: Props): ReactNode =>
  read.stores.map(({ store, commit }, at) => {
    const last = columns.findLastIndex(({ to }) => to <= commit);
    if (last < 0) return null;
    const { x, y, width, height } = boxOver(layout, [last, at]);
    const line = { x: x + width - 3, y: y - 4, width: 6, height: height + 8 };
    return <Tile key={store} {...line} hue="commit" look="solid" radius={3} />;
  });

/** Draws the value in each store's data and, if there is room, the client that is reading it. */
export function DataColumn(props: { context: LogsContext; data: StoreData }): ReactNode {
  const { context, data } = props;
  const { read } = context.facts;
  const { layout, isMarked } = context;
  const { side, narrow, heading } = layout;
  const hasArrows = read === null && !narrow;
  const x = side.x + (narrow ? 0 : hasArrows ? 76 : 14);
  const width = narrow ? side.width : 120;
  return (
    <>
      <CenteredLabel x={x + width / 2} y={heading} size={narrow ? 13 : 18} text={t('Its data')} />
      {data.stores.map(({ store, value, applied }, at) => {
        const row = layout.rows[at];
        if (row === undefined) return null;
        const box = grown({ x, width, ...row }, 0, Math.min(0, (84 - row.height) / 2));
        const isReadTarget = read !== null && store === read.attempt?.store;
        const y = box.y + box.height / 2;
        return (
          <g key={store}>
            {hasArrows && value !== null && (
              <Arrow from={{ x: side.x - 10, y }} to={{ x: x - 12, y }} hue="commit" weight={3} />
            )}
            <HtmlBox
              refs={['mark:data']}
              box={box}
              size={narrow ? 13 : 20}
              isMarked={isMarked('mark:data')}
            >
              {data.key === null || value === false ? (
                <p
                  className="logs-remark"
                  data-tone="cloth"
                  style={{ fontSize: minFontSize(narrow) }}
                >
                  {t('as of entry {applied}', { applied })}
                </p>
              ) : (
                <KeyTile
                  name={shown(data.key)}
                  value={value === null ? '–' : shown(value)}
                  state={value === null ? 'absent' : 'applied'}
                  isRow={box.height < 48}
                />
              )}
            </HtmlBox>
            {isReadTarget && !narrow && <Reader context={context} read={read} data={box} />}
          </g>
        );
      })}
    </>
  );
}

function Reader({ context: { layout, isMarked }, read, data }: Props & { data: Box }): ReactNode {
  if (read.operation === null) return null;
  const { client, outcome } = read.operation;
  const box = { ...data, x: layout.side.x + layout.side.width - 84, width: 84 };
  const y = data.y + data.height / 2;
  const store = { x: data.x + data.width + 5, y };
  const reader = { x: box.x - 5, y };
  const answer = readAnswer(read);
  const hue = answer !== null ? 'commit' : outcome === null ? 'lock' : 'fault';
  const words = answer ?? (outcome === null ? t('waiting') : t('failed'));
  const label = fitted([words], [minFontSize(false), 20], reader.x - store.x - 6);
  return (
    <Markable refs={['mark:read']}>
      <Arrow
        {...(answer === null ? { from: reader, to: store } : { from: store, to: reader })}
        hue={hue}
        weight={3}
        isDashed={answer === null}
      />
      <CenteredLabel x={(store.x + reader.x) / 2} y={y - 20} {...label} hue={hue} />
      <NameCard
        name={nodeName(client)}
        status={t('client')}
        look="follower"
        refs={[`client:${client}`]}
        box={box}
        narrow={false}
        isMarked={isMarked(`client:${client}`)}
      />
    </Markable>
  );
}

export function ReadIndex({ context: { layout, columns }, read }: Props): ReactNode {
  const span = layout.columns[columns.findIndex(({ to }) => to === read.attempt?.readIndex)];
  if (span === undefined) return null;
  const { tab, foot, narrow } = layout;
  const words = t('read index');
  const size = minFontSize(narrow) + Number(!narrow);
  const width = Math.max(span.width, textWidth(words, size, true) + 8);
  const box = { ...tab, x: span.x + (span.width - width) / 2, width };
  return (
    <Markable refs={['mark:read-index']}>
      <Tile {...box} height={foot.y - tab.y} hue="replication" look="wash" />
      <LabeledTile box={box} hue="replication" look="solid" size={size} text={words} />
    </Markable>
  );
}

const STATUS_ICONS = {
  done: { icon: 'check', tone: 'commit' },
  waiting: { icon: 'clock', tone: 'lock' },
  failed: { icon: 'close', tone: 'fault' },
} as const;

export function ReadProgress({ context: { layout, isMarked }, read }: Props): ReactNode {
  const { cards, side, client, narrow } = layout;
  if (read.operation === null) return null;
  const box = { ...client, x: cards.x, width: side.x + side.width - cards.x };
  const size = narrow ? minFontSize(true) : client.height > 130 ? 17 : 15;
  return (
    <HtmlBox
      refs={['mark:read', `client:${read.operation.client}`]}
      box={box}
      size={size}
      isMarked={isMarked('mark:read')}
    >
      <div className="logs-read">
        <b>{readHead(read)}</b>
        {readSteps(read).map(({ text, state }) => (
          <p key={text} data-tone={STATUS_ICONS[state].tone}>
            <Icon name={STATUS_ICONS[state].icon} />
            {text}
          </p>
        ))}
      </div>
    </HtmlBox>
  );
}
