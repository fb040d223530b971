// Tracks which engine rule is open in the side panel, and which of its decisions is shown. The rule replaces the panel's
// usual content until the user closes it.

import { create } from 'zustand';
import { onLanguageChange } from '../../../language/translate.ts';
import type { Decision } from '../../../projections/topics/rules/decision.ts';

export interface ShownRule {
  readonly decision: Decision;
  /** The sentence shown with the rule. It describes either what happened or a principle that follows from the rule. */
  readonly sentence: string;
  /** Whether the sentence already states the rule, in which case the panel does not repeat it. */
  readonly statesRule?: boolean;
}

interface ShownRuleState {
  readonly shown: ShownRule | null;
  /** The button that opened the rule. Focus returns to it when the reader leaves the rule. */
  readonly opener: HTMLElement | null;
}

export const useShownRule = create<ShownRuleState>()(() => ({ shown: null, opener: null }));

export const useIsRuleShown = (): boolean => useShownRule(({ shown }) => shown !== null);

export const closeRule = (): void => useShownRule.setState({ shown: null, opener: null });

// Close the rule when the language changes, because its stored sentence would stay in the old language.
onLanguageChange(closeRule);
