// Hooks that Loom's own browser tests need in addition to `window.lab`. No other program may rely on them.

import { chooseLanguage } from '../platform/language.ts';
import { settled } from '../state/settled.ts';

/** The UI does not offer the pseudo-language, so tests have to select it here. */
export const TEST_HOOKS = { settled, chooseLanguage };

declare global {
  interface Window {
    loomTest?: typeof TEST_HOOKS;
    /** A test sets this before the page opens. The page then loads only the parts that it shows, and keeps no offline copy. */
    loomOnDemand?: true;
  }
}
