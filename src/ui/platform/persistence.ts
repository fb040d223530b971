// Asks the browser not to evict Loom's data, which it may do when space runs low or, in Safari, after a week without a
// visit. Firefox shows a prompt for this, so Loom asks only once the user has something to lose.

import { create } from 'zustand';
import type { Session } from '../../browser/protocol/session-types.ts';

export const usePersistence = create<{ readonly granted: boolean }>()(() => ({ granted: false }));

let hasAsked = false;

async function query(method: 'persist' | 'persisted'): Promise<void> {
  try {
    if (await navigator.storage[method]()) usePersistence.setState({ granted: true });
  } catch {
    // Plain http and sandboxed frames have no storage manager.
  }
}

/** Checks whether persistence was granted earlier. This never prompts. */
export const checkPersistence = (): void => void query('persisted');

/** Call this after storing something that the user made. */
export function askToPersist(): void {
  if (hasAsked) return;
  hasAsked = true;
  void query('persist');
}

/** Wraps a session so that it requests persistence when the user first acts on a stored cluster. */
export function persistOnUse(session: Session): Session {
  const onUse = () => {
    if (session.state().storage.kind !== 'memory') askToPersist();
  };
  return {
    ...session,
    give: (command, mark) => session.give(command, mark).finally(onUse),
    run: (line) => session.run(line).finally(onUse),
    histories: {
      ...session.histories,
      actAt: (cut, act) => session.histories.actAt(cut, act).finally(onUse),
    },
  };
}
