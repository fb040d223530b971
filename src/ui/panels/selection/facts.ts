// Defines the side panel's details for a selected entity, as plain data: a name, a state, and facts by importance.

import { t } from '../../../language/translate.ts';
import { duration, nodeName } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { txnLabel } from '../../../projections/topics/transactions/txn-words.ts';
import { SETTINGS, type SettingName } from '../../../tikv/config.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import type { Selection } from '../../state/selection/viewer-store.ts';

/** Plain text, or a link that selects another entity and puts its `region` in focus. */
export type FactCell =
  | string
  | { readonly words: string; readonly to: Selection; readonly region?: RegionId };

export interface Field {
  /** The field's label, which is TiKV's own name for it if there is one. */
  readonly name: string;
  readonly value: FactCell;
  /** An explanation, given only if the name is not self-explanatory. */
  readonly means?: string | undefined;
  /** TiKV's default value, if Loom uses a scaled one. */
  readonly real?: string | undefined;
}

export interface FieldList {
  readonly title?: string | undefined;
  readonly fields: readonly Field[];
}

export interface FactTable {
  readonly title?: string;
  /** The column headers. */
  readonly heads: readonly FactCell[];
  readonly rows: readonly (readonly FactCell[])[];
  /** The number of omitted rows. */
  readonly more?: number;
}

export interface SelectionFacts {
  readonly title: string;
  readonly state: string;
  readonly remark?: string | null;
  readonly parts: readonly (FieldList | FactTable)[];
  /** The ids of related general actions, such as the figures that explain the entity. */
  readonly links?: readonly string[];
}

export const field = (name: string, value: FactCell, means?: string, real?: string): Field => ({
  name,
  value,
  means,
  real,
});

export const ROWS_SHOWN = 8;

/** Builds the first few rows of a list that may have hundreds of items. */
export const firstRows = <Item>(
  items: readonly Item[],
  row: (item: Item) => FactCell[],
): Pick<FactTable, 'rows' | 'more'> => ({
  rows: items.slice(0, ROWS_SHOWN).map(row),
  more: Math.max(0, items.length - ROWS_SHOWN),
});

export const toNode = (node: NodeId, words: string = nodeName(node)): FactCell => ({
  words,
  to: { type: 'node', node },
});

export const toRegion = (region: RegionId): FactCell => ({
  words: t('Region {region}', { region }),
  to: { type: 'region', region },
  region,
});

export const toLink = (from: NodeId, to: NodeId): FactCell => ({
  words: t('{from} to {to}', { from: nodeName(from), to: nodeName(to) }),
  to: { type: 'link', from, to },
});

export const toEntry = (region: RegionId, index: number): FactCell => ({
  words: t('Entry {index, number}', { index }),
  to: { type: 'entry', index },
  region,
});

export const toTransaction = (world: World, startTs: number): FactCell => ({
  words: t('Transaction {name}', { name: txnLabel(world, startTs) }),
  to: { type: 'transaction', startTs },
});

/** Returns TiKV's default for a setting, if Loom's differs. */
export function tikvDefaultOf(name: SettingName): string | undefined {
  const setting = SETTINGS[name];
  if (setting.teach === setting.tikv || typeof setting.tikv === 'boolean') return undefined;
  return setting.unit === 'ms' ? duration(setting.tikv * 1000) : String(setting.tikv);
}
