// The decision whose rule the side panel shows. The rule covers whatever the panel had, so closing it leads back there.

import { create } from 'zustand';
import type { Decision } from '../../../projections/topics/rules/decision.ts';

export interface ShownRule {
  readonly decision: Decision;
  /** What happened, or the principle that rests on the rule. If it is empty, the rule's own words take its place. */
  readonly sentence: string;
}

export const useShownRule = create<{ readonly shown: ShownRule | null }>()(() => ({ shown: null }));

export const useIsRuleShown = (): boolean => useShownRule(({ shown }) => shown !== null);

export const closeRule = (): void => useShownRule.setState({ shown: null });
