// Defines admin commands, which change the Region itself rather than its data, both as requests to a leader and as log
// entries. (kvproto: raft_cmdpb.proto AdminRequest)

import { assert, must } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';
import type { StoreId } from '../ids.ts';
import type { ConfChangeType, ConfChangeV2 } from '../raft/conf-change.ts';
import { sized, varint, type ByteReader } from './byte-codec.ts';
import {
  decodeMerge,
  encodeMerge,
  isMergeCommand,
  mergeSummary,
  type MergeCommand,
} from './merge.ts';
import type { HashCommand } from './consistency.ts';
import { decodePeer, encodePeer } from './region-codec.ts';
import type { Peer, RegionEpoch } from './region.ts';
import type { SplitRequest } from './split.ts';

/** One membership change, in a log entry or in an order from PD. (pdpb.ChangePeer) */
export interface PeerChange {
  readonly type: ConfChangeType;
  readonly peer: Peer;
}

/** An admin command in the form in which it is stored in a log entry. */
export type AdminCommand =
  | MergeCommand
  | HashCommand
  /** Discards the log entries up to `compactIndex`. */
  | { readonly type: 'compact-log'; readonly compactIndex: number; readonly compactTerm: number }
  /**
   * An empty list means "leave the joint configuration". One change is a simple change, and several enter a joint
   * configuration.
   */
  | {
      readonly type: 'change-peer';
      readonly changes: readonly PeerChange[];
      /** In an unsafe recovery, the Region's epoch is raised to at least this value. */
      readonly floor?: RegionEpoch;
    }
  /** Splits the Region at the requested keys. With `rightDerive`, the rightmost part keeps the original id. */
  | {
      readonly type: 'batch-split';
      readonly requests: readonly SplitRequest[];
      readonly rightDerive: boolean;
    };

/** Where to split a Region. `usekey` splits at the given encoded keys, and the other policies split in the middle of the data. */
export interface SplitOptions {
  readonly policy: 'usekey' | 'scan' | 'approximate';
  readonly keys: readonly Bytes[];
}

/** A requested change to a Region's replica on one store. */
export interface RequestedChange {
  /** `join` adds a new voter, or promotes an existing learner. */
  readonly do: 'join' | 'add-peer' | 'add-learner' | 'promote' | 'demote' | 'remove-peer';
  readonly store: StoreId;
}

/** An admin request to a store's peer, as plain data. */
export type AdminRequest =
  /** With a null index, the log is compacted as far as the periodic log GC would compact it. */
  | { readonly type: 'compact-log'; readonly index: number | null }
  | { readonly type: 'transfer-leader'; readonly to: StoreId }
  | { readonly type: 'change-peer'; readonly changes: readonly RequestedChange[] }
  | ({ readonly type: 'split' } & SplitOptions)
  | { readonly type: 'consistency-check' }
  /** Makes a follower request a full snapshot from its leader. */
  | { readonly type: 'request-snapshot' };

/**
 * Converts peer changes to a Raft conf change. An empty list means "leave the joint configuration", and one change is a
 * simple change. Several enter a joint configuration, which lasts until a later command ends it.
 */
export function confChangeOf(changes: readonly PeerChange[], context: Bytes): ConfChangeV2 {
  return {
    transition: changes.length > 1 ? 'Explicit' : 'Auto',
    changes: changes.map(({ type, peer }) => ({ type, nodeId: peer.id })),
    context,
  };
}

const TYPES: readonly ConfChangeType[] = ['AddNode', 'RemoveNode', 'AddLearnerNode'];
const COMPACT_LOG = 1;
const CHANGE_PEER = 2;
const BATCH_SPLIT = 3;
const COMPUTE_HASH = 4;
const VERIFY_HASH = 5;
const MERGE = 16;

export function encodeAdmin(command: AdminCommand): Bytes {
  if (isMergeCommand(command)) return varint(MERGE) + encodeMerge(command);
  if (command.type === 'compute-hash') return varint(COMPUTE_HASH);
  if (command.type === 'verify-hash')
    return varint(VERIFY_HASH) + varint(command.index) + varint(command.hash);
  if (command.type === 'compact-log')
    return varint(COMPACT_LOG) + varint(command.compactIndex) + varint(command.compactTerm);
  if (command.type === 'batch-split') {
    const head = varint(BATCH_SPLIT) + varint(Number(command.rightDerive));
    return head + varint(command.requests.length) + command.requests.map(encodeSplit).join('');
  }
  const changes = command.changes.map(
    ({ type, peer }) => varint(TYPES.indexOf(type)) + encodePeer(peer),
  );
  const { floor } = command;
  const encodedFloor = floor === undefined ? '' : varint(floor.confVer) + varint(floor.version);
  return varint(CHANGE_PEER) + varint(changes.length) + changes.join('') + encodedFloor;
}

function encodeSplit({ splitKey, newRegionId, newPeerIds }: SplitRequest): Bytes {
  const ids = newPeerIds.map(varint).join('');
  return sized(splitKey) + varint(newRegionId) + varint(newPeerIds.length) + ids;
}

function decodeSplit(reader: ByteReader): SplitRequest {
  const splitKey = reader.sized();
  const newRegionId = reader.varint();
  const newPeerIds = Array.from({ length: reader.varint() }, () => reader.varint());
  return { splitKey, newRegionId, newPeerIds };
}

export function decodeAdmin(reader: ByteReader): AdminCommand {
  const kind = reader.varint();
  if (kind === MERGE) return decodeMerge(reader);
  if (kind === COMPUTE_HASH) return { type: 'compute-hash' };
  if (kind === VERIFY_HASH)
    return { type: 'verify-hash', index: reader.varint(), hash: reader.varint() };
  if (kind === COMPACT_LOG) {
    const compactIndex = reader.varint();
    return { type: 'compact-log', compactIndex, compactTerm: reader.varint() };
  }
  if (kind === BATCH_SPLIT) {
    const rightDerive = reader.varint() === 1;
    const requests = Array.from({ length: reader.varint() }, () => decodeSplit(reader));
    return { type: 'batch-split', requests, rightDerive };
  }
  assert(kind === CHANGE_PEER, 'a log entry holds an unknown admin command');
  const changes = Array.from({ length: reader.varint() }, (): PeerChange => {
    const type = must(TYPES[reader.varint()], 'a kind of membership change');
    return { type, peer: decodePeer(reader) };
  });
  if (reader.done) return { type: 'change-peer', changes };
  const floor = { confVer: reader.varint(), version: reader.varint() };
  return { type: 'change-peer', changes, floor };
}

/** Summarizes the command in a few words, such as `+s4 -s1`. */
export function adminSummary(command: AdminCommand): string {
  if (isMergeCommand(command)) return mergeSummary(command);
  if (command.type === 'compute-hash') return 'hash';
  if (command.type === 'verify-hash') return `hash of ${command.index}`;
  if (command.type === 'compact-log') return `compact to ${command.compactIndex}`;
  if (command.type === 'batch-split')
    return `+${command.requests.map(({ newRegionId }) => `r${newRegionId}`).join(' +')}`;
  if (command.changes.length === 0) return 'leave joint';
  const signs = { AddNode: '+', RemoveNode: '-', AddLearnerNode: '~' } as const;
  return command.changes.map(({ type, peer }) => `${signs[type]}s${peer.storeId}`).join(' ');
}
