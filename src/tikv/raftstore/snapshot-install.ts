// Installs a snapshot that a peer has received. This takes three synced writes, and each starts only after the previous
// one is durable:
//
//   1. The kv engine records the state `Applying`, the new apply state and Raft state, and the snapshot's contents.
//   2. The raft engine clears the old log and stores the new Raft state.
//   3. The kv engine replaces the old data with the snapshot's, and records the state `Normal`.
//
// If the power fails in between, the store resumes the installation when it restarts. The peer acknowledges the
// snapshot only after the last write. (TiKV: peer_storage.rs apply_snapshot, worker/region.rs)

import { must } from '../../base/assert.ts';
import type { RegionId } from '../ids.ts';
import type { Message } from '../raft/message.ts';
import type { Ready } from '../raft/ready.ts';
import type { Engines, RegionLocalState } from './engines.ts';
import type { PeerStorage } from './peer-storage.ts';
import type { Region } from './region.ts';
import { decodeSnapshotData } from './snapshot-data.ts';
import { stageClear } from './stale-data.ts';

export interface Installing {
  readonly stage: 'kv' | 'raft' | 'data';
  /** The write that must be durable before the next stage, or 0 if there is none. */
  readonly write: number;
  /** The number of the Ready that delivered the snapshot, or 0 if it was found on disk. */
  readonly number: number;
  readonly index: number;
  readonly term: number;
  /** The messages to send once the installation is done. */
  readonly messages: readonly Message[];
  /** The Region on this store before the snapshot, or null if there was none. */
  readonly before: Region | null;
}

interface InstallContext {
  readonly engines: Engines;
  readonly storage: PeerStorage;
  readonly regionId: RegionId;
}

/** Starts the installation with its first write, to the kv engine. From here on, the snapshot replaces the in-memory log. */
export function beginInstall(
  { engines, storage, regionId }: InstallContext,
  ready: Ready,
  tombstones: readonly RegionLocalState[] = [],
): Installing {
  const { data, metadata } = must(ready.snapshot, 'the snapshot of the Ready');
  const { index, term } = metadata;
  const { region } = decodeSnapshotData(data);
  const before = storage.initialized ? storage.region : null;
  const hardState = ready.hs ?? storage.hardState;
  storage.replace(ready.entries, hardState, index);
  const applyState = {
    appliedIndex: index,
    commitIndex: index,
    commitTerm: term,
    truncatedState: { index, term },
  };
  const write = engines.writeKv(
    {
      regionState: [regionId, { state: 'Applying', region }],
      tombstones,
      applyState: [regionId, applyState],
      snapRaftState: [
        regionId,
        { hardState: { ...hardState, commit: index }, lastIndex: index, data },
      ],
    },
    true,
  );
  const { number, persistedMessages } = ready;
  return { stage: 'kv', write, number, index, term, messages: [...persistedMessages], before };
}

/** Resumes an installation that a power loss interrupted. The raft engine has already been brought up to date. */
export function resumeInstall(
  { engines, storage, regionId }: InstallContext,
  write: number,
): Installing {
  const { appliedIndex: index, commitTerm: term } = storage.applyState;
  const before = must(engines.regionState(regionId), 'the Region that was being installed').region;
  return { stage: 'raft', write, number: 0, index, term, messages: [], before };
}

/** Performs the installation's second write, which clears the log. */
export function clearLog(
  { engines, storage, regionId }: InstallContext,
  installation: Installing,
): Installing {
  const write = engines.writeRaft(
    { regionId, entries: [...engines.log(regionId)], state: storage.raftState, clear: true },
    true,
  );
  return { ...installation, stage: 'raft', write };
}

/** Performs the installation's third write, which replaces the data. */
export function exchangeData(
  { engines, regionId }: InstallContext,
  installation: Installing,
): Installing {
  const snap = must(engines.snapRaftState(regionId), 'the snapshot that is being installed');
  const { region, pairs } = decodeSnapshotData(snap.data);
  for (const range of installation.before === null ? [region] : [installation.before, region])
    stageClear(engines, range);
  for (const [cf, key, value] of pairs) engines.stage({ type: 'put', cf, key, value });
  const write = engines.writeKv(
    { regionState: [regionId, { state: 'Normal', region }], snapRaftState: [regionId, null] },
    true,
  );
  return { ...installation, stage: 'data', write };
}
