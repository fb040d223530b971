// The commands that a user can send to a node. Commands that affect its environment, such as kill, cut and slow, are in
// sim/command.ts.

import type { Micros, RegionId } from '../ids.ts';
import type { SettingChanges } from '../config.ts';
import type { AdminRequest } from '../raftstore/admin-command.ts';
import type { DiskFullness } from '../raftstore/message.ts';
import type { PdCommand } from '../pd/command.ts';
import type { StoreLabel } from '../pd/message.ts';
import type { CommitStep } from '../client/commit-step.ts';
import type { Load } from '../client/load.ts';
import type { OutsideRequest } from '../client/outside.ts';
import type { ClientRequest } from '../client/request.ts';

export type NodeCommand =
  /** Starts an operation on a client. `op` is its sequence number in the recording, and identifies it in events. */
  | { readonly type: 'request'; readonly op: number; readonly request: ClientRequest }
  /** Makes a client forward a request from an external program. */
  | { readonly type: 'outside'; readonly op: number; readonly request: OutsideRequest }
  /** Makes a peer start an election immediately. (raft-rs: MsgHup) */
  | { readonly type: 'campaign'; readonly regionId: RegionId }
  /** Sends a peer an admin request, as opposed to a read or write. */
  | { readonly type: 'admin'; readonly regionId: RegionId; readonly request: AdminRequest }
  /** Overrides a peer's election timeout until its timer is next reset. */
  | { readonly type: 'set-timer'; readonly regionId: RegionId; readonly timeout: Micros }
  /** Replaces the set of rules that are switched off. */
  | { readonly type: 'break-rules'; readonly rules: readonly string[] }
  /** Starts a workload on a client. It runs until it is stopped or its duration ends. */
  | { readonly type: 'load'; readonly load: Load }
  | { readonly type: 'load-stop' }
  /** Stops a client's workload only if it is one that clients share. */
  | { readonly type: 'load-leave' }
  /** Makes a client crash at this step of its next commit. Null cancels the crash. */
  | { readonly type: 'kill-at'; readonly step: CommitStep | null }
  /** Resumes a client's paused commit, up to the next step or to the end. */
  | { readonly type: 'continue-commit'; readonly toEnd: boolean }
  /** Changes a client's location, so that it prefers replicas on stores with these labels. */
  | { readonly type: 'set-labels'; readonly labels: readonly StoreLabel[] }
  /** Sets how full a store's disk is. */
  | { readonly type: 'disk-usage'; readonly usage: DiskFullness }
  /** Sends an administrative command to PD. */
  | { readonly type: 'pd'; readonly request: PdCommand }
  /** Changes these settings in one step. */
  | { readonly type: 'configure'; readonly changes: SettingChanges };
