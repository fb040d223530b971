// Tracks whether two tools are open: the menu for switching off a protocol rule, and the search for a run that fails
// without that rule.

import { create } from 'zustand';

interface RuleTools {
  /** Whether the menu for switching off a rule is open. */
  readonly isBreaking: boolean;
  /** Null until the search is first opened. After that, its dialog stays mounted and keeps its results. */
  readonly isFinding: boolean | null;
}

export const useRuleTools = create<RuleTools>()(() => ({ isBreaking: false, isFinding: null }));
