// The decision whose rule the side panel shows. The rule covers whatever the panel had, so closing it leads back there.

import { create } from 'zustand';
import { onLanguageChange } from '../../../language/translate.ts';
import type { Decision } from '../../../projections/topics/rules/decision.ts';

export interface ShownRule {
  readonly decision: Decision;
  /** What happened, or the principle that rests on the rule. */
  readonly sentence: string;
  /** True if the sentence is about this very decision. Otherwise the panel adds who decided, when, and what they found. */
  readonly isAboutDecision?: boolean;
}

interface ShownRuleState {
  readonly shown: ShownRule | null;
  /** The button that gets the focus back. */
  readonly opener: HTMLElement | null;
}

export const useShownRule = create<ShownRuleState>()(() => ({ shown: null, opener: null }));

export const useIsRuleShown = (): boolean => useShownRule(({ shown }) => shown !== null);

export const closeRule = (): void => useShownRule.setState({ shown: null, opener: null });

// The sentence is already worded, so it would stay in the old language.
onLanguageChange(closeRule);
