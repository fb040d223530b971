// A judge reads the journal, one record at a time, and reports when an invariant is violated. Nodes do not know about
// judges, and judges change nothing.

import { englishOf, type Phrase } from '../../base/phrase.ts';
import type { Plain } from '../../base/plain.ts';
import { nodeRank, type Micros, type NodeId, type RegionId } from '../../tikv/ids.ts';
import type { Region } from '../../tikv/raftstore/region.ts';
import type { JournalRecord } from '../record.ts';
import type { RecordId } from '../record-id.ts';
import type { Loss } from './losses.ts';
import type { RaftPast } from './raft-past.ts';
import type { EventType, RecordOf } from './record-of.ts';

export interface Judge {
  /** Its id in the manual, such as `inv:R1`. (invariants.md#safety-checks) */
  readonly id: `inv:${string}`;
  /** Under this name, `projections/topics/rules/invariant-words.ts` says what must hold. */
  readonly name: string;
  /** The only events that it looks at. */
  readonly reads: readonly EventType[];
  /** It ignores appends, heartbeats and their answers, which are nine in ten messages, and the raft engine's writes. */
  readonly skipsReplication?: true;
  /** What it remembers beside `past`: plain data, maps and sets. */
  readonly memory?: Memory;
  /** An unsafe recovery has taken these keys back to this Region, so what came after it may now happen differently. `losses` is empty if the survivor had everything. */
  readonly forget?: (region: Region, losses: readonly Loss[]) => void;
  /**
   * Returns null if nothing is wrong. `past` covers everything before this record, because the monitor adds the record
   * only after all judges have seen it. A judge may have its own memory, so each serves one journal.
   */
  readonly find: (record: JournalRecord, past: RaftPast) => Finding | null;
}

export type Memory = Record<string, unknown>;

/** Fills a judge's memory with what was saved of it. Maps and sets are filled in place, because the judge holds on to them. */
export function restoreMemory(memory: Memory, saved: Memory): void {
  for (const [name, was] of Object.entries(saved)) {
    const own = memory[name];
    if (own instanceof Map && was instanceof Map) {
      own.clear();
      for (const [key, value] of was) own.set(key, value);
    } else if (own instanceof Set && was instanceof Set) {
      own.clear();
      for (const value of was) own.add(value);
    } else memory[name] = was;
  }
}

/** A broken promise: plain data. */
export interface Violation {
  readonly judge: Judge['id'];
  readonly name: string;
  readonly at: Micros;
  /** The place in the journal of the record that broke it. */
  readonly record: number;
  /** The records that prove it, the breaking one first. */
  readonly witnesses: readonly RecordId[];
  readonly facts: { readonly [fact: string]: Plain };
  /** Always English. */
  readonly text: string;
  /** The same sentence, for the page to word in its language. */
  readonly says: Phrase;
}

/** What a judge found at a record. The monitor adds the judge and the time. */
export interface Finding {
  readonly says: Phrase;
  readonly facts: Violation['facts'];
  /** The records that prove it, besides the one at hand. */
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

/** A judge from its parts: `find` sees only records of the types that it names. */
export function judgeOf<T extends EventType>(parts: {
  readonly id: Judge['id'];
  readonly name: string;
  readonly reads: readonly T[];
  readonly skipsReplication?: true;
  readonly memory?: Memory;
  readonly forget?: Judge['forget'];
  readonly find: (record: RecordOf<T>, past: RaftPast) => Finding | null;
}): Judge {
  const { id, name, reads, skipsReplication, memory, forget, find } = parts;
  return { id, name, reads, skipsReplication, memory, forget, find } as unknown as Judge;
}

/** A node as people read it: S2. */
export const called = (node: string): string => (node.startsWith('c') ? node : node.toUpperCase());

/** A Region on a store, as a key. A number is found much faster than a text that is put together each time. */
export const replicaKey = (region: RegionId, node: NodeId): number =>
  region * 10_000 + nodeRank(node);

/** Four records in ten. No judge may ask for them, and RaftPast does not get them. */
export const isUnjudged = (type: EventType) =>
  type === 'network/delivered' ||
  type === 'raft/timeout-set' ||
  type === 'raft/progress-changed' ||
  type === 'raft/persisted';
