// A printable version of the cluster picture: a table, and a line for each client and faulty link. Unlike the grid, the
// table has a row per Region and a column per store, to suit an upright page.

import type { ReactNode } from 'react';
import { bytesOf } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import { hasManyRegions } from '../../../projections/topics/cluster/selectors.ts';
import {
  cardsOf,
  type CardModel,
  type DrawnRange,
} from '../../../projections/pictures/cluster/cards.ts';
import { overviewOf, type Overview } from '../../../projections/pictures/cluster/overview.ts';
import { rangeNames } from '../../../projections/pictures/cluster/ranges.ts';
import {
  actorLines,
  linkLines,
  logLines,
  timerLine,
} from '../../../projections/pictures/cluster/picture-text.ts';
import { tileLine } from '../../../projections/pictures/cluster/tile-words.ts';
import { topicOf } from '../../../projections/pictures/cluster/topics/all.ts';
import { overviewOn, cardsOn } from '../../../projections/pictures/cluster/topics/topic.ts';
import { showsTraffic } from '../../../projections/pictures/cluster/traffic/shows-traffic.ts';
import { TRAFFIC } from '../../../projections/pictures/cluster/traffic/traffic-topic.ts';
import { trafficText } from '../../../projections/pictures/cluster/traffic/traffic-words.ts';
import { nodeName, series } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { resolveView } from '../../../projections/pictures/views/names.ts';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import type { TextProps } from '../../drawing/view-props.ts';

/** With more ranges than this, a cell shows only its role, so that the table fits on a page. */
const MOST_WITH_KEYS = 4;
const KEYS_SHOWN = 4;
const ENTRIES_SHOWN = 3;

export function ClusterText({ question: { world, picture }, scene }: TextProps): ReactNode {
  const requested = topicOf(picture);
  const view = resolveView(picture);
  const showsAllRegions = view.view === 'weave' && !view.pins;
  const hasRates = requested ? requested.name === 'load' : showsAllRegions && showsTraffic(world);
  const topic = hasRates ? TRAFFIC : requested;
  const chosen =
    topic?.keys?.(world) ?? scene.cluster.accounts.map((key) => boundOf('txn', bytesOf(key)));
  const isAboutRaft = !topic && !view.isPlain && chosen.length === 0 && !hasManyRegions(world);
  const overview = overviewOn(topic, world, overviewOf(world, world.at, 'clients'));
  const tiles = hasRates ? 0 : overview.ranges.length > MOST_WITH_KEYS ? chosen.length : KEYS_SHOWN;
  const usualCards = cardsOf(world, world.at, {
    capacityOf: () => ({ tiles, cells: isAboutRaft ? ENTRIES_SHOWN : 0 }),
    chosen,
    inUse: overview.inUse,
    detail: 'plain',
  });
  const { ranges, cards } = cardsOn(topic, world, world.at, usualCards);
  const hasNames = !isAboutRaft || ranges.length > 1;
  const hasDashes = cards.some((card) => logLines(world, card).some(({ isOpen }) => isOpen));
  const cell = (store: string, range: DrawnRange): ReactNode => {
    const card = cards.find(
      (each) => each.store === store && each.parts.some((part) => part.range === range.startKey),
    );
    return (
      <td key={store} data-look={card?.status}>
        {card && <Replica world={world} card={card} range={range} hasTerm={isAboutRaft} />}
      </td>
    );
  };
  return (
    <div className="paper-cluster">
      <table>
        <Heads {...overview} hasNames={hasNames} />
        <tbody>
          {ranges.map((range) => (
            <tr key={range.startKey}>
              {hasNames && (
                <th scope="row">
                  <p>{rangeNames(range)[0]}</p>
                  <p>{rangeSummary(range, overview, tiles > 0)}</p>
                </th>
              )}
              {overview.groups.flatMap(({ stores }) => stores.map((store) => cell(store, range)))}
            </tr>
          ))}
        </tbody>
      </table>
      {hasDashes && <p>{t('A store does not know yet whether a dashed entry is committed.')}</p>}
      {overview.traffic && paragraphs(trafficText(overview.traffic))}
      {paragraphs([...actorLines(overview), ...linkLines(world, overview)])}
    </div>
  );
}

const paragraphs = (lines: readonly string[]): ReactNode =>
  lines.map((line, i) => <p key={i}>{line}</p>);

interface ReplicaProps {
  readonly world: World;
  readonly card: CardModel;
  readonly range: DrawnRange;
  readonly hasTerm: boolean;
}

/** Shows a replica's log, or else its keys. After a snapshot, a replica has keys but no entries. */
function Replica({ world, card, range, hasTerm }: ReplicaProps): ReactNode {
  const { term } = card;
  const log = logLines(world, card);
  const tiles = card.parts.find((part) => part.range === range.startKey)?.tiles ?? [];
  const boxes =
    log.length > 0 ? log : tiles.map((tile) => ({ words: tileLine(tile), isOpen: false }));
  return (
    <>
      <strong>
        {series([card.role, ...(hasTerm ? [t('term {term}', { term })] : []), ...card.notes])}
      </strong>
      {card.rates?.[0] && <p>{card.rates[0]}</p>}
      {paragraphs(timerLine(world, card))}
      {boxes.map(({ words, isOpen }) => (
        <p key={words} className="paper-box" data-open={isOpen || undefined}>
          {words}
        </p>
      ))}
    </>
  );
}

function rangeSummary(range: DrawnRange, { remarks, topic }: Overview, hasKeys: boolean): string {
  const facts = [
    t('Region {region}', { region: range.region }),
    topic === 'sizes' &&
      range.fill &&
      t('{count, plural, one {# key} other {# keys}}', { count: range.fill.count }),
    remarks[range.region]?.words,
    hasKeys &&
      range.more > 0 &&
      t('{count, plural, one {# key} other {# keys}} not shown', { count: range.more }),
  ];
  return series(facts.flatMap((fact) => fact || []));
}

function Heads(props: Overview & { readonly hasNames: boolean }): ReactNode {
  const { heads, groups, groupedBy, hasNames } = props;
  const stores = groups.flatMap((group) => heads.filter(({ node }) => group.stores.includes(node)));
  return (
    <thead>
      {groupedBy !== 'nothing' && (
        <tr>
          {hasNames && <td />}
          {groups
            .filter((group) => group.stores.length > 0)
            .map((group) => (
              <th key={group.stores.join()} colSpan={group.stores.length}>
                {series([group.captions[0] ?? [], group.company ?? []].flat())}
              </th>
            ))}
        </tr>
      )}
      <tr>
        {hasNames && <td />}
        {stores.map(({ node, remark }) => (
          <th key={node} scope="col">
            <strong>{nodeName(node)}</strong> {remark?.words}
          </th>
        ))}
      </tr>
    </thead>
  );
}
