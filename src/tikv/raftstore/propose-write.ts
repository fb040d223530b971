// Proposes a write to its Region's log, unless it can be refused at once.
// (TiKV: src/server/raftkv async_write; raftstore/src/store/peer.rs propose_normal)

import type { Settings } from '../config.ts';
import type { WriteBatch } from '../kv/engine.ts';
import { WRITE_EPOCH_NEEDS } from './cmd-epoch-checker.ts';
import { encodeCommand } from './command.ts';
import type { DiskFullOpt, DiskUsage } from './disk-usage.ts';
import type { RegionError, RequestContext } from './message.ts';
import type { LogPosition } from './peer-context.ts';
import type { PeerFsm } from './peer.ts';

export type ProposeResult =
  /**
   * `place` is the entry's position in the log. It is null if a pending split or merge is about to change the epoch.
   * The write is then not proposed, and is rejected once that command is applied.
   */
  | { readonly ok: true; readonly place: LogPosition | null }
  | { readonly ok: false; readonly error: RegionError };

/** A write to propose. Its result will carry the same `tag`. */
export interface WriteToPropose {
  readonly context: RequestContext;
  readonly ops: WriteBatch;
  readonly tag: number;
  readonly diskFullOpt: DiskFullOpt;
}

const refuse = (error: RegionError): ProposeResult => ({ ok: false, error });

/** Encodes an admitted write together with the client's epoch, and appends it to the leader's log. */
export function proposeWrite(
  peer: PeerFsm,
  { context, ops, tag, diskFullOpt }: WriteToPropose,
  { disk, settings }: { readonly disk: DiskUsage; readonly settings: Settings },
): ProposeResult {
  const full = disk.refuses(peer, diskFullOpt);
  if (full !== null) return refuse(full);
  const data = encodeCommand({ epoch: context.regionEpoch, ops });
  const limit = settings['raftstore.raft-entry-max-size'];
  if (data.length > limit) return refuse({ type: 'RaftEntryTooLarge', size: data.length, limit });
  const conflict = peer.epochChecker.conflict(WRITE_EPOCH_NEEDS, peer.term);
  if (conflict !== null) {
    peer.epochChecker.wait(conflict, tag);
    return { ok: true, place: null };
  }
  const place = peer.propose(data, tag);
  if (place === null) return refuse({ type: 'NotLeader', regionId: peer.regionId, leader: null });
  peer.shareReady();
  return { ok: true, place };
}
