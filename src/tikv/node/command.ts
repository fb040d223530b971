// The commands that a user can send to a node. Commands that affect its environment, such as kill, cut and slow, are in
// sim/command.ts.

import type { Micros, RegionId } from '../ids.ts';
import type { SettingName } from '../config.ts';
import type { AdminRequest } from '../raftstore/admin-command.ts';
import type { DiskFullness } from '../raftstore/message.ts';
import type { PdCommand } from '../pd/command.ts';
import type { StoreLabel } from '../pd/message.ts';
import type { CommitStep } from '../client/commit-step.ts';
import type { Load } from '../client/load.ts';
import type { OutsideRequest } from '../client/outside.ts';
import type { ClientRequest } from '../client/request.ts';

export type NodeCommand =
  /** A client begins an operation. `op` counts the recording's operations and names this one in events. */
  | { readonly type: 'request'; readonly op: number; readonly request: ClientRequest }
  /** A client passes on a request from a program outside Loom. */
  | { readonly type: 'outside'; readonly op: number; readonly request: OutsideRequest }
  /** A peer starts an election now. (raft-rs: MsgHup) */
  | { readonly type: 'campaign'; readonly regionId: RegionId }
  /** What is asked of a peer besides reading and writing. */
  | { readonly type: 'admin'; readonly regionId: RegionId; readonly request: AdminRequest }
  /** The peer waits this long for a leader before it starts an election, until its timer is set again. */
  | { readonly type: 'set-timer'; readonly regionId: RegionId; readonly timeout: Micros }
  /** From now on these rules are broken, and no others. */
  | { readonly type: 'break-rules'; readonly rules: readonly string[] }
  /** A client runs a workload until it is stopped or its time is over. */
  | { readonly type: 'load'; readonly load: Load }
  | { readonly type: 'load-stop' }
  /** A client loses its power at this step of its next commit. Null: at none. */
  | { readonly type: 'kill-at'; readonly step: CommitStep | null }
  /** A client lets its held commit run to the next step, or to the end. */
  | { readonly type: 'continue-commit'; readonly toEnd: boolean }
  /** A client moves: it now prefers the replicas on stores with these labels. */
  | { readonly type: 'set-labels'; readonly labels: readonly StoreLabel[] }
  /** The disk of a store lacks room, or has it again. */
  | { readonly type: 'disk-usage'; readonly usage: DiskFullness }
  /** PD itself is asked for something. */
  | { readonly type: 'pd'; readonly request: PdCommand }
  | { readonly type: 'configure'; readonly name: SettingName; readonly value: number | boolean };
