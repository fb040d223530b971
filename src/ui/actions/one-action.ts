// The commands of one action, such as Heal everything, share a notice and an Undo.

import type { GivenAt } from '../../lab/histories/histories.ts';

let together: GivenAt[] | null = null;

export async function asOneAction(give: () => Promise<void>): Promise<void> {
  together = [];
  try {
    await give();
  } finally {
    together = null;
  }
}

/** Adds a command to the action that is under way, and returns all of that action's commands so far. */
export function joinAction(given: GivenAt): GivenAt[] {
  together?.push(given);
  return together === null ? [given] : [...together];
}
