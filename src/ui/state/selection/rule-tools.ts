// Tracks two tools: the menu that switches off a protocol rule, and the search for a run that fails without it.

import { create } from 'zustand';

interface RuleTools {
  /** Whether the menu for switching off a rule is open. */
  readonly isBreaking: boolean;
  /** Null until the search is first opened. After that, its dialog stays mounted and keeps its results. */
  readonly isFinding: boolean | null;
}

export const useRuleTools = create<RuleTools>()(() => ({ isBreaking: false, isFinding: null }));
