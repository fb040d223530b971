// Defines the interface and helpers that all replica selectors share. A selector decides which replica of a Region gets a
// request's next attempt, and how a failure affects later attempts. (client-go: internal/locate/replica_selector.go)

import { PD_NODE, type NodeId } from '../ids.ts';
import type { RegionError } from '../raftstore/message.ts';
import type { Peer, Region } from '../raftstore/region.ts';
import type { BackoffKind } from './backoff.ts';
import type { CallError } from './failure.ts';
import type { WaitResult, Part, ReadContext } from './wait.ts';

export interface Choice {
  readonly peer: Peer;
  readonly how?: ReadContext;
}

export interface Selector {
  /** Returns the replica to try next, or null if the Region has to be looked up again. */
  next(): Part<Choice | null>;
  onResponse(): Part<void>;
  /** Called when the request was not delivered or timed out. */
  onSendFailure(error: CallError): Part<void>;
  /** Handles a Region error. Returns false if the Region has to be looked up again. */
  onRegionError(error: RegionError): Part<boolean>;
}

/** The transient Region errors, each with its kind of backoff. (client-go: region_request.go onRegionError) */
export const TRANSIENT = {
  StaleCommand: 'staleCommand',
  UndeterminedResult: 'staleCommand',
  ServerIsBusy: 'serverBusy',
  DiskFull: 'tikvDiskFull',
  RegionNotInitialized: 'regionNotInitialized',
  ReadIndexNotReady: 'regionScheduling',
  ProposalInMergingMode: 'regionScheduling',
} as const satisfies Partial<Record<RegionError['type'], BackoffKind>>;

/** Returns whether the store's Regions are older than the client's cached one. (client-go: OnRegionEpochNotMatch) */
export const isBehind = (current: readonly Region[], cached: Region): boolean =>
  current.some(
    ({ id, epoch }) =>
      id === cached.id &&
      (epoch.version < cached.epoch.version || epoch.confVer < cached.epoch.confVer),
  );

export const refused = (error: RegionError['type']): CallError => ({ type: 'refused', error });

export const unanswered = ({ type }: WaitResult, node: NodeId): CallError => ({
  type: type === 'unreachable' ? type : 'timed-out',
  node,
});

export const pdError = (answer: WaitResult): CallError =>
  answer.type === 'refused'
    ? { type: 'pd-refused', reason: answer.reason }
    : unanswered(answer, PD_NODE);
