// The text forms of the pictures of keys.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { orderedMap, rangeWords } from '../../../projections/pd/ordered-map.ts';
import { standingWord } from '../../../projections/raft/replica-words.ts';
import { nodeName, shown } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { sentence } from '../../components/sentence.tsx';
import { clientMapOf, type Described } from './client-map-model.ts';
import { locksOf } from './locks-model.ts';
import { readsOf } from './reads-model.ts';
import { splitsOf } from './splits-model.ts';
import { rowsOnDiskModel } from './rows-on-disk-model.ts';
import type { TextProps } from '../../drawing/view-props.ts';
import { TextBoxes, TextLines, type TextBox } from '../../drawing/text-boxes.tsx';

const boxed =
  (boxesOf: (world: World) => TextBox[]) =>
  ({ question }: TextProps): ReactNode => <TextBoxes boxes={boxesOf(question.world)} />;

const regionLine = ({ id, range, version, leader }: Described): string =>
  leader === null
    ? t('Region {id} {range}, epoch {version}', { id, range, version })
    : t('Region {id} {range}, epoch {version}, {leader} leads', {
        id,
        range,
        version,
        leader: nodeName(leader),
      });

const entryState = (state: string): string =>
  t(
    '{state, select, applied {applied} committed {committed} stored {stored} held {held} missing {missing} other {trimmed}}',
    { state },
  );

export const ClientMapText = boxed((world) => {
  const { client, cache, regions } = clientMapOf(world, 'c1');
  return [
    [
      t('{client}’s map', { client }),
      '',
      cache.length === 0 ? [t('empty')] : cache.map(regionLine),
    ],
    [t('The true map'), '', regions.map(regionLine)],
  ];
});

export const SplitsText = boxed((world) => {
  const { regions, holders } = splitsOf(world);
  return [
    ...regions.map(({ id, range, count }): TextBox => [
      t('Region {id}', { id }),
      range,
      [t('{count, plural, one {# key} other {# keys}}', { count })],
    ]),
    ...holders.map(({ name, spans }): TextBox => [
      name,
      '',
      spans.map(({ id, state }) =>
        t(
          'Region {id}: {state, select, leader {leader} follower {follower} down {down} cached {cached} other {out of date}}',
          { id, state },
        ),
      ),
    ]),
  ];
});

export const ReadsText = boxed((world) =>
  readsOf(world).rows.map(({ store, status, term, cells, data }) => [
    nodeName(store),
    t('{status}, term {term}', { status: standingWord(status), term }),
    [
      ...cells.map(({ index, text, state }) =>
        text === ''
          ? t('Entry {index}: {state}', { index, state: entryState(state) })
          : t('Entry {index}: {text}, {state}', { index, text, state: entryState(state) }),
      ),
      t('Data: {data}', { data }),
    ],
  ]),
);

export const LocksText = boxed((world) =>
  locksOf(world, world.at).cards.map(({ key, value, title, fields }) => [
    shown(key),
    value,
    [title, ...fields.map((field) => field.join(': '))],
  ]),
);

export const MapText = boxed((world) =>
  orderedMap(world).regions.map((region): TextBox => [
    t('Region {id}', { id: region.id }),
    rangeWords(region),
    region.entries.map(({ key, value }) => `${shown(key)} = ${shown(value)}`),
  ]),
);

export function RowsOnDiskText({ question: { world } }: TextProps): ReactNode {
  const { rows, safePoint } = rowsOnDiskModel(world);
  const linesOf = (key: string) =>
    rows
      .filter((row) => row.key === key)
      .map(({ suffix, value, removed }) =>
        removed
          ? t('{version}: {value} (removed)', { version: `${shown(key)}${suffix}`, value })
          : `${shown(key)}${suffix}: ${value}`,
      );
  return (
    <>
      <ul className="paper-picture">
        {[...new Set(rows.map(({ key }) => key))].map((key) => (
          <li key={key}>
            {sentence('<strong>{key}</strong>, newest first', { key: shown(key) })}
            <TextLines lines={linesOf(key)} />
          </li>
        ))}
      </ul>
      {safePoint !== null && <small>{t('The safe point is {safePoint}.', { safePoint })}</small>}
    </>
  );
}
