// Flattens a tree of causes into the steps that are shown under an answer.

import type { RecordId } from '../../sim/record-id.ts';
import type { Micros } from '../../tikv/ids.ts';
import type { Act } from '../state/acts.ts';
import type { Cause, CauseKind, ChanceKind } from './cause.ts';
import type { Claim } from './claims.ts';

/** A cause that needs no further cause. */
type Origin = 'action' | 'chance';

/** One line of a chain. It explains the nearest line above it that is less deep. */
export interface Step {
  readonly depth: number;
  readonly sentence: string;
  readonly origin: Origin | null;
  /** The facts of a step that says who acted, from which `stepInVoice` writes it again. */
  readonly act?: Act;
  readonly record: RecordId;
  /** The record's place in the journal. */
  readonly n: number;
  readonly at: Micros;
}

/** A chain is cut here. It is filled level by level, so what is cut is what lies farthest back. */
export const STEPS_MAX = 40;

const ORIGINS: Readonly<Partial<Record<CauseKind, Origin>>> = {
  action: 'action',
  'timeout-drawn': 'chance',
  'split-vote': 'chance',
  'messages-lost': 'chance',
  'first-pd-election': 'chance',
} satisfies Record<'action' | ChanceKind, Origin>;

export interface Branch {
  readonly cause: Cause;
  readonly branches: Branch[];
}

/** The tree in reading order, and what its steps claim. */
export function chainOf(causes: readonly Cause[]): { steps: Step[]; claims: Claim[] } {
  const tree = treeOf(causes, STEPS_MAX);
  return { steps: stepsOf(tree, 0), claims: claimsOf(tree) };
}

const claimsOf = (branches: readonly Branch[]): Claim[] =>
  branches.flatMap(({ cause, branches: inner }) => [...(cause.claims ?? []), ...claimsOf(inner)]);

/** A cause that several steps share is given once, under the step nearest to the question. Only actions are repeated. */
export function treeOf(causes: readonly Cause[], most: number): Branch[] {
  const seen = new Set<string>();
  const queue: Branch[] = [];
  const grow = (more: readonly Cause[], parent: number): Branch[] =>
    more.flatMap((cause) => {
      const { kind, record, details } = cause;
      const key = JSON.stringify([kind, record.n, kind === 'action' ? parent : details]);
      if (seen.has(key) || seen.size === most) return [];
      seen.add(key);
      queue.push({ cause, branches: [] });
      return queue.slice(-1);
    });
  const top = grow(causes, -1);
  // The loop also visits what `grow` adds to the queue.
  for (const [i, { cause, branches }] of queue.entries())
    branches.push(...grow(cause.because(), i));
  return top;
}

const stepsOf = (branches: readonly Branch[], depth: number): Step[] =>
  branches.flatMap(({ cause: { kind, sentence, record, act }, branches: inner }) => [
    {
      depth,
      sentence,
      origin: ORIGINS[kind] ?? null,
      record: record.id,
      n: record.n,
      at: record.at,
      ...(act && { act }),
    },
    ...stepsOf(inner, depth + 1),
  ]);
