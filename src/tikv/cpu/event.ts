// The events of a store's simulated CPU. They occur only while requests are configured to take CPU time.

import type { Micros, NodeId, RegionId } from '../ids.ts';

export type CpuEvent =
  /** A request joined a store’s queue. It stays there until it has been served. */
  | {
      readonly type: 'cpu/queued';
      readonly region: RegionId;
      readonly client: NodeId;
      readonly request: number;
      /** The queue’s length, including this request. */
      readonly length: number;
    }
  /** A store’s CPU finished serving a request, which now goes on to its read or Raft proposal. */
  | {
      readonly type: 'cpu/served';
      readonly region: RegionId;
      readonly client: NodeId;
      readonly request: number;
      /** Microseconds since the request arrived. The last `cost` microseconds were spent serving it. */
      readonly waited: Micros;
      readonly cost: Micros;
    }
  /** A store refused a request at no CPU cost, because it was outdated or expired when its turn came. */
  | {
      readonly type: 'cpu/dropped';
      readonly region: RegionId;
      readonly client: NodeId;
      readonly request: number;
      readonly waited: Micros;
      /**
       * True if the store could not have served the request before its deadline. Otherwise its leader or epoch was out of
       * date.
       */
      readonly isExpired?: true;
    }
  /** A follower or learner appended entries with data, which delays its store’s next request by `cost` microseconds. */
  | {
      readonly type: 'cpu/copied';
      readonly region: RegionId;
      readonly entries: number;
      readonly cost: Micros;
    };
