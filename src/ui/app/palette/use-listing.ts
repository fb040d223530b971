// Provides the palette's rows for the current input, and keeps them in sync with the cluster while it is open.

import { useEffect, useMemo, useState } from 'react';
import { useCommandLog } from '../../actions/command-log.ts';
import { actionsOn, allActions, watchActions } from '../../actions/table/action-table.ts';
import { entityOf } from '../../state/selection/entities.ts';
import { reportFailure, useViewer } from '../../state/selection/viewer-store.ts';
import type { Live } from '../../state/cluster/live.ts';
import {
  isPlainlyLine,
  listingFor,
  type PaletteQuery,
  type SearchLibrary,
  type Listing,
} from './rows.ts';
import { throttled } from '../../clock/timers.ts';

export interface PaletteContext {
  readonly live: Live;
  /** True outside the workbench, where the palette is mainly a search field. */
  readonly isSearch: boolean;
  readonly hasCluster: boolean;
}

export type TypedInput = Pick<PaletteQuery, 'text' | 'cursor' | 'unfolded'>;

/** The minimum time between row updates while the simulation runs, which keeps the rows readable. */
const REFRESH_MS = 500;

const loadLibrary = async (onLessons?: (library: SearchLibrary) => void): Promise<SearchLibrary> =>
  (await import('./library.ts')).openLibrary(onLessons);

function listingNow(
  context: PaletteContext,
  typed: TypedInput,
  library: SearchLibrary | null,
): Listing {
  const { live, isSearch, hasCluster } = context;
  const isEmpty = typed.text.trim() === '';
  const entity = entityOf(useViewer.getState().selection);
  const hasActions = hasCluster && !(isSearch && isEmpty);
  return listingFor({
    ...typed,
    isSearch,
    library,
    world: hasCluster ? live.source.world : null,
    actions: hasActions ? allActions(live, typed.text) : [],
    selected: hasActions && entity !== null ? actionsOn(live, entity) : [],
  });
}

/** The rows for a line entered before the lessons had loaded. Waits for them only if they could change the default row. */
export async function settledListing(context: PaletteContext, text: string): Promise<Listing> {
  const typed = { text, cursor: text.length, unfolded: [] };
  const quick = listingNow(context, typed, null);
  return quick.defaultRowId === null ? listingNow(context, typed, await loadLibrary()) : quick;
}

/** Returns the palette's rows. `isLoading` is true while more may still be added. */
export function useListing(
  context: PaletteContext,
  typed: TypedInput,
): Listing & { readonly isLoading: boolean } {
  const { live, isSearch, hasCluster } = context;
  const [library, setLibrary] = useState<SearchLibrary | null>(null);
  const [revision, setRevision] = useState(0);
  const { text } = typed;
  const world = hasCluster ? live.source.world : null;
  const needsLibrary = text.trim() === '' ? isSearch : !isPlainlyLine(text, world);
  useEffect(() => {
    const onLessons = (first: SearchLibrary): void => setLibrary((now) => now ?? first);
    if (needsLibrary) loadLibrary(onLessons).then(setLibrary, reportFailure);
  }, [needsLibrary]);
  useEffect(() => {
    const refresh = (): void => {
      throttle.cancel();
      setRevision((count) => count + 1);
    };
    const throttle = throttled(refresh);
    const scheduleRefresh = (): void => throttle.request(REFRESH_MS);
    const stops = [watchActions(live, scheduleRefresh), useCommandLog.subscribe(refresh)];
    return () => {
      throttle.cancel();
      for (const stop of stops) stop();
    };
  }, [live]);
  const listing = useMemo(
    () => ({ ...listingNow(context, typed, library), revision }),
    [context, typed, library, revision],
  );
  return { ...listing, isLoading: needsLibrary && (library?.searchManual ?? null) === null };
}
