// Uses the browser's Web Locks to establish ownership across threads and tabs. A lock is also released when its holder's
// thread ends for any reason, which is how a crashed worker is detected. (determinism.md#one-owner)

import { acquireOwnership, type OwnershipOptions } from './ownership.ts';

/** Releases a lock immediately. */
export type Release = () => void;

export interface Locks {
  /** False if the browser has no Web Locks, in which case a free lock does not prove that its last holder is gone. */
  readonly exclusive: boolean;
  /** Waits for the lock and holds it. Rejects if `signal` aborts the wait. */
  hold(name: string, signal?: AbortSignal): Promise<Release>;
  /** The names of all locks that are currently held. */
  held(): Promise<ReadonlySet<string>>;
}

/** Returns the browser's Web Locks. An insecure origin has none, in which case only `claim` keeps other tabs out. */
export function browserLocks(): Locks {
  // The DOM types say that this always exists, but it is missing on insecure origins.
  const manager = navigator.locks as LockManager | undefined;
  return manager === undefined ? noLocks : webLocks(manager);
}

function webLocks(manager: LockManager): Locks {
  return {
    exclusive: true,
    hold: (name, signal) =>
      new Promise<Release>((resolve, reject) => {
        signal?.throwIfAborted();
        // Do not use the lock manager's own `signal` option, which misses an abort while the request is in flight.
        signal?.addEventListener('abort', () => reject(new DOMException('', 'AbortError')));
        const onGranted = () =>
          new Promise<void>((release) => {
            if (signal?.aborted === true) release();
            else resolve(release);
          });
        manager.request(name, { mode: 'exclusive' }, onGranted).catch(reject);
      }),
    async held() {
      const { held = [] } = await manager.query();
      return new Set(held.map((lock) => lock.name ?? ''));
    },
  };
}

export const noLocks: Locks = {
  exclusive: false,
  hold: () => Promise.resolve(() => undefined),
  held: () => Promise.resolve(new Set()),
};

const CHANNEL = 'loom';
/** How long `claim` waits for a lock by default. A tab that is closing usually releases its lock much sooner. */
export const CLAIM_TIMEOUT_MS = 5000;
/** How long to wait for the owning tab's reply without Web Locks. Older releases have no other way to detect an owner. */
export const ANSWER_MS = 400;

const RETRY_MS = 1000;

/**
 * `owned` means that another tab confirmed that it owns the cluster. `unanswered` means only that the request timed out:
 * the holder may be closing, busy or asleep, or the browser may be slow.
 */
export type LockClaim =
  | { readonly status: 'granted'; readonly release: Release }
  | { readonly status: 'owned' | 'unanswered' };

interface ClaimOptions {
  /** Called if the browser later gives the lock to another tab. */
  readonly onLost?: (() => void) | undefined;
  /** Aborts the wait. If given, it replaces the default timeout. */
  readonly signal?: AbortSignal | undefined;
}

/** Acquires a cluster's lock, but gives up as soon as another tab replies that it owns the cluster. */
export async function claim(
  locks: Locks,
  name: string,
  { onLost = () => undefined, signal: timeout }: ClaimOptions = {},
): Promise<LockClaim> {
  const channel = new BroadcastChannel(CHANNEL);
  const giveUp = new AbortController();
  const { signal } = giveUp;
  const stopWaiting = (): void => giveUp.abort('unanswered');
  const timer = timeout === undefined ? setTimeout(stopWaiting, CLAIM_TIMEOUT_MS) : undefined;
  timeout?.addEventListener('abort', stopWaiting);
  let isOwner = false;
  channel.addEventListener('message', ({ data }: MessageEvent<Record<string, string>>) => {
    if (isOwner && data['wanted'] === name) channel.postMessage({ owned: name });
    if (!isOwner && data['owned'] === name) giveUp.abort('owned');
  });
  const ask = (): void => channel.postMessage({ wanted: name });
  ask();
  // Keep asking who owns the lock, because another waiting tab may acquire it after the first request was sent.
  const asking = setInterval(ask, RETRY_MS);
  const release = await (locks.exclusive
    ? holdWithRetries(locks, name, signal)
    : holdWithoutWebLocks(name, { signal, onLost }));
  clearTimeout(timer);
  clearInterval(asking);
  if (release === null) {
    channel.close();
    return { status: signal.reason === 'unanswered' ? 'unanswered' : 'owned' };
  }
  isOwner = true;
  return {
    status: 'granted',
    release() {
      channel.close();
      release();
    },
  };
}

/** Retries the lock request until `signal` aborts, because a failed request does not mean that another tab holds the lock. */
async function holdWithRetries(
  locks: Locks,
  name: string,
  signal: AbortSignal,
): Promise<Release | null> {
  for (;;) {
    const release = await locks.hold(name, signal).catch(() => null);
    if (release !== null || signal.aborted) return release;
    await new Promise((again) => setTimeout(again, RETRY_MS));
  }
}

async function holdWithoutWebLocks(
  name: string,
  options: OwnershipOptions,
): Promise<Release | null> {
  await new Promise((answered) => setTimeout(answered, ANSWER_MS));
  if (options.signal.aborted) return null;
  // If storage is too full to record an owner, proceed anyway, so that the user can still delete a cluster to free space.
  return acquireOwnership(name, options).catch(() =>
    options.signal.aborted ? null : () => undefined,
  );
}
