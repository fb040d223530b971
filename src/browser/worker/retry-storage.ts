// Retries database operations after the browser has closed or deleted the databases.

import { DamagedData, isQuotaExceeded } from '../protocol/open-database.ts';

const TRIES = 5;
const RETRY_MS = 100;

/**
 * Runs `work`, and retries it a few times if it fails, because the browser may still be deleting databases. It does not
 * retry if the storage is full or a newer version of Loom wrote the data.
 */
export async function retryStorage<T>(work: () => Promise<T>): Promise<T> {
  for (let tries = 1; ; tries++)
    try {
      return await work();
    } catch (error) {
      const isFinal = isQuotaExceeded(error) || (error instanceof DamagedData && error.later);
      if (isFinal || tries === TRIES) throw error;
      await new Promise((again) => setTimeout(again, tries * RETRY_MS));
    }
}
