// Finds the keys and Regions that the user, a lesson or a “Why?” answer is focused on.

import { bytesOf, type Bytes } from '../../../base/bytes.ts';
import { NONE } from '../../../base/lists.ts';
import { keySpacesOf } from '../../../projections/pictures/cluster/replica-keys.ts';
import { isNamesake } from '../../../projections/pictures/cluster/stored-key.ts';
import type { PictureTopic } from '../../../projections/pictures/cluster/topics/topic.ts';
import { flightById } from '../../../projections/state/flights.ts';
import { txnOf } from '../../../projections/topics/transactions/transaction.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import { useModel } from '../../state/cluster/live.ts';
import { highlightShown, useScene } from '../../state/lesson/scene-store.ts';
import { useViewer, type KeyEntity } from '../../state/selection/viewer-store.ts';
import { useWhyMarks } from '../../state/selection/why-marks.ts';
import { useDetached } from '../../state/selection/detached.ts';

export interface Attention {
  readonly regions: readonly RegionId[];
  /** Encoded keys. */
  readonly keys: readonly Bytes[];
}

export const boundOfKey = ({ space, key }: KeyEntity): Bytes => boundOf(space ?? 'txn', key);

export function useAttention(requested: readonly Bytes[] = NONE, topic?: PictureTopic): Attention {
  const selection = useViewer((viewer) => viewer.selection);
  const region = useViewer((viewer) => viewer.region);
  const isDetached = useDetached() !== null;
  const highlight = useScene((scene) => (isDetached ? NONE : highlightShown(scene)));
  const explained = useWhyMarks(({ marks }) => (isDetached ? null : (marks?.region ?? null)));
  return useModel(
    (world) => {
      const highlighted = (pattern: RegExp): string[] =>
        highlight.flatMap((it) => pattern.exec(it)?.[1] ?? []);
      const txn = selection?.type === 'transaction' ? txnOf(world, selection.startTs) : null;
      const message = selection?.type === 'message' ? flightById(world, selection.id) : null;
      const spaces = (['txn', 'raw'] as const).filter((space) => keySpacesOf(world)[space]);
      const keys = [
        ...(selection?.type === 'key' ? [boundOfKey(selection)] : []),
        ...requested,
        ...(topic?.keys?.(world) ?? []),
        ...(txn?.keys ?? []).map(({ key }) => boundOf('txn', key)),
        ...highlighted(/^(?:key|lock):(.+)$/)
          .flatMap((key) => spaces.map((space) => ({ space, key: bytesOf(key) })))
          .filter((key) => !isNamesake(world, key))
          .map(({ space, key }) => boundOf(space, key)),
      ];
      const inLesson = highlighted(/^region:r(\d+)$/).map(Number);
      const regions = [explained, message?.region ?? null, region, ...inLesson];
      return { keys, regions: regions.filter((id) => id !== null) };
    },
    [selection, region, explained, highlight, requested, topic],
  );
}
