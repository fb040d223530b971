// What is true at the cursor: plain data, made from journal records by `foldRecord` (fold.ts) and from nothing else.
// A world changes while it is being folded. `keepWorld` (copy-on-write.ts) gives one that stays as it is.

import { remembering } from '../../base/remember.ts';
import type { ClusterConfig } from '../../sim/cluster-config.ts';
import { settingsFrom, type Settings } from '../../tikv/config.ts';
import type { Micros, NodeId, RegionId } from '../../tikv/ids.ts';
import type { Hold } from '../../sim/network.ts';
import type { ClientState } from './clients.ts';
import type { LinkState, NodeState, RegionState } from './cluster.ts';
import type { ActivityItem, Returning } from './activity.ts';
import { newTransactions, type Transactions } from './mvcc.ts';
import { newPdState, type PdState } from './pd.ts';
import type { Flight, HeartbeatCounts, Loss } from './messages.ts';
import { newRecoveryState, type RecoveryState } from './recovery.ts';
import type { ProgramState } from './program.ts';
import type { Replica } from './raft.ts';
import type { Deeds } from './deeds.ts';
import type { Samples } from './samples.ts';
import type { SnapshotRows, Stored } from './stored.ts';
import type { Timeline, UndoStep } from './timeline.ts';
import { newTraffic, type Traffic } from './traffic.ts';
import { microsOf } from '../../tikv/config.ts';
import { linkTiming, type Geography, type Timing } from '../../sim/geography.ts';
import type { LoadVerdict } from './bottleneck.ts';

export interface World {
  /** The instant of the newest folded record. The screen may show a later one: selectors take the instant shown. */
  readonly at: Micros;
  /** How many records were folded. */
  readonly records: number;
  /** How many of them did more than send or deliver a message. */
  readonly changes: number;
  readonly seed: number;
  readonly cluster: ClusterConfig;
  /** As commands have left them. */
  readonly settings: Settings;
  /** Rules that are broken on purpose. */
  readonly broken: readonly string[];
  /** The expressions that decide in place of TiKV's rules, by rule. */
  readonly written: Readonly<Record<string, string>>;
  /** Whether one of them has ever answered differently from TiKV's. From then on, it is to blame if a node stops. */
  readonly hasStrayed: boolean;
  readonly nodes: Readonly<Record<NodeId, NodeState>>;
  readonly regions: Readonly<Record<RegionId, RegionState>>;
  /** By store, then by Region. A replica on a store that is down stays, as it last was. */
  readonly replicas: Readonly<Record<NodeId, Record<RegionId, Replica>>>;
  readonly stored: Readonly<Record<NodeId, Stored>>;
  /** The snapshots that were made and are not installed yet, oldest first. */
  readonly snapshots: readonly SnapshotRows[];
  readonly pd: PdState;
  readonly clients: Readonly<Record<NodeId, ClientState>>;
  /** Each node's labels, and the distances between zones. */
  readonly geography: Geography;
  /** By `linkKey`; both directions of each pair of nodes. */
  readonly links: Readonly<Record<string, LinkState>>;
  /** Messages under way, oldest first. */
  readonly flights: readonly Flight[];
  readonly losses: readonly Loss[];
  /** Messages that are held as soon as they are sent. */
  readonly holds: readonly Hold[];
  readonly heartbeats: HeartbeatCounts;
  readonly transactions: Transactions;
  readonly samples: Samples;
  readonly deeds: Deeds;
  readonly returning: readonly Returning[];
  readonly recovery: RecoveryState;
  /** Absent until an outside program has sent a request. */
  readonly program?: ProgramState;
  /** Absent until traffic has run. */
  readonly verdict?: LoadVerdict;
  readonly timeline: Timeline;
  readonly traffic: Traffic;
  /** The activity. Programs read this field through `state()`, so it keeps its released name. */
  readonly history: readonly ActivityItem[];
  /** What can be taken back, the newest last. */
  readonly undo: readonly UndoStep[];
}

/** A world without the fields that every message changes. What is derived from it can be cached (until-change.ts). */
export type StableWorld = Omit<World, 'at' | 'records' | 'flights' | 'heartbeats'>;

/** The key of one direction of a link in `World.links`. */
export const linkKey = (from: NodeId, to: NodeId): string => keysFrom(from)(to);

/** A text that was a key before is found much faster than a new one. */
const keysFrom = remembering((from) => remembering((to) => `${from}>${to}`));

/** A world of which no record has been folded. */
export function newWorld(): World {
  return {
    at: 0,
    records: 0,
    changes: 0,
    seed: 0,
    cluster: { stores: 0, clients: 0, settings: {} },
    settings: settingsFrom({}),
    broken: [],
    written: {},
    hasStrayed: false,
    nodes: {},
    regions: {},
    replicas: {},
    stored: {},
    snapshots: [],
    pd: newPdState(),
    clients: {},
    geography: { labels: {}, distances: [] },
    links: {},
    flights: [],
    losses: [],
    holds: [],
    transactions: newTransactions(),
    samples: { raw: [], converted: [], setupOps: [], setupEntries: [] },
    deeds: { actions: 0, list: [] },
    returning: [],
    recovery: newRecoveryState(),
    heartbeats: { sent: 0, arrived: 0, lost: 0 },
    timeline: { terms: {}, campaigns: [], writes: [], faults: [], splits: [], merges: [] },
    traffic: newTraffic(),
    history: [],
    undo: [],
  };
}

/** A link has this timing unless it, or the distance between its zones, was set. */
export const defaultTiming = ({ settings }: StableWorld): Timing => ({
  latency: microsOf(settings['network.latency']),
  jitter: microsOf(settings['network.jitter']),
});

/** A link as the cluster's settings and zones make it. */
export function newLink(world: World, from: NodeId, to: NodeId): LinkState {
  const { latency, jitter } = linkTiming(world.geography, from, to) ?? defaultTiming(world);
  return {
    from,
    to,
    cut: false,
    cutSince: null,
    latency,
    jitter,
    hasOwnTiming: false,
    lossPerMillion: 0,
    duplicatePerMillion: 0,
    reorderPerMillion: 0,
    changed: false,
    sent: 0,
    delivered: 0,
    lost: 0,
    rateSecond: 0,
    rateNow: 0,
    rateBefore: 0,
  };
}
