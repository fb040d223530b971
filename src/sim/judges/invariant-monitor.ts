// Runs all judges (invariant checkers) over one journal. Each judge gets only the event types that it subscribes to, and
// stops after its first violation, because later ones may just be consequences of it.

import { assert } from '../../base/assert.ts';
import { isReplication } from '../../tikv/raft/message.ts';
import type { JournalRecord } from '../record.ts';
import { appliedBound, replicaAgreement, stateMachineSafety } from './applies.ts';
import { sameTotal } from './bank.ts';
import { RaftPast, type SavedRaftPast } from './raft-past.ts';
import { commitStable, currentTermCommit, quorumDurability } from './commits.ts';
import { electionSafety, termMonotonic } from './elections.ts';
import { epochMonotonic, noZombie, peerIdentity } from './identities.ts';
import {
  isUnjudged,
  restoreMemory,
  violation as violationOf,
  type Judge,
  type JudgeMemory,
  type Violation,
} from './judge.ts';
import { isExempt } from './exemptions.ts';
import { onlyGarbage } from './garbage.ts';
import { leaseExclusivity } from './leases.ts';
import { leaderAppendOnly, leaderCompleteness, logMatching } from './logs.ts';
import { confConsistency, peerRoles, singleConfChange } from './membership.ts';
import { mergeHandover } from './merges.ts';
import { trueCommit, trueFailure } from './outcomes.ts';
import { onePdLeader, pdMonotonic } from './pd-group.ts';
import { durableAck, persistBeforeReply } from './durability.ts';
import {
  epochRange,
  keyInRegion,
  leadersDisjoint,
  noOverlap,
  splitConservation,
} from './ranges.ts';
import { readIndex } from './reads.ts';
import { noLostLock, noOrphanLock, oneLock, pessimisticLock } from './locks.ts';
import type { EventType, RecordOf } from './record-of.ts';
import { routeMonotonic } from './routes.ts';
import { safeTsComplete } from './safe-ts.ts';
import { allOrNothing, asyncCommit, oneCommitTs, oneOutcome, primaryDecides } from './txns.ts';
import {
  commitAfterReads,
  noLostUpdate,
  seesAcknowledged,
  snapshotRead,
  versionStays,
} from './versions.ts';

/** Every host has this function, but the language's own types leave it out. */
declare function structuredClone<T>(value: T): T;

/** Creates a new instance of every invariant checker. They keep state, so each journal needs its own set. */
export function allJudges(): Judge[] {
  return [
    electionSafety(),
    leaderAppendOnly(),
    logMatching(),
    leaderCompleteness(),
    stateMachineSafety(),
    commitStable(),
    currentTermCommit(),
    quorumDurability(),
    termMonotonic(),
    appliedBound(),
    persistBeforeReply(),
    singleConfChange(),
    confConsistency(),
    leaseExclusivity(),
    readIndex(),
    durableAck(),
    noOverlap(),
    leadersDisjoint(),
    epochRange(),
    epochMonotonic(),
    routeMonotonic(),
    onePdLeader(),
    pdMonotonic(),
    splitConservation(),
    mergeHandover(),
    keyInRegion(),
    noZombie(),
    peerIdentity(),
    replicaAgreement(),
    peerRoles(),
    oneLock(),
    noLostLock(),
    oneOutcome(),
    primaryDecides(),
    allOrNothing(),
    oneCommitTs(),
    versionStays(),
    noLostUpdate(),
    snapshotRead(),
    commitAfterReads(),
    pessimisticLock(),
    asyncCommit(),
    noOrphanLock(),
    onlyGarbage(),
    seesAcknowledged(),
    sameTotal(),
    trueFailure(),
    trueCommit(),
    safeTsComplete(),
  ];
}

export interface InvariantStatus {
  readonly id: Judge['id'];
  readonly name: string;
  readonly holds: boolean;
  /** The first violation that the judge found. */
  readonly violation?: Violation;
}

/** The state of all judges, in a form that `structuredClone` can copy. */
export interface SavedInvariantMonitor {
  readonly past: SavedRaftPast;
  readonly memories: Readonly<Record<Judge['id'], JudgeMemory>>;
  readonly violations: readonly Violation[];
}

const isDiskWrite = (type: EventType) => type === 'disk/write-started' || type === 'disk/durable';

const isRecoveryReset = (type: EventType) =>
  type === 'raftstore/leader-forced' ||
  type === 'raftstore/region-recreated' ||
  type === 'raftstore/region-salvaged' ||
  type === 'raftstore/members-edited';

export class InvariantMonitor {
  readonly #judges: readonly Judge[];
  readonly #past = new RaftPast();
  readonly #judgesByType = new Map<EventType, Judge[]>();
  readonly #replicationJudges: readonly Judge[];
  readonly #needsRaftWrites: boolean;
  readonly #violations = new Map<Judge, Violation>();

  constructor(judges: readonly Judge[] = allJudges()) {
    this.#judges = judges;
    for (const judge of judges) {
      for (const type of judge.reads) {
        assert(!isUnjudged(type), `${judge.id} reads ${type}, which is not passed to judges`);
        const others = this.#judgesByType.get(type);
        if (others === undefined) this.#judgesByType.set(type, [judge]);
        else others.push(judge);
      }
    }
    this.#needsRaftWrites = judges.some(
      ({ reads, skipsReplication }) => reads.some(isDiskWrite) && !skipsReplication,
    );
    this.#replicationJudges = judges.filter(
      ({ reads, skipsReplication }) => reads.includes('network/sent') && !skipsReplication,
    );
  }

  #judgesOf(type: EventType, record: JournalRecord): readonly Judge[] | undefined {
    if (type === 'network/sent') {
      const { message } = (record as RecordOf<typeof type>).event;
      if (message.type === 'raft' && isReplication(message.message.msgType))
        return this.#replicationJudges;
    } else if (isDiskWrite(type) && !this.#needsRaftWrites) {
      if ((record as RecordOf<typeof type>).event.queue === 'raft') return undefined;
    }
    return this.#judgesByType.get(type);
  }

  /** Judges the journal's next records, which must come in order and without gaps. Returns the new violations. */
  observe(records: readonly JournalRecord[]): Violation[] {
    const found: Violation[] = [];
    for (const record of records) {
      const { type } = record.event;
      if (isUnjudged(type)) continue;
      const judges = this.#judgesOf(type, record);
      if (judges !== undefined) {
        for (let i = 0; i < judges.length; i++) {
          const judge = judges[i]!;
          if (this.#violations.size > 0 && this.#violations.has(judge)) continue;
          const finding = judge.find(record, this.#past);
          if (finding === null || isExempt(finding, this.#past.txns)) continue;
          const violation = violationOf(judge, record, finding);
          this.#violations.set(judge, violation);
          found.push(violation);
        }
      }
      this.#past.take(record, type);
      if (isRecoveryReset(type))
        for (const judge of this.#judges)
          judge.forget?.((record as RecordOf<typeof type>).event.described, this.#past.losses);
    }
    return found;
  }

  save(): SavedInvariantMonitor {
    const memories = this.#judges.flatMap(({ id, memory }) =>
      memory === undefined ? [] : [[id, memory] as const],
    );
    return {
      past: this.#past.save(),
      memories: Object.fromEntries(memories),
      violations: [...this.#violations.values()],
    };
  }

  /** Restores the judges' state. Call it on a new monitor, with a structured clone of what `save` returned. */
  load({ past, memories, violations }: SavedInvariantMonitor): void {
    this.#past.load(past);
    for (const judge of this.#judges) {
      const saved = memories[judge.id];
      if (judge.memory !== undefined && saved !== undefined) restoreMemory(judge.memory, saved);
      const violation = violations.find((found) => found.judge === judge.id);
      if (violation !== undefined) this.#violations.set(judge, violation);
    }
  }

  /** Like `load`, for a state that another monitor still uses. */
  loadCopy(saved: SavedInvariantMonitor): void {
    this.load(structuredClone(saved));
  }

  /** Returns each judge's verdict so far, in the order the judges were passed to the constructor. */
  verdicts(): InvariantStatus[] {
    return this.#judges.map((judge) => {
      const { id, name } = judge;
      const violation = this.#violations.get(judge);
      return violation === undefined
        ? { id, name, holds: true }
        : { id, name, holds: false, violation };
    });
  }
}
