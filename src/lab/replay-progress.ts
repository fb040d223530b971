// Runs a replay that takes a while: it reports how far it is, and can be canceled between two reports.

class Canceled extends Error {
  override readonly name = 'Canceled';
}

interface Watcher<Place> {
  /** Gets null when the replay is over. */
  readonly onProgress: ((place: Place | null) => Promise<void>) | undefined;
  readonly isCanceled: () => boolean;
}

/** Null if it was canceled. */
export async function withProgress<Place, Result>(
  { onProgress, isCanceled }: Watcher<Place>,
  work: (report: (place: Place) => Promise<void>) => Promise<Result>,
): Promise<Result | null> {
  try {
    return await work(async (place) => {
      await onProgress?.(place);
      if (isCanceled()) throw new Canceled();
    });
  } catch (error) {
    if (!(error instanceof Canceled)) throw error;
    return null;
  } finally {
    await onProgress?.(null);
  }
}
