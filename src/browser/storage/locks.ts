// Ownership across threads and tabs, by the browser's Web Locks. A lock is also released when its holder's thread ends
// for any reason, which is how a crashed worker is noticed. (determinism.md#one-owner)

import { own, type OwnershipOptions } from './ownership.ts';

/** Lets a lock go; resolves at once. */
export type Release = () => void;

export interface Locks {
  /** False if the browser has no locks: then a lock that is free tells nothing of its last holder. */
  readonly exclusive: boolean;
  /** Waits for the lock and holds it. Rejects where `signal` aborts the waiting. */
  hold(name: string, signal?: AbortSignal): Promise<Release>;
  /** The names that anybody holds now. */
  held(): Promise<ReadonlySet<string>>;
}

/** The browser's locks. An insecure origin has none: there `hold` always succeeds, and only `claim` keeps other tabs out. */
export function browserLocks(): Locks {
  // The types promise it, insecure origins do not have it.
  const manager = navigator.locks as LockManager | undefined;
  return manager === undefined ? noLocks : webLocks(manager);
}

function webLocks(manager: LockManager): Locks {
  return {
    exclusive: true,
    hold: (name, signal) =>
      new Promise<Release>((granted, refused) => {
        signal?.throwIfAborted();
        // Not the manager's own way of giving up: an abort while the request is on its way to it would be overheard.
        signal?.addEventListener('abort', () => refused(new DOMException('', 'AbortError')));
        const held = () =>
          new Promise<void>((release) => {
            if (signal?.aborted === true) release();
            else granted(release);
          });
        manager.request(name, { mode: 'exclusive' }, held).catch(refused);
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
/** A tab that is just ending lets go within this time. */
export const PATIENCE_MS = 5000;
/** Without Web Locks, an owner has this long to answer. It is all that protects a tab of an earlier release. */
export const ANSWER_MS = 400;

/**
 * Takes a cluster's lock, or resolves with null if another tab has it. An owner that answers ends the wait at once; a tab that
 * is closing is waited for. `onLost` is called if the browser gives the lock to another tab.
 */
export async function claim(
  locks: Locks,
  name: string,
  onLost: () => void = () => undefined,
): Promise<Release | null> {
  const channel = new BroadcastChannel(CHANNEL);
  const giveUp = new AbortController();
  const { signal } = giveUp;
  const timer = setTimeout(() => giveUp.abort(), PATIENCE_MS);
  let owned = false;
  channel.addEventListener('message', ({ data }: MessageEvent<Record<string, string>>) => {
    if (owned && data['wanted'] === name) channel.postMessage({ owned: name });
    if (!owned && data['owned'] === name) giveUp.abort();
  });
  channel.postMessage({ wanted: name });
  const release = await (locks.exclusive
    ? locks.hold(name, signal).catch(() => null)
    : holdWithoutWebLocks(name, { signal, onLost }));
  clearTimeout(timer);
  if (release === null) {
    channel.close();
    return null;
  }
  owned = true;
  return () => {
    channel.close();
    release();
  };
}

async function holdWithoutWebLocks(
  name: string,
  options: OwnershipOptions,
): Promise<Release | null> {
  await new Promise((answered) => setTimeout(answered, ANSWER_MS));
  if (options.signal.aborted) return null;
  // A full storage cannot record an owner, but you must still be able to delete a cluster to make room.
  return own(name, options).catch(() => (options.signal.aborted ? null : () => undefined));
}
