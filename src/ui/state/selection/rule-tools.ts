// Whether the menu that breaks a rule is open, and whether the search for a rule's harm is.

import { create } from 'zustand';

interface RuleTools {
  readonly isBreaking: boolean;
  /** It is null until the search is first opened. After that its dialog stays mounted, and keeps what it found. */
  readonly isFinding: boolean | null;
}

export const useRuleTools = create<RuleTools>()(() => ({ isBreaking: false, isFinding: null }));
