// `tikv-loom/page`: gives `window.lab` its type. It has no code.

import type { BrowserLab } from '../browser/protocol/browser-lab.ts';

export type { BrowserLab };

declare global {
  interface Window {
    /** Undefined until the page has started, which is after its `load` event. */
    readonly lab: BrowserLab;
  }
}
