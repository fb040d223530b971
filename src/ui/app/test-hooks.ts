// Hooks that Loom's own browser tests need in addition to `window.lab`. No other program may rely on them.

import { chooseLanguage } from '../platform/language.ts';
import { settled } from '../state/settled.ts';

/** Includes `chooseLanguage` because tests need the pseudo-language, which the UI does not offer. */
export const TEST_HOOKS = { settled, chooseLanguage };

declare global {
  interface Window {
    loomTest?: typeof TEST_HOOKS;
    /** A test sets this before the page opens. The page then loads only the parts that it shows, and keeps no offline copy. */
    loomOnDemand?: true;
  }
}
