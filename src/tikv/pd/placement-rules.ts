// Defines placement rules, which say how many replicas of each role a Region has, and on which stores. The default rule
// asks for `max-replicas` voters anywhere. Users can add their own rule groups, for all keys or for a range. (PD:
// pkg/schedule/placement/{rule,rule_list,label_constraint}.go)

import type { Bytes } from '../../base/bytes.ts';
import type { StoreLabel } from './message.ts';

/** A `voter` may lead or follow, a `leader` must lead, and a `follower` must follow. */
export type RuleRole = 'voter' | 'leader' | 'follower' | 'learner';

export interface LabelConstraint extends StoreLabel {
  readonly op: 'in' | 'notIn';
}

export interface PlacementRule {
  readonly role: RuleRole;
  readonly count: number;
  /** The label constraints, all of which a store must meet. */
  readonly constraints: readonly LabelConstraint[];
}

export interface KeyRange {
  readonly startKey: Bytes;
  /** Empty if the range has no end. */
  readonly endKey: Bytes;
}

/** A group of placement rules for a range of encoded keys. The rules are set and removed together. */
export interface RuleGroup extends KeyRange {
  readonly id: string;
  readonly rules: readonly PlacementRule[];
}

/** PD repairs the Regions in this range, but does not otherwise move them. (PD: a range labeled schedule=deny) */
export interface PinnedRange extends KeyRange {
  readonly id: string;
}

/** The replica placement that the user has configured. */
export interface Placement {
  readonly maxReplicas: number;
  /** Ordered from the widest level to the narrowest. */
  readonly locationLabels: readonly string[];
  /** The label in which any two replicas must differ, or empty if there is none. */
  readonly isolationLevel: string;
  readonly rules: readonly RuleGroup[];
  /** The ranges whose Regions PD must not move. Omitted if there are none. */
  readonly pinned?: readonly PinnedRange[];
}

const isBefore = (key: Bytes, end: Bytes): boolean => end === '' || key < end;
export const overlap = (a: KeyRange, b: KeyRange): boolean =>
  isBefore(a.startKey, b.endKey) && isBefore(b.startKey, a.endKey);

export const isPinned = ({ pinned = [] }: Placement, region: KeyRange): boolean =>
  pinned.some((range) => overlap(range, region));

/** Returns the sorted range bounds inside a Region. PD splits there, because a Region has one set of rules and labels. */
export function boundsInside(ranges: readonly KeyRange[], region: KeyRange): Bytes[] {
  const bounds = ranges.flatMap(({ startKey, endKey }) => [startKey, endKey]);
  const inside = bounds.filter((key) => key > region.startKey && isBefore(key, region.endKey));
  return [...new Set(inside)].toSorted();
}

/**
 * Returns a Region's rules, or an empty list if the Region has to be split first. Custom rules for voters replace the
 * default rule, while rules for learners add to it. (In PD, each group declares whether it overrides others.)
 */
export function rulesOf(
  groups: readonly RuleGroup[],
  region: KeyRange,
  maxReplicas: number,
): readonly PlacementRule[] {
  if (boundsInside(groups, region).length > 0) return [];
  const custom = groups.filter((group) => overlap(group, region)).flatMap(({ rules }) => rules);
  if (custom.some(({ role }) => role !== 'learner')) return custom;
  return [{ role: 'voter', count: maxReplicas, constraints: [] }, ...custom];
}

/** Returns the reason why these groups conflict, or null if they do not. (checkApplyRules) */
export function groupsProblem(groups: readonly RuleGroup[]): string | null {
  for (const startKey of ['', ...groups.map((group) => group.startKey)]) {
    const point = { startKey, endKey: `${startKey}\0` };
    const covering = groups.filter((group) => overlap(group, point));
    const rules = covering.flatMap((group) => group.rules);
    const count = (...roles: RuleRole[]) =>
      rules.reduce((sum, rule) => sum + (roles.includes(rule.role) ? rule.count : 0), 0);
    const names = covering.map(({ id }) => id).join(' and ');
    if (count('leader') > 1) return `A Region has one leader, and ${names} want more`;
    if (count('follower') > 0 && count('leader', 'voter') === 0)
      return `${names} lets no replica lead. Add leader=1 or voter=1`;
  }
  return null;
}

/** Checks a store's labels against constraints. A missing label satisfies only a constraint that excludes a value. */
export const meetsLabels = (
  labels: readonly StoreLabel[],
  constraints: readonly LabelConstraint[],
): boolean =>
  constraints.every(
    ({ key, op, value }) =>
      labels.some((label) => label.key === key && label.value === value) === (op === 'in'),
  );
