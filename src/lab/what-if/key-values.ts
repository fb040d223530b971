// Reads every key's value in two histories as a client would see it, and pairs them up for the “What if” comparison.

import type { Bytes } from '../../base/bytes.ts';
import { t } from '../../language/translate.ts';
import { versionsNow } from '../../projections/topics/transactions/key-lookup.ts';
import { versionsGap } from '../../projections/topics/pd/ordered-map.ts';
import { settledRead } from '../../projections/topics/transactions/read-at.ts';
import { shown } from '../../projections/state/format.ts';
import type { World } from '../../projections/state/world.ts';
import type { KeySpace } from '../../tikv/raftstore/key-space.ts';

export interface KeyContent {
  readonly space: KeySpace;
  readonly key: Bytes;
  /** The value, or null if there is none. For a locked key, it is what a reader gets after resolving the lock. */
  readonly value: Bytes | null;
  readonly locked: boolean;
}

/** One key in both histories: `yours` is the original run, and `other` is the changed one. */
export interface KeyPair {
  readonly space: KeySpace;
  /** The key's display name. A raw key is labeled as raw if a transactional key has the same name. */
  readonly name: string;
  readonly yours: KeyContent;
  readonly other: KeyContent;
}

const idOf = (space: KeySpace, key: Bytes): string => `${space} ${key}`;

function dataOf(world: World): Map<string, KeyContent> {
  const raw = Object.values(world.regions).flatMap(({ data }) =>
    data.map(([key, value]): KeyContent => ({ space: 'raw', key, value, locked: false })),
  );
  const txn = versionsNow(world).map((versions): KeyContent => {
    const { value } = settledRead(world, versions, Number.MAX_SAFE_INTEGER);
    return { space: 'txn', key: versions.key, value, locked: versions.lock !== null };
  });
  return new Map([...raw, ...txn].map((datum) => [idOf(datum.space, datum.key), datum]));
}

/** Checks whether any state has too many transactional keys to track them all, in which case a missing key may still exist. */
export const isPartial = (...worlds: readonly World[]): boolean =>
  worlds.some((world) => versionsGap(world) !== null);

/** Pairs up the keys of two histories in sorted order, skipping any that may be untracked in one of them. */
export function keyPairs(yourWorld: World, otherWorld: World): KeyPair[] {
  const yours = dataOf(yourWorld);
  const other = dataOf(otherWorld);
  const partial = isPartial(yourWorld, otherWorld);
  return [...new Map([...yours, ...other])]
    .filter(([id, { space }]) => !partial || space === 'raw' || (yours.has(id) && other.has(id)))
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([id, { space, key }]) => {
      const none = { space, key, value: null, locked: false };
      const hasBothKinds =
        space === 'raw' && [yours, other].some((data) => data.has(idOf('txn', key)));
      const name = hasBothKinds ? t('{key} (raw)', { key: shown(key) }) : shown(key);
      return { space, name, yours: yours.get(id) ?? none, other: other.get(id) ?? none };
    });
}
