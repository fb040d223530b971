// The subjects that the `why` command can be asked about.

import type { Bytes } from '../../../../base/bytes.ts';
import type { RecordId } from '../../../../sim/record-id.ts';
import type { NodeId, RegionId } from '../../../../tikv/ids.ts';

export type WhySubject =
  | { readonly type: 'store'; readonly store: NodeId; readonly region: RegionId }
  | { readonly type: 'vote'; readonly store: NodeId; readonly region: RegionId }
  | { readonly type: 'safe-ts'; readonly store: NodeId; readonly region: RegionId }
  | { readonly type: 'entry'; readonly index: number; readonly region: RegionId }
  /** Why it has this leader, or none. */
  | { readonly type: 'region'; readonly region: RegionId }
  /** What PD believes of a Region, and why it does or does not move it. */
  | { readonly type: 'route'; readonly region: RegionId }
  /** Why a PD group has this leader, or none, and what one of its members is. */
  | { readonly type: 'member'; readonly member: NodeId }
  /** What limits the loads. */
  | { readonly type: 'traffic' }
  | { readonly type: 'client'; readonly client: NodeId }
  | { readonly type: 'operation'; readonly op: number }
  /** Without `space`, the transactional key is meant if there is one. */
  | { readonly type: 'key'; readonly key: Bytes; readonly space?: 'raw' | undefined }
  | { readonly type: 'transaction'; readonly name: string }
  | { readonly type: 'link'; readonly from: NodeId; readonly to: NodeId }
  | { readonly type: 'message'; readonly sent: RecordId }
  /** A record, by its place in the journal. */
  | { readonly type: 'event'; readonly n: number };
