// Flattens a tree of causes into the indented list of steps that is shown under a “Why?” answer.

import type { RecordId } from '../../../../sim/record-id.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import type { RecordedAct } from '../../../state/acts.ts';
import { CHANCE_KINDS, ofKind, type Cause } from './cause.ts';
import type { WhyClaim } from './claims.ts';
import type { Decision } from '../../../topics/rules/decision.ts';
import type { Query } from '../../../topics/journal/search.ts';
import { headingOf } from './statements.ts';

/** One line in the list of causes under an answer. It explains the nearest line above it with a smaller `depth`. */
export interface ChainStep {
  readonly depth: number;
  readonly sentence: string;
  /** Marks a root cause as either a person's action or a random event. It is null for any other step. */
  readonly origin: 'action' | 'chance' | null;
  /** The action that the step describes, if any, so that `stepInPerspective` can name a different actor. */
  readonly act?: RecordedAct;
  /** The rule check that led to this step, if there was one. */
  readonly decision: Decision | null;
  /** The heading to show above the code of the rule in `decision`. It is empty if there is no decision. */
  readonly heading: string;
  readonly record: RecordId;
  /** The record's position in the journal. */
  readonly n: number;
  readonly at: Micros;
}

/**
 * The maximum number of steps shown under an answer. If there are more, the path to the blamed command is kept first,
 * and then the least deeply nested steps.
 */
export const CHAIN_STEPS_MAX = 40;

/** The maximum number of causes that `treeOf` visits. It is larger than the number of steps that can be shown. */
const CAUSES_MAX = 120;

/** A cause and its position in the tree. `path` lists its ancestors, starting at the top level. */
export interface PlacedCause {
  readonly cause: Cause;
  readonly path: readonly Cause[];
}

/**
 * Turns a tree of causes into steps in reading order, and collects their claims (the assertions that tests check
 * against the journal). A command that appears at the top level is not repeated further down.
 */
export function chainOf(
  query: Query,
  causes: readonly Cause[],
  blamed: number | null,
): { steps: ChainStep[]; claims: WhyClaim[] } {
  const top = new Set(ofKind(causes, 'action').map(({ record }) => record));
  const all = treeOf(causes).filter(
    ({ cause, path }) => path.length === 0 || cause.kind !== 'action' || !top.has(cause.record),
  );
  const byDepth = all.toSorted((a, b) => a.path.length - b.path.length);
  const root = byDepth.find(({ cause }) => cause.kind === 'action' && cause.record.n === blamed);
  const blamePath = all.filter((each) => each === root || root?.path.includes(each.cause));
  const kept = [...new Set([...blamePath, ...byDepth])].slice(0, CHAIN_STEPS_MAX);
  const visible = all.filter((each) => kept.includes(each));
  const steps = visible.map(({ cause, path }): ChainStep => {
    const { kind, sentence, record, act, decision } = cause;
    const chance = CHANCE_KINDS.some((each) => each === kind) ? 'chance' : null;
    return {
      depth: path.length,
      sentence,
      origin: kind === 'action' ? kind : chance,
      decision: decision ?? null,
      heading: headingOf(query, cause),
      record: record.id,
      n: record.n,
      at: record.at,
      ...(act && { act }),
    };
  });
  return { steps, claims: visible.flatMap(({ cause }) => cause.claims ?? []) };
}

/**
 * Flattens the tree into reading order. A cause shared by several branches appears only once, as close to the root as
 * possible. Actions are the exception: they appear under each cause that they explain.
 */
export function treeOf(causes: readonly Cause[]): PlacedCause[] {
  const seen = new Set<string>();
  const queue: (PlacedCause & { readonly parent: number })[] = [];
  const enqueue = (more: readonly Cause[], path: readonly Cause[], parent: number): void => {
    for (const cause of more) {
      const { kind, record, details } = cause;
      const key = JSON.stringify([kind, record.n, kind === 'action' ? parent : details]);
      if (!seen.has(key) && seen.size < CAUSES_MAX) queue.push({ cause, path, parent });
      seen.add(key);
    }
  };
  enqueue(causes, [], -1);
  // Breadth-first: the loop also visits the entries that `enqueue` appends.
  for (const [i, { cause, path }] of queue.entries()) enqueue(cause.because(), [...path, cause], i);
  const descendants = (parent: number): PlacedCause[] =>
    queue.flatMap((each, i) => (each.parent === parent ? [each, ...descendants(i)] : []));
  return descendants(-1);
}
