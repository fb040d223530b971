// Runs a long replay that reports its progress and can be canceled between reports.

class Canceled extends Error {
  override readonly name = 'Canceled';
}

interface Watcher<Place> {
  /** Called with null when the replay ends. */
  readonly onProgress: ((place: Place | null) => Promise<void>) | undefined;
  readonly isCanceled: () => boolean;
}

/** Runs `work` with a progress callback. Returns null if it was canceled. */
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
