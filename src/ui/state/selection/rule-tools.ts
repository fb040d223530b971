// Tracks whether the menu for breaking a rule is open, and whether the search for a rule's harm is open.

import { create } from 'zustand';

interface RuleTools {
  readonly isBreaking: boolean;
  /** Null until the search is first opened. After that, its dialog stays mounted and keeps its results. */
  readonly isFinding: boolean | null;
}

export const useRuleTools = create<RuleTools>()(() => ({ isBreaking: false, isFinding: null }));
