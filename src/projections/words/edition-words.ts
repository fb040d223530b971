// What it means that a history began with an earlier edition of the engine.

import { lackedBy } from '../../tikv/editions.ts';

/** Null for an edition that lacks nothing. */
export function editionWords(edition: number): string | null {
  const lacked = lackedBy(edition);
  if (lacked.length === 0) return null;
  return `Loom replays it as it happened then, without the rules that were added since: ${lacked.join(', ')}. Type rules and a name in the console to read one.`;
}
