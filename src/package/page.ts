// The types-only entry point `tikv-loom/page`, which declares `window.lab`.

import type { BrowserLab } from '../browser/protocol/browser-lab.ts';

export type { BrowserLab };
export type * from './types.ts';
export type { NodePlace } from '../browser/protocol/browser-lab.ts';
export type {
  Act,
  Acted,
  ClusterHistoryCalls,
  ClusterInfo,
  ClusterPlan,
  ClusterRow,
  Clusters,
  Done,
  Notice,
  Phase,
  SessionState,
} from '../browser/protocol/session-types.ts';
export type { ImportAnswer } from '../lab/client/page-api.ts';
export type { GivenAt, Switched } from '../lab/histories/histories.ts';
export type { History } from '../lab/histories/history.ts';
export type { LinkMade } from '../lab/recording/moment-link.ts';
export type { Read } from '../lab/recording/recording-format.ts';
export type { LabVersion } from '../lab/verbs/answers.ts';
export type { Cut } from '../sim/replay.ts';

declare global {
  interface Window {
    /** Undefined until the page has started, which is after its `load` event. */
    readonly lab: BrowserLab;
  }
}
