// Defines the type of `window.lab`, the API for scripting a cluster. It extends the common API with features that only a
// page has, such as a free-running clock.

import type { ImportAnswer, PageLab } from '../../lab/client/page-api.ts';
import type { NodeId } from '../../tikv/ids.ts';
import type { ClusterHistoryCalls, Clusters, Done, SessionState } from './session-types.ts';

export interface NodePlace {
  readonly node: NodeId;
  readonly status: string;
  /** True if the node runs in its own worker. */
  readonly worker: boolean;
}

export interface BrowserLab extends PageLab {
  /** The page's phase, cluster, storage, clock and notices. */
  status(): SessionState;
  /** Removes a notice. */
  dismiss(notice: number): void;
  /** Manages the clusters stored in this browser. */
  readonly clusters: Clusters & {
    /** Replaces a cluster that cannot be opened with an empty, identically configured one. The stored data is kept. */
    freshStart(): Promise<Done>;
  };
  /** The histories of the open cluster. */
  readonly histories: ClusterHistoryCalls;
  /** Lets time run. `speed` is virtual milliseconds per second. */
  play(speed?: number | 'max'): Promise<void>;
  /** Pauses the clock. From then on, the cluster changes only during awaited calls. */
  stop(): Promise<void>;
  /**
   * Replays a recording in a new cluster, issuing each command at its recorded time, and pauses at the end. Issuing any
   * other command starts a new history.
   */
  follow(recording: unknown): Promise<ImportAnswer>;
  /**
   * Ends all pending waits and client calls. If only durations such as `wait 5s` are pending, time first runs to the
   * end of the earliest.
   */
  cancel(): Promise<void>;
  /** The nodes, and which of them run in their own workers. */
  hosts(): Promise<readonly NodePlace[]>;
  /** Ends a node's worker as a crash would, without notifying the cluster. False if the node has no worker. */
  terminateNode(node: NodeId): Promise<boolean>;
}
