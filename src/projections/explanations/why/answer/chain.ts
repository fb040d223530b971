// Flattens a tree of causes into the steps that are shown under an answer.

import type { RecordId } from '../../../../sim/record-id.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import type { Act } from '../../../state/acts.ts';
import { CHANCE_KINDS, ofKind, type Cause } from './cause.ts';
import type { Claim } from './claims.ts';
import type { Decision } from '../../../topics/rules/decision.ts';

/** One line of a chain. It explains the nearest line above it that is less deep. */
export interface Step {
  readonly depth: number;
  readonly sentence: string;
  /** Set for a cause that needs no further cause. */
  readonly origin: 'action' | 'chance' | null;
  /** The facts of a step that says who acted, from which `stepInVoice` writes it again. */
  readonly act?: Act;
  /** The decision of a rule that this step rests on. */
  readonly decision: Decision | null;
  readonly record: RecordId;
  /** The record's place in the journal. */
  readonly n: number;
  readonly at: Micros;
}

/** A chain is cut here. It keeps the way to the command that is blamed, and then what lies nearest to the question. */
export const STEPS_MAX = 40;

/** The search looks further than a chain shows. */
const CAUSES_MAX = 120;

/** A cause, with the causes above it from the question down. */
export interface Placed {
  readonly cause: Cause;
  readonly path: readonly Cause[];
}

/** The tree in reading order, and what its steps claim. A command at the top is not told again further down. */
export function chainOf(
  causes: readonly Cause[],
  blamed: number | null,
): { steps: Step[]; claims: Claim[] } {
  const top = new Set(ofKind(causes, 'action').map(({ record }) => record));
  const all = treeOf(causes).filter(
    ({ cause, path }) => path.length === 0 || cause.kind !== 'action' || !top.has(cause.record),
  );
  const byDepth = all.toSorted((a, b) => a.path.length - b.path.length);
  const root = byDepth.find(({ cause }) => cause.kind === 'action' && cause.record.n === blamed);
  const way = all.filter((each) => each === root || root?.path.includes(each.cause));
  const kept = [...new Set([...way, ...byDepth])].slice(0, STEPS_MAX);
  const told = all.filter((each) => kept.includes(each));
  const steps = told.map(({ cause: { kind, sentence, record, act, decision }, path }): Step => ({
    depth: path.length,
    sentence,
    origin: kind === 'action' ? kind : CHANCE_KINDS.some((each) => each === kind) ? 'chance' : null,
    decision: decision ?? null,
    record: record.id,
    n: record.n,
    at: record.at,
    ...(act && { act }),
  }));
  return { steps, claims: told.flatMap(({ cause }) => cause.claims ?? []) };
}

/** In reading order. A cause that several steps share is given once, nearest to the question. Only actions are repeated. */
export function treeOf(causes: readonly Cause[]): Placed[] {
  const seen = new Set<string>();
  const queue: (Placed & { readonly parent: number })[] = [];
  const grow = (more: readonly Cause[], path: readonly Cause[], parent: number): void => {
    for (const cause of more) {
      const { kind, record, details } = cause;
      const key = JSON.stringify([kind, record.n, kind === 'action' ? parent : details]);
      if (!seen.has(key) && seen.size < CAUSES_MAX) queue.push({ cause, path, parent });
      seen.add(key);
    }
  };
  grow(causes, [], -1);
  // The loop also visits what `grow` adds to the queue.
  for (const [i, { cause, path }] of queue.entries()) grow(cause.because(), [...path, cause], i);
  const below = (parent: number): Placed[] =>
    queue.flatMap((each, i) => (each.parent === parent ? [each, ...below(i)] : []));
  return below(-1);
}
