// What Loom's own page tests need beyond `window.lab`. No other program may rely on it.

import { chooseLanguage } from '../platform/language.ts';
import { settled } from '../state/settled.ts';

/** No control offers the pseudo-language, so the sweeps have to choose it here. */
export const TEST_HOOKS = { settled, chooseLanguage };

declare global {
  interface Window {
    loomTest?: typeof TEST_HOOKS;
    /** A test sets this before the page opens. The page then loads only the parts that it shows, and keeps no offline copy. */
    loomOnDemand?: true;
  }
}
