// The picture of the cluster on paper: a table of Regions by stores, and a line for each client and each faulty link.

import type { ReactNode } from 'react';
import { bytesOf } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import { hasManyRegions } from '../../../projections/cluster/questions.ts';
import { openRowsOf, type Card, type OpenRow } from '../../../projections/picture/cards.ts';
import { overviewOf, type Overview } from '../../../projections/picture/overview.ts';
import { rowNames } from '../../../projections/picture/rows.ts';
import {
  actorLines,
  linkLines,
  logLines,
  tileLine,
  timerLine,
} from '../../../projections/picture/picture-text.ts';
import { topicOf } from '../../../projections/picture/topics/all.ts';
import { overviewOn, rowsOn } from '../../../projections/picture/topics/topic.ts';
import { nodeName, series } from '../../../projections/state/format.ts';
import { named } from '../../../projections/views/names.ts';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import type { TextProps } from '../../drawing/view-props.ts';

/** With more rows than this, a cell has only its role, so that the table fits a sheet. */
const MOST_WITH_KEYS = 4;
const KEYS = 4;
const ENTRIES = 3;

export function ClusterText({ question: { world, picture }, scene }: TextProps): ReactNode {
  const topic = topicOf(picture);
  const chosen =
    topic?.keys?.(world) ?? scene.cluster.accounts.map((key) => boundOf('txn', bytesOf(key)));
  const isAboutRaft =
    !topic && !named(picture).isPlain && chosen.length === 0 && !hasManyRegions(world);
  const overview = overviewOn(topic, world, overviewOf(world, world.at, null, 'clients'));
  const usual = openRowsOf(world, world.at, {
    open: overview.rows.map(({ startKey }) => startKey),
    tiles: overview.rows.length > MOST_WITH_KEYS ? chosen.length : KEYS,
    cells: isAboutRaft ? ENTRIES : 0,
    chosen,
    inUse: overview.inUse,
    detail: isAboutRaft ? 'numbers' : 'plain',
  });
  const { rows, cards } = rowsOn(topic, world, world.at, usual);
  const linesOf = (card: Card, { startKey }: OpenRow): string[] => [
    series([card.role, ...card.notes]),
    ...timerLine(world, card),
    ...card.parts.flatMap(({ row, tiles }) => (row === startKey ? tiles.map(tileLine) : [])),
    ...logLines(world, card),
  ];
  const cell = (store: string, row: OpenRow): ReactNode => {
    const card = cards.find(
      (each) => each.store === store && each.parts.some((part) => part.row === row.startKey),
    );
    return (
      <td key={store} data-look={card?.status}>
        {card && paragraphs(linesOf(card, row))}
      </td>
    );
  };
  return (
    <div className="paper-cluster">
      <table>
        <Heads {...overview} />
        <tbody>
          {rows.map((row) => (
            <tr key={row.startKey}>
              <th scope="row">{paragraphs(rowLines(row, overview))}</th>
              {overview.groups.flatMap(({ stores }) => stores.map((store) => cell(store, row)))}
            </tr>
          ))}
        </tbody>
      </table>
      {paragraphs([...actorLines(overview), ...linkLines(world, overview)])}
    </div>
  );
}

const paragraphs = (lines: readonly string[]): ReactNode =>
  lines.map((line, i) => <p key={i}>{line}</p>);

const rowLines = (row: OpenRow, { remarks }: Overview): string[] =>
  [
    rowNames(row)[0],
    t('Region {region}', { region: row.region }),
    row.size && t('{count, plural, one {# key} other {# keys}}', { count: row.size.count }),
    remarks[row.region]?.words,
    row.more > 0 && t('{count, plural, one {# key} other {# keys}} not shown', { count: row.more }),
  ].flatMap((line) => line || []);

function Heads({ heads, groups, groupedBy }: Overview): ReactNode {
  const stores = groups.flatMap((group) => heads.filter(({ node }) => group.stores.includes(node)));
  return (
    <thead>
      {groupedBy !== 'nothing' && (
        <tr>
          <td />
          {groups.map((group) => (
            <th key={group.stores.join()} colSpan={group.stores.length}>
              {series([group.captions[0] ?? [], group.company ?? []].flat())}
            </th>
          ))}
        </tr>
      )}
      <tr>
        <td />
        {stores.map(({ node, remark }) => (
          <th key={node} scope="col">
            <strong>{nodeName(node)}</strong> {remark?.words}
          </th>
        ))}
      </tr>
    </thead>
  );
}
