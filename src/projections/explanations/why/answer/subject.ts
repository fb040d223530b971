// The subjects that the `why` command and the “Why?” buttons can ask about.

import type { Bytes } from '../../../../base/bytes.ts';
import type { RecordId } from '../../../../sim/record-id.ts';
import type { NodeId, RegionId } from '../../../../tikv/ids.ts';
import type { CatchUpNeed } from '../../../state/activity.ts';

export type WhySubject =
  | { readonly type: 'store'; readonly store: NodeId; readonly region: RegionId }
  | { readonly type: 'vote'; readonly store: NodeId; readonly region: RegionId }
  | { readonly type: 'safe-ts'; readonly store: NodeId; readonly region: RegionId }
  /** Asks why a replica fell behind, and why it got entries or a snapshot. */
  | {
      readonly type: 'catch-up';
      readonly store: NodeId;
      readonly region: RegionId;
      readonly need?: CatchUpNeed | undefined;
    }
  /** Asks why these stores cannot act as voters. `stopped` is a Region that has no majority without them. */
  | { readonly type: 'out'; readonly stores: readonly NodeId[]; readonly stopped: RegionId | null }
  | { readonly type: 'tie'; readonly region: RegionId; readonly term: number }
  /** Asks why the Region's newest leader has every confirmed write. */
  | { readonly type: 'nothing-lost'; readonly region: RegionId }
  | { readonly type: 'entry'; readonly index: number; readonly region: RegionId }
  /** Asks why the Region has its current leader, or none. */
  | { readonly type: 'region'; readonly region: RegionId }
  /** Asks what PD knows about a Region, and why PD is or is not moving it. */
  | { readonly type: 'route'; readonly region: RegionId }
  /** Asks about one PD member's role, and why PD has its current leader or none. */
  | { readonly type: 'member'; readonly member: NodeId }
  /** Asks what limits the workloads' throughput. */
  | { readonly type: 'traffic' }
  | { readonly type: 'client'; readonly client: NodeId }
  | { readonly type: 'operation'; readonly op: number }
  /** Asks about a key. If `space` is omitted, a transactional key takes precedence over a raw one. */
  | { readonly type: 'key'; readonly key: Bytes; readonly space?: 'raw' | undefined }
  | { readonly type: 'transaction'; readonly name: string }
  | { readonly type: 'link'; readonly from: NodeId; readonly to: NodeId }
  | { readonly type: 'message'; readonly sent: RecordId }
  /** Asks about the journal record at position `n`. */
  | { readonly type: 'event'; readonly n: number };
