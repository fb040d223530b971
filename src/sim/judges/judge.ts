// Defines a judge, an invariant checker that reads the journal one record at a time and reports violations. Nodes do not
// know about judges, and judges change nothing.

import { englishOf, phrase, type Phrase } from '../../base/phrase.ts';
import type { Plain } from '../../base/plain.ts';
import { nodeRank, type Micros, type NodeId, type PeerId, type RegionId } from '../../tikv/ids.ts';
import type { Region } from '../../tikv/raftstore/region.ts';
import type { JournalRecord } from '../record.ts';
import type { RecordId } from '../record-id.ts';
import type { DataLoss } from './losses.ts';
import type { RaftPast, RegionPast } from './raft-past.ts';
import type { EventType, RecordOf } from './record-of.ts';

export interface Judge {
  /** The invariant's id in the manual, such as `inv:R1`. (invariants.md#safety-checks) */
  readonly id: `inv:${string}`;
  /** The key of the invariant's description in `projections/topics/rules/invariant-words.ts`. */
  readonly name: string;
  /** The event types that the judge subscribes to. */
  readonly reads: readonly EventType[];
  /** If set, the checker does not receive appends, heartbeats and their responses (90% of messages), or Raft engine writes. */
  readonly skipsReplication?: true;
  /** The checker's private state, made only of plain data, maps and sets so that it can be saved. */
  readonly memory?: JudgeMemory;
  /**
   * Called when an unsafe recovery resets this Region, so that the checker can drop state that no longer holds. `losses`
   * is empty if the surviving replica had everything.
   */
  readonly forget?: (region: Region, losses: readonly DataLoss[]) => void;
  /**
   * Checks one record, and returns null if nothing is wrong. `past` is the shared history up to, but not including, this
   * record. Checkers may keep state, so each instance serves one journal.
   */
  readonly find: (record: JournalRecord, past: RaftPast) => Finding | null;
}

export type JudgeMemory = Record<string, unknown>;

/** Restores a judge's saved state. Maps and sets are refilled in place, because the judge holds references to them. */
export function restoreMemory(memory: JudgeMemory, saved: JudgeMemory): void {
  for (const [name, savedValue] of Object.entries(saved)) {
    const current = memory[name];
    if (current instanceof Map && savedValue instanceof Map) {
      current.clear();
      for (const [key, value] of savedValue) current.set(key, value);
    } else if (current instanceof Set && savedValue instanceof Set) {
      current.clear();
      for (const value of savedValue) current.add(value);
    } else memory[name] = savedValue;
  }
}

/** An invariant violation, as plain data. */
export interface Violation {
  readonly judge: Judge['id'];
  readonly name: string;
  readonly at: Micros;
  /** The journal position of the violating record. */
  readonly record: number;
  /** The records that prove the violation, starting with the violating one. */
  readonly witnesses: readonly RecordId[];
  readonly facts: { readonly [fact: string]: Plain };
  /** The description of the violation in English, regardless of the UI language. */
  readonly text: string;
  /** The same sentence in a form that the page can translate. */
  readonly says: Phrase;
}

/** A violation as a checker reports it. The monitor then adds the checker's id and the time. */
export interface Finding {
  readonly says: Phrase;
  readonly facts: Violation['facts'];
  /** The records that prove the finding, besides the current one. */
  readonly witnesses: readonly (RecordId | null | undefined)[];
}

export function violation(
  judge: Pick<Judge, 'id' | 'name'>,
  record: JournalRecord,
  finding: Finding,
): Violation {
  const witnesses: RecordId[] = [record.id];
  for (const id of finding.witnesses) if (id !== null && id !== undefined) witnesses.push(id);
  const { says, facts } = finding;
  const text = englishOf(says);
  const { id: judgeId, name } = judge;
  return { judge: judgeId, name, at: record.at, record: record.n, witnesses, facts, text, says };
}

/** Builds a judge whose `find` is typed to receive only the event types in `reads`. */
export function judgeOf<T extends EventType>(
  parts: Omit<Judge, 'reads' | 'find'> & {
    readonly reads: readonly T[];
    readonly find: (record: RecordOf<T>, past: RaftPast) => Finding | null;
  },
): Judge {
  const { id, name, reads, skipsReplication, memory, forget, find } = parts;
  return { id, name, reads, skipsReplication, memory, forget, find } as unknown as Judge;
}

/** Formats a node id for display, such as S2. */
export const nodeLabel = (node: string): string =>
  node.startsWith('c') ? node : node.toUpperCase();

/** Returns the name of the peer's store, or `peer 7` if the journal has not shown where that peer is. */
export function peerLabel(region: RegionPast | undefined, peer: PeerId): string | Phrase {
  const node = region?.byId.get(peer)?.node;
  return node === undefined ? phrase('peer {peer}', { peer }) : nodeLabel(node);
}

/** A map key for a Region's replica on a store. A number is much faster to look up than a concatenated string. */
export const replicaKey = (region: RegionId, node: NodeId): number =>
  region * 10_000 + nodeRank(node);

/** Deletes the map's oldest entry if it has more than `max` entries. */
export function evictOldest<Key>(map: Map<Key, unknown>, max: number): void {
  if (map.size > max) map.delete(map.keys().next().value as Key);
}

/** Whether the event type is never passed to the invariant checkers or `RaftPast`. These are 40% of all records. */
export const isUnjudged = (type: EventType) =>
  type === 'network/delivered' ||
  type === 'raft/timeout-set' ||
  type === 'raft/progress-changed' ||
  type === 'raft/persisted';
