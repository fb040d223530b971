// Runs a long replay that reports its progress and can be canceled between reports.

class Canceled extends Error {
  override readonly name = 'Canceled';
}

interface Watcher<Progress> {
  /** Called with null when the replay ends. */
  readonly onProgress: ((progress: Progress | null) => Promise<void>) | undefined;
  readonly isCanceled: () => boolean;
}

/** Runs `work` with a progress callback. Returns null if it was canceled. */
export async function withProgress<Progress, Result>(
  { onProgress, isCanceled }: Watcher<Progress>,
  work: (report: (progress: Progress) => Promise<void>) => Promise<Result>,
): Promise<Result | null> {
  try {
    return await work(async (progress) => {
      await onProgress?.(progress);
      if (isCanceled()) throw new Canceled();
    });
  } catch (error) {
    if (!(error instanceof Canceled)) throw error;
    return null;
  } finally {
    await onProgress?.(null);
  }
}
