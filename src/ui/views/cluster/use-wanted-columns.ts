// Decides which of the grid's columns should be wide. Only the user's own choice or request, or a lesson, opens one.

import { useCallback, useMemo, useState } from 'react';
import type { Bytes } from '../../../base/bytes.ts';
import { NONE } from '../../../base/lists.ts';
import type { Overview } from '../../../projections/pictures/cluster/overview.ts';
import { rangeAt } from '../../../projections/pictures/cluster/ranges.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { showRegion, showWholeCluster } from '../../actions/table/one-region-actions.ts';
import { isEmbedScreen } from '../../navigation/opening-query.ts';
import { useDetached } from '../../state/selection/detached.ts';
import type { WantedColumns } from './grid/column-widths.ts';
import type { PictureOptions } from './parts/picture-options.ts';
import type { OpenColumns } from './parts/picture-shape.ts';
import type { Attention } from './use-attention.ts';

/** `focused` is the start key of a stripe that the keyboard has moved to. */
export function useWantedColumns(
  { ranges, inUse }: Overview,
  { region = null, regions = NONE }: PictureOptions,
  attention: Attention,
  focused: Bytes | null,
): { readonly wanted: WantedColumns; readonly openColumn: OpenColumns['openColumn'] } {
  // A dialog or an embed has no address and no shared focus, so it remembers its open column itself.
  const isLocal = useDetached() !== null || isEmbedScreen();
  const [local, setLocal] = useState<RegionId | null>(null);
  // What the last request had opened stays closed once the user closes a column, until the next request.
  const [dismissed, setDismissed] = useState<string | null>(null);
  const request = inUse.join(' ');
  const openColumn = useCallback(
    (id: RegionId | null): void => {
      if (id === null) setDismissed(request);
      if (isLocal) setLocal(id);
      else if (id === null) showWholeCluster();
      else showRegion(id);
    },
    [isLocal, request],
  );
  const wanted = useMemo(() => {
    const startsOf = (id: RegionId | null): Bytes[] =>
      ranges.filter((range) => range.region === id).map(({ startKey }) => startKey);
    const holderOf = (key: Bytes): Bytes | [] => ranges[rangeAt(ranges, key)]?.startKey ?? [];
    const relevant = [
      ...(focused === null ? [] : [focused]),
      ...regions.flatMap(startsOf),
      ...attention.keys.flatMap(holderOf),
      ...attention.regions.flatMap(startsOf),
    ];
    const requested = request === dismissed ? [] : inUse.flatMap(holderOf);
    // A cluster's only Region is not opened, because it may have one column for each kind of key.
    const hasOthers = ranges.some((range) => range.region !== ranges[0]?.region);
    return {
      opened: hasOthers ? (startsOf(local ?? region).at(-1) ?? null) : null,
      relevant,
      requested,
    };
  }, [ranges, inUse, region, regions, attention, focused, local, request, dismissed]);
  return { wanted, openColumn };
}
