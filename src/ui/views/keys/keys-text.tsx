// The text versions of the Keys pictures, for printed handouts.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { orderedMap, intervalNotation } from '../../../projections/topics/pd/ordered-map.ts';
import { nodeName, shown } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { sentence } from '../../components/sentence.tsx';
import { clientMapOf, type RegionDescription } from './client-map-model.ts';
import { rowsOnDiskModel } from './rows-on-disk-model.ts';
import type { TextProps } from '../../drawing/view-props.ts';
import { TextBoxes, TextLines, type TextBox } from '../../drawing/text-boxes.tsx';

const asTextBoxes =
  (boxesOf: (world: World) => TextBox[]) =>
  ({ question }: TextProps): ReactNode => <TextBoxes boxes={boxesOf(question.world)} />;

const regionLine = ({ id, range, version, leader }: RegionDescription): string =>
  leader === null
    ? t('Region {id} {range}, epoch {version}', { id, range, version })
    : t('Region {id} {range}, epoch {version}, {leader} leads', {
        id,
        range,
        version,
        leader: nodeName(leader),
      });

export const ClientMapText = asTextBoxes((world) => {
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

export const MapText = asTextBoxes((world) =>
  orderedMap(world).regions.map((region): TextBox => [
    t('Region {id}', { id: region.id }),
    intervalNotation(region),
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
