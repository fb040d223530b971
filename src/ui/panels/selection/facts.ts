// Defines the side panel's details for a selected entity, as plain data: a name, a state, and facts by importance.

import { t, perLanguage } from '../../../language/translate.ts';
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
  /** The main conclusion, which the panel emphasizes. */
  readonly answer?: string;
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

/** Explanations of TiKV's protocol fields. */
const meanings = perLanguage((): Readonly<Record<string, string>> => ({
  term: t('The sender’s term. In a pre-vote, the term that it would start.'),
  log_term: t(
    'The term of the entry at index. The receiver’s entry there must have the same term.',
  ),
  index: t('The entry before the new ones, or the last entry that an answer is about.'),
  commit: t('The sender’s commit index.'),
  commit_term: t('The term of the entry at the commit index.'),
  reject_hint: t('The last index where both logs may still match.'),
  request_snapshot: t(
    'The follower asks for a snapshot up to this index. 0 means that it does not.',
  ),
  context: t('The answer returns it unchanged, so that the sender knows which read was confirmed.'),
  priority: t('A peer does not vote for one with a lower priority.'),
  chunk: t('Chunk 0 is the Raft message. The others carry the data.'),
  conf_ver: t('Grows with every membership change, so that stores recognize outdated messages.'),
  version: t(
    'Grows with every split or merge, so that stores reject requests for the old borders.',
  ),
  start_ts: t('The transaction reads the data as of this timestamp.'),
  commit_ts: t('Reads from this timestamp on see the writes.'),
  primary: t('The key that decides the whole transaction: it commits when this key does.'),
}));

/** Builds a field, with its explanation if it has one. `path` may be nested, as in `region_epoch.conf_ver`. */
export const protoField = (path: string, value: FactCell): Field =>
  field(path, value, meanings()[path.slice(path.lastIndexOf('.') + 1)]);
