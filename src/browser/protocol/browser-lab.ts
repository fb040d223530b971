// Defines the type of `window.lab`: the lab's API plus the features that only a page has, such as a clock that runs by
// itself.

import type { ImportAnswer, PageLab } from '../../lab/client/page-api.ts';
import type { NodeId } from '../../tikv/ids.ts';
import type { ClusterHistoryCalls, Clusters, Done, SessionState } from './session-types.ts';

export interface NodePlace {
  readonly node: NodeId;
  readonly status: string;
  /** True if the node runs in a worker of its own. */
  readonly worker: boolean;
}

export interface BrowserLab extends PageLab {
  /** The page's phase, cluster, storage, clock and notices. */
  status(): SessionState;
  /** Removes a notice. */
  dismiss(notice: number): void;
  /** The clusters of this browser. */
  readonly clusters: Clusters & {
    /** If the cluster cannot be opened, continues with an empty one with the same configuration. The stored one is kept. */
    freshStart(): Promise<Done>;
  };
  /** The histories of the open cluster. */
  readonly histories: ClusterHistoryCalls;
  /** Lets time run. `speed` is virtual milliseconds per second. */
  play(speed?: number | 'max'): Promise<void>;
  /** Stops time. From then on, nothing happens between awaited calls. */
  stop(): Promise<void>;
  /**
   * Opens a new cluster at the start of a recording, and issues each command at its recorded time. Time stops at the
   * recording's end. A command of your own starts a different history.
   */
  follow(recording: unknown): Promise<ImportAnswer>;
  /** Cancels all pending conditions. */
  cancel(): Promise<void>;
  /** The nodes, and which of them run in a worker of their own. */
  hosts(): Promise<readonly NodePlace[]>;
  /** Ends a node's worker as a crash would, without telling the cluster. False if the node has no worker of its own. */
  terminateNode(node: NodeId): Promise<boolean>;
}
