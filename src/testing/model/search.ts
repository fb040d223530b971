// The model check's search. It explores all interleavings breadth first, so that the first violation found has the
// shortest trace.

import { violationOf, isWriteSkew, remember, type ModelViolation } from './invariants.ts';
import { movesOf, moveName, type ModelMove } from './moves.ts';
import type { ModelProfile } from './plan.ts';
import { initialState, keyOfState, type ModelState } from './state.ts';
import { applyMove } from './steps.ts';

export interface ModelSearchResult {
  readonly states: number;
  readonly steps: number;
  /** The number of terminal states. */
  readonly ends: number;
  /** The length of the longest explored run. */
  readonly depth: number;
  /** Whether the search was exhaustive. */
  readonly complete: boolean;
  /** The number of terminal states with write skew, which is allowed. */
  readonly skews: number;
  /** The first violation found, with the moves that lead to it, or null. */
  readonly breach: (ModelViolation & { readonly moves: readonly string[] }) | null;
}

interface Visited {
  readonly state: ModelState;
  readonly from: Visited | null;
  readonly move: ModelMove | null;
}

export function search(
  profile: ModelProfile,
  statesMax = Number.POSITIVE_INFINITY,
): ModelSearchResult {
  const first = initialState(profile);
  const seen = new Set([keyOfState(first)]);
  let frontier: Visited[] = [{ state: first, from: null, move: null }];
  const count = { steps: 0, ends: 0, depth: 0, skews: 0 };
  const { depth = Infinity } = profile;
  while (frontier.length > 0 && count.depth < depth && seen.size < statesMax) {
    const next: Visited[] = [];
    for (const visited of frontier) {
      const moves = movesOf(visited.state, profile);
      if (moves.length === 0) {
        count.ends++;
        if (isWriteSkew(visited.state, profile)) count.skews++;
      }
      for (const move of moves) {
        count.steps++;
        const moved = applyMove(visited.state, profile, move);
        const state = moved.engine === visited.state.engine ? moved : remember(moved);
        const key = keyOfState(state);
        if (seen.has(key) && state.mismatch === null) continue;
        const breach = violationOf(visited.state, state, { profile, move });
        const reached: Visited = { state, from: visited, move };
        if (breach !== null) {
          const found = { ...breach, moves: pathOf(reached) };
          return { states: seen.size, ...count, complete: false, breach: found };
        }
        seen.add(key);
        next.push(reached);
      }
    }
    frontier = next;
    count.depth++;
  }
  return { states: seen.size, ...count, complete: frontier.length === 0, breach: null };
}

function pathOf(visited: Visited): string[] {
  const names: string[] = [];
  for (let at: Visited | null = visited; at?.move; at = at.from) names.unshift(moveName(at.move));
  return names;
}
