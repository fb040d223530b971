// Placement rules: how many replicas of which role a Region has, and on which stores. One rule is always there, for
// `max-replicas` voters anywhere; people add groups of their own, for all keys or some.
// (PD: pkg/schedule/placement/{rule,rule_list,label_constraint}.go)

import type { Bytes } from '../../base/bytes.ts';
import type { StoreLabel } from './message.ts';

/** A voter may lead or follow; a leader and a follower have to. */
export type RuleRole = 'voter' | 'leader' | 'follower' | 'learner';

export interface LabelConstraint extends StoreLabel {
  readonly op: 'in' | 'notIn';
}

export interface PlacementRule {
  readonly role: RuleRole;
  readonly count: number;
  /** A store has to meet all of them. */
  readonly constraints: readonly LabelConstraint[];
}

export interface KeyRange {
  readonly startKey: Bytes;
  /** Empty: no end. */
  readonly endKey: Bytes;
}

/** Rules that are set and removed together, for the keys of a range. Keys are encoded ones. */
export interface RuleGroup extends KeyRange {
  readonly id: string;
  readonly rules: readonly PlacementRule[];
}

/** Regions in this range stay where they are: PD repairs them, and no more. (PD: the label schedule=deny of a range) */
export interface PinnedRange extends KeyRange {
  readonly id: string;
}

/** Where replicas should be, as people have set it. */
export interface Placement {
  readonly maxReplicas: number;
  /** From the widest place to the narrowest. */
  readonly locationLabels: readonly string[];
  /** The label in which two replicas must differ; empty: none. */
  readonly isolationLevel: string;
  readonly rules: readonly RuleGroup[];
  /** Missing if there are none. */
  readonly pinned?: readonly PinnedRange[];
}

const isBefore = (key: Bytes, end: Bytes): boolean => end === '' || key < end;
export const overlap = (a: KeyRange, b: KeyRange): boolean =>
  isBefore(a.startKey, b.endKey) && isBefore(b.startKey, a.endKey);

export const isPinned = ({ pinned = [] }: Placement, region: KeyRange): boolean =>
  pinned.some((range) => overlap(range, region));

/** The bounds of ranges inside a Region: PD splits there, because a Region has one set of rules and labels. In order. */
export function boundsInside(ranges: readonly KeyRange[], region: KeyRange): Bytes[] {
  const bounds = ranges.flatMap(({ startKey, endKey }) => [startKey, endKey]);
  const inside = bounds.filter((key) => key > region.startKey && isBefore(key, region.endKey));
  return [...new Set(inside)].toSorted();
}

/**
 * The rules of a Region. Where people say who votes, the default rule does not hold; learners come on top. Empty: the
 * Region has to be split first. (In PD a group says itself whether it overrides others.)
 */
export function rulesOf(
  groups: readonly RuleGroup[],
  region: KeyRange,
  maxReplicas: number,
): readonly PlacementRule[] {
  if (boundsInside(groups, region).length > 0) return [];
  const own = groups.filter((group) => overlap(group, region)).flatMap(({ rules }) => rules);
  if (own.some(({ role }) => role !== 'learner')) return own;
  return [{ role: 'voter', count: maxReplicas, constraints: [] }, ...own];
}

/** Why these groups cannot hold together; null if they can. (checkApplyRules) */
export function groupsProblem(groups: readonly RuleGroup[]): string | null {
  for (const startKey of ['', ...groups.map((group) => group.startKey)]) {
    const point = { startKey, endKey: `${startKey}\0` };
    const there = groups.filter((group) => overlap(group, point));
    const rules = there.flatMap((group) => group.rules);
    const count = (...roles: RuleRole[]) =>
      rules.reduce((sum, rule) => sum + (roles.includes(rule.role) ? rule.count : 0), 0);
    const names = there.map(({ id }) => id).join(' and ');
    if (count('leader') > 1) return `A Region has one leader, and ${names} want more`;
    if (count('follower') > 0 && count('leader', 'voter') === 0)
      return `${names} lets no replica lead. Add leader=1 or voter=1`;
  }
  return null;
}

/** A store without the label meets only a constraint that excludes a value. */
export const meetsLabels = (
  labels: readonly StoreLabel[],
  constraints: readonly LabelConstraint[],
): boolean =>
  constraints.every(
    ({ key, op, value }) =>
      labels.some((label) => label.key === key && label.value === value) === (op === 'in'),
  );
