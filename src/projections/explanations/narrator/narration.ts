// Defines the output of the narrator, which writes the headline about what the cluster is doing. Each headline comes
// with claims (its facts as structured data), so that no code has to parse a sentence.

import type { Bytes } from '../../../base/bytes.ts';
import type { Command } from '../../../sim/command.ts';
import type { ClientOutcome } from '../../../tikv/client/request.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import type { Tuning } from '../../../tikv/tuning.ts';
import type {
  ActivityItem,
  CatchUp,
  CatchUpNeed,
  LeaderlessPeriod,
  SingleEvent,
} from '../../state/activity.ts';
import type { LockEncounter } from '../../state/mvcc.ts';
import type { Bottleneck } from '../../state/bottleneck.ts';
import type { ReadVersion } from '../../state/read-details.ts';

type ClusterKind = 'starting' | 'calm' | 'broken' | 'data-lost' | 'stopped' | 'forced' | 'pd-out';
type FaultKind =
  | 'leader-out'
  | 'electing'
  | 'taken-over'
  | 'store-out'
  | 'pd-waits'
  | 'returning'
  | 'back';
type SetbackKind = 'tied' | 'stranded' | 'discarded' | 'retrying' | 'lock-met' | 'lock-settled';
type RequestKind =
  | 'timestamp'
  | 'sending'
  | 'copying'
  | 'written'
  | 'asking'
  | 'blocked'
  | 'unled'
  | 'answered'
  | 'load';
type RegionKind = 'split-asked' | 'splitting' | 'split' | 'moving' | 'joined' | 'filled' | 'news';
type TxnKind =
  | 'reading'
  | 'held'
  | 'open'
  | 'locking'
  | 'locked'
  | 'committed'
  | 'finished'
  | 'undone';
type TxnFaultKind = 'key-leader-out' | 'safe' | 'resumed' | 'abandoned' | 'unknown' | 'torn';
type ConflictKind = 'racing' | 'lock-wait' | 'deadlock' | 'starting-over' | 'both-finished';
type TuneKind = 'tuned' | 'at-risk' | 'toppling';

export type NarrationKind =
  | ClusterKind
  | FaultKind
  | SetbackKind
  | RequestKind
  | RegionKind
  | TxnKind
  | TxnFaultKind
  | ConflictKind
  | TuneKind
  | 'traffic';

/** The action is making progress (`watch`), is waiting for a timer (`wait`), or is over or needs the user (`rest`). */
export type NarrationPace = 'watch' | 'wait' | 'rest';

export type KeyStage = 'untouched' | 'locked' | 'committed' | 'rolled-back' | 'unlocked';

export type Claim = Readonly<
  /** A node that is `out` is down, paused, cut off from another node or unable to write. */
  | { type: 'node'; node: NodeId; is: 'up' | 'down' | 'paused' | 'out' }
  | { type: 'died'; node: NodeId; since: Micros }
  | { type: 'pd-out' }
  | { type: 'regions'; count: number }
  | { type: 'replicas'; store: NodeId; count: number }
  | {
      type: 'region';
      region: RegionId;
      is: 'working' | 'stopped' | 'vacant' | 'forced' | 'split-off';
    }
  /** The store leads or led the Region. If `key` is set, the Region also contains that transactional key. */
  | { type: 'leads' | 'led'; store: NodeId; region: RegionId; key?: Bytes }
  | { type: 'campaigned' | 'recovered'; since: Micros }
  /** The log entry exists or existed, and the stores in `savedBy` have persisted it. */
  | { type: 'entry'; region: RegionId; index: number; savedBy: readonly NodeId[] }
  /** The new leader `store` has persisted every entry that the old leader `from` knew was committed. */
  | { type: 'inherited'; region: RegionId; store: NodeId; from: NodeId }
  | { type: 'op'; op: number; is: 'open' | 'abandoned' | ClientOutcome['status'] }
  /** A transaction's state. `balanced` means that its writes leave the sum of its keys' values unchanged. */
  | { type: 'txn'; startTs: number; is: 'undecided' | 'committed' | 'balanced' }
  /** A key's stage in a transaction. `locked` means that the log entry with the lock has been committed. */
  | { type: 'key'; startTs: number; key: Bytes; is: KeyStage }
  /** This version of the key is committed, although its lock may not have been resolved yet. */
  | ({ type: 'version'; key: Bytes } & ReadVersion)
  | { type: 'met'; startTs: number; key: Bytes; holder: number }
  /** A write conflict kept the transaction from committing. */
  | { type: 'conflict'; startTs: number }
  /** The operation ran into a lock of transaction `holder`. `status` is what it learned about that transaction. */
  | { type: 'asked'; op: number; holder: number; status: LockEncounter['status'] }
  | { type: 'tie'; region: RegionId; term: number; stores: readonly NodeId[] }
  | ({ type: 'gap' } & LeaderlessPeriod)
  /** The store proposed the entry, and either still holds it uncommitted (`stranded`) or has discarded it. */
  | { type: 'stranded' | 'discarded'; store: NodeId; region: RegionId; index: number; term: number }
  /** A leader in a term later than `term` has proposed an entry for the client. */
  | { type: 'retried'; client: NodeId; region: RegionId; term: number }
  | ({ type: 'caught-up'; at: Micros } & CatchUp)
  /** The replica has to catch up. `need` says how, once the leader has decided that. */
  | { type: 'behind'; store: NodeId; region: RegionId; need?: CatchUpNeed | undefined }
  /** The leader has compacted its log past the end of this replica's. */
  | { type: 'needs-snapshot'; store: NodeId; region: RegionId }
  /** The PD operator has finished its first `step` steps. */
  | { type: 'operator'; id: number; step: number }
  | { type: 'load'; client: NodeId }
  /** One of Tune's controls has this value. */
  | ({ type: 'tuned' } & Tuning)
  | { type: 'voters'; region: RegionId; count: number }
  /** The Region has no leader, or has had an election within the last few round trips. */
  | { type: 'unsteady'; region: RegionId }
  /** The operation succeeded after this time. */
  | { type: 'took'; op: number; time: Micros }
  /** The current traffic diagnosis, or an `earlier` one that the text compares it with. */
  | ({ type: 'traffic' | 'earlier' } & Bottleneck)
  /** The lowest per-second throughput between `from` and `to` was `done`. */
  | { type: 'dip'; from: Micros; to: Micros; done: number }
  | { type: 'given'; command: Command['type']; at: Micros }
  | {
      type: 'event';
      event: Exclude<ActivityItem['type'], 'single'> | SingleEvent['type'];
      at: Micros;
    }
  /** An invariant was violated. The checkers run outside the simulation, so the journal has no record of this. */
  | { type: 'violation'; at: Micros; record: number }
>;

export interface Wording {
  /** The headline itself. */
  readonly what: string;
  /** The reason or the consequence, or null if there is nothing to add. */
  readonly then: string | null;
}

export interface Narration extends Wording {
  readonly kind: NarrationKind;
  readonly pace: NarrationPace;
  readonly claims: readonly Claim[];
}

/** The narration of one user action. */
export interface Story {
  readonly narration: Narration;
  /** When the action ended, or Infinity while it is ongoing. Faults before this time are narrated as part of it. */
  readonly until: Micros;
}

export const ongoing = (narration: Narration): Story => ({ narration, until: Infinity });

/** Takes the facts first and the text second, so that several wordings can share the same facts. */
export const narrating =
  (kind: NarrationKind, pace: NarrationPace, claims: readonly Claim[] = []) =>
  (what: string, then: string | null = null): Narration => ({ what, then, kind, pace, claims });

export const withClaims = (narration: Narration, claims: readonly Claim[]): Narration => ({
  ...narration,
  claims: [...narration.claims, ...claims],
});

/** Returns the claims that mark a headline as repeating this activity item, so that the list can hide the item. */
export function itemClaims(item: ActivityItem | undefined): Claim[] {
  if (item === undefined) return [];
  const event = item.type === 'single' ? item.single.type : item.type;
  const claims: Claim[] = [{ type: 'event', event, at: item.at }];
  if (item.type === 'tie' || item.type === 'discarded' || item.type === 'caught-up')
    claims.push(item);
  if (item.type === 'elections' && item.gap) claims.push({ type: 'gap', ...item.gap });
  return claims;
}
