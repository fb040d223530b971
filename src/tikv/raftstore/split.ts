// Validates split keys, and computes the Regions that result from a split. With right-derive, the rightmost part keeps
// the original id; otherwise the leftmost does. All parts have the same epoch, whose version grows by the number of new
// Regions. (TiKV: fsm/peer.rs validate_split_region, coprocessor/split_observer.rs, fsm/apply.rs exec_batch_split)

import type { Bytes } from '../../base/bytes.ts';
import type { PeerId, RegionId } from '../ids.ts';
import { regionHolds, type Region } from './region.ts';

export interface SplitRequest {
  /** The encoded key, without a timestamp. */
  readonly splitKey: Bytes;
  readonly newRegionId: RegionId;
  /** The new peer ids, in the order of the parent Region's peers. */
  readonly newPeerIds: readonly PeerId[];
}

/** The ids for one new Region. The peer ids follow the order of the parent Region's peers. (pdpb.SplitID) */
export interface SplitIds {
  readonly regionId: RegionId;
  readonly peerIds: readonly PeerId[];
}

/** A memcomparable key is made of groups of 8 bytes, each followed by a marker. Only the last group is not full. */
const GROUP_SIZE = 8;
const FULL_GROUP_MARKER = 255;

/**
 * Strips the timestamp, which leaves the memcomparable key that all versions share. (keys.rs origin_key,
 * split_observer.rs strip_timestamp_if_exists)
 */
export function withoutTimestamp(engineKey: Bytes): Bytes {
  for (let end = GROUP_SIZE + 1; end <= engineKey.length; end += GROUP_SIZE + 1)
    if (engineKey.charCodeAt(end - 1) !== FULL_GROUP_MARKER) return engineKey.slice(0, end);
  return engineKey;
}

/** Keeps the keys that lie strictly inside the Region and are greater than the previous one. */
export function validSplitKeys(region: Region, keys: readonly Bytes[]): Bytes[] {
  const valid: Bytes[] = [];
  for (const each of keys) {
    const key = withoutTimestamp(each);
    const before = valid.at(-1) ?? region.startKey;
    if (key > before && regionHolds(region, key)) valid.push(key);
  }
  return valid;
}

/** Returns the Regions that a split produces, in key order and with their new epoch, or the reason why it is not possible. */
export function regionsAfterSplit(
  region: Region,
  requests: readonly SplitRequest[],
  rightDerive: boolean,
): readonly Region[] | string {
  const keys = requests.map(({ splitKey }) => splitKey);
  if (keys.length === 0) return 'a split names no key';
  if (validSplitKeys(region, keys).length < keys.length)
    return 'the keys of a split do not lie in the Region in order';
  if (requests.some(({ newPeerIds }) => newPeerIds.length !== region.peers.length))
    return `the Region has ${region.peers.length} peers`;
  const version = region.epoch.version + requests.length;
  const epoch = { confVer: region.epoch.confVer, version };
  const bounds = [region.startKey, ...keys, region.endKey];
  const part = (i: number, id: RegionId, peers: Region['peers']): Region => ({
    id,
    startKey: bounds[i] as Bytes,
    endKey: bounds[i + 1] as Bytes,
    epoch,
    peers,
  });
  const offset = rightDerive ? 0 : 1;
  const created = requests.map(({ newRegionId, newPeerIds }, i): Region => {
    const peers = region.peers.map(({ storeId, role }, j) => ({
      id: newPeerIds[j] as PeerId,
      storeId,
      role,
    }));
    return part(i + offset, newRegionId, peers);
  });
  const derived = part(rightDerive ? requests.length : 0, region.id, region.peers);
  return rightDerive ? [...created, derived] : [derived, ...created];
}
