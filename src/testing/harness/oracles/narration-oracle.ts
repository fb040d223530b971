// Verifies the facts that the narrator's headlines assert (their `claims`) against the journal. To stay independent, it
// imports only types from `projections`.

import type {
  Claim,
  KeyStage,
  Narration,
} from '../../../projections/explanations/narrator/narration.ts';
import type { JournalRecord, LoomEvent } from '../../../sim/record.ts';
import { encodeKey } from '../../../tikv/mvcc/key.ts';
import { regionHolds } from '../../../tikv/raftstore/region.ts';
import { JournalFacts } from './journal-facts.ts';
import { isTurningPoint } from './turning-point-oracle.ts';
import { TrafficOracle } from './traffic-oracle.ts';

type ClaimOf<Type> = Extract<Claim, { readonly type: Type }>;

/**
 * The journal record that proves each kind of event claim. Null means that a separate claim of the same name proves it
 * instead.
 */
const RECORD_OF: Readonly<Record<ClaimOf<'event'>['event'], LoomEvent['type'] | null>> = {
  tie: null,
  traffic: null,
  discarded: null,
  'caught-up': null,
  'vote-refused': 'raft/voted',
  'prewrite-rejected': 'txn/prewrite-rejected',
  locked: 'mvcc/lock-written',
  'lock-settled': 'client/lock-settled',
  command: 'command/given',
  setup: 'command/given',
  operation: 'client/op-ended',
  load: 'client/op-ended',
  'client-died': 'client/trap-met',
  elections: 'raft/became-leader',
  splits: 'raftstore/region-split',
  merges: 'raftstore/region-merged',
  'merge-rolled-back': 'raftstore/merge-rolled-back',
  'replica-moves': 'pd/operator-ended',
  'leader-moves': 'pd/operator-ended',
  'pd-leader': 'pd/became-leader',
  'pd-refused': 'pd/command-refused',
  'store-down': 'pd/store-changed',
  'store-empty': 'pd/store-changed',
};

/** Extends `JournalFacts` with the progress of each log and each lock. */
class Evidence extends JournalFacts {
  /** The highest log index so far, under keys such as `saved s1 5`, `committed s1 5` and `logged 5`. */
  readonly #highest = new Map<string, number>();
  /** The transaction that has the lock, by store and key. */
  readonly #locks = new Map<string, unknown>();
  readonly traffic: TrafficOracle = new TrafficOracle(this);
  #previous: LoomEvent['type'] | null = null;
  /** Keyed by transaction and key. */
  readonly stages = new Map<string, KeyStage>();
  /** Keyed by transaction, key and blocking transaction. */
  readonly meetings = new Set<string>();

  highest = (...name: (string | number)[]): number => this.#highest.get(name.join(' ')) ?? 0;

  #raise(index: number, ...name: (string | number)[]): void {
    this.#highest.set(name.join(' '), Math.max(index, this.highest(...name)));
  }

  override take(record: JournalRecord): void {
    this.traffic.take(record);
    super.take(record);
    const { event, id } = record;
    this.#takeLogs(id.node, event);
    this.#takeLocks(id.node, event);
    this.#previous = event.type;
  }

  #takeLogs(store: string, event: LoomEvent): void {
    if (event.type === 'raftstore/persisted' || event.type === 'raftstore/snapshot-installed')
      this.#raise(event.index, 'saved', store, event.region);
    if (event.type === 'raftstore/peer-started')
      this.#raise(event.lastIndex, 'saved', store, event.region.id);
    if (event.type === 'raftstore/log-compacted')
      this.#raise(event.index, 'compacted', event.region);
    if (event.type === 'raft/committed') this.#raise(event.index, 'committed', store, event.region);
    if (event.type === 'raft/appended')
      this.#raise(event.entries.at(-1)?.index ?? 0, 'logged', event.region);
  }

  /** Tracks locks. Replicas apply only committed entries, so a lock written by any replica is committed in Raft. */
  #takeLocks(store: string, event: LoomEvent): void {
    if (event.type === 'mvcc/lock-written') {
      const name = `${event.startTs} ${event.key}`;
      this.#locks.set(`${store} ${event.key}`, event.startTs);
      if (!this.stages.has(name)) this.stages.set(name, 'locked');
    }
    // Ignore removals that follow a commit record. A restarted store reapplies old commits, which say nothing about its
    // newest lock.
    if (event.type === 'mvcc/lock-removed' && this.#previous !== 'mvcc/write-written') {
      const name = `${String(this.#locks.get(`${store} ${event.key}`))} ${event.key}`;
      if (this.stages.get(name) === 'locked') this.stages.set(name, 'unlocked');
    }
    if (event.type === 'mvcc/write-written')
      this.stages.set(
        `${event.startTs} ${event.key}`,
        event.writeType === 'Rollback' ? 'rolled-back' : 'committed',
      );
    if (event.type === 'client/lock-met' || event.type === 'txn/lock-wait-started')
      this.meetings.add(`${event.startTs} ${event.key} ${event.lockTs}`);
    if (event.type !== 'txn/prewrite-rejected' && event.type !== 'txn/lock-rejected') return;
    for (const error of event.errors) {
      if (error.kind === 'WriteConflict')
        this.meetings.add(`${event.startTs} ${error.key} ${error.conflictStartTs}`);
      if (error.kind === 'KeyIsLocked')
        this.meetings.add(`${event.startTs} ${error.key} ${error.lockVersion}`);
    }
  }
}

/** A transaction is committed once its primary key is or, with async commit, once all its keys are prewritten. */
function isCommitted(facts: Evidence, startTs: number): boolean {
  const prewrite = facts
    .all('client/txn-prewriting')
    .findLast(({ event }) => event.startTs === startTs)?.event;
  if (prewrite === undefined) return false;
  const stageOf = (key: string): KeyStage | undefined => facts.stages.get(`${startTs} ${key}`);
  const isAsync = (key: string): boolean =>
    stageOf(key) !== 'rolled-back' &&
    facts
      .all('mvcc/lock-written')
      .some(({ event }) => event.startTs === startTs && event.key === key && event.useAsyncCommit);
  return stageOf(prewrite.primary) === 'committed' || prewrite.keys.every(isAsync);
}

/**
 * Checks that a transaction preserves the total balance, by comparing each version that it wrote with the previous one.
 * This also catches lost updates.
 */
function isBalanced(facts: Evidence, startTs: number): boolean {
  const versions = facts
    .all('mvcc/write-written')
    .map(({ event }) => event)
    .filter(({ writeType }) => writeType === 'Put')
    .toSorted((a, b) => Number(a.commitTs) - Number(b.commitTs));
  const changes = new Map<string, number>();
  for (const { key, commitTs, shortValue } of versions.filter((each) => each.startTs === startTs)) {
    const before = versions.findLast((each) => each.key === key && each.commitTs < commitTs);
    changes.set(key, Number(shortValue) - Number(before?.shortValue));
  }
  return changes.size === 2 && [...changes.values()].reduce((a, b) => a + b) === 0;
}

function versionClaimHolds(
  facts: Evidence,
  { key, startTs, commitTs, value }: ClaimOf<'version'>,
): boolean {
  const txnEvents = [...facts.all('mvcc/write-written'), ...facts.all('mvcc/lock-written')]
    .map(({ event }) => event)
    .filter((event) => event.startTs === startTs);
  const commits = txnEvents.flatMap((event) => ('commitTs' in event ? event.commitTs : []));
  return (
    txnEvents.some((event) => event.key === key && (event.shortValue ?? value) === value) &&
    (commits.length > 0 ? commits.includes(commitTs) : isCommitted(facts, startTs))
  );
}

function regionClaimHolds(facts: Evidence, { region, is }: ClaimOf<'region'>): boolean {
  if (!facts.regions.has(region)) return false;
  switch (is) {
    case 'working':
      return facts.works(region);
    case 'stopped':
      return !facts.works(region);
    case 'vacant': {
      const leader = facts.leader(region) ?? '';
      const term = facts.roles.get(`${leader} ${region}`)?.term ?? 0;
      const isChallenged = facts
        .holders(region)
        .some((store) => (facts.roles.get(`${store} ${region}`)?.term ?? 0) > term);
      return isChallenged || !facts.couldLead(region, leader);
    }
    case 'forced':
      return facts.all('raftstore/leader-forced').some(({ event }) => event.region === region);
    case 'split-off':
      return facts
        .all('raftstore/region-split')
        .some(
          ({ event }) => event.region !== region && event.regions.some(({ id }) => id === region),
        );
  }
}

/** Three round trips at the longest delay that Tune accepts. */
const UNSTEADY_TIME = 6_000_000;

/** A control that no command has set has the value that the cluster began with, which the records do not show. */
function tunedClaimHolds(facts: Evidence, { control, value }: ClaimOf<'tuned'>): boolean {
  const values = facts
    .all('command/given')
    .flatMap(({ event: { command } }) =>
      command.type === 'tune' && command.control === control ? command.value : [],
    );
  return (values.at(-1) ?? value) === value;
}

function statusOf(facts: Evidence, op: number): string | null {
  if (facts.open.has(op)) return 'open';
  const ended = facts.all('client/op-ended').findLast(({ event }) => event.op === op);
  return ended?.event.outcome.status ?? (facts.requests.has(op) ? 'abandoned' : null);
}

/** Whether a node has a bad disk, is not up, or is cut off from some running node. */
const isOut = (facts: Evidence, node: string): boolean =>
  facts.badDisks.has(node) ||
  !facts.talk(node, node) ||
  [...facts.status].some(([other, status]) => status === 'up' && !facts.talk(node, other));

/** Whether the journal supports the claim at time `now`. */
function holds(facts: Evidence, claim: Claim, now: number): boolean {
  const isSince = (since: number, ...types: LoomEvent['type'][]): boolean =>
    types.some((type) => (facts.all(type).at(-1)?.at ?? -1) >= since);
  switch (claim.type) {
    case 'node':
      return claim.is === 'out'
        ? isOut(facts, claim.node)
        : facts.status.get(claim.node) === claim.is;
    case 'died':
      return [
        ...facts.all('node/killed'),
        ...facts.all('node/destroyed'),
        ...facts.all('node/panicked'),
      ].some(({ at, event }) => event.node === claim.node && at >= claim.since);
    case 'pd-out':
      return facts.pd() === null;
    case 'regions':
      return facts.regions.size === claim.count;
    case 'replicas':
      return (
        facts.ids().filter((id) => facts.holders(id).includes(claim.store)).length === claim.count
      );
    case 'region':
      return regionClaimHolds(facts, claim);
    case 'leads':
    case 'led': {
      const { store, region, key } = claim;
      const range = facts.regions.get(region);
      if (range === undefined || (key !== undefined && !regionHolds(range, encodeKey(key))))
        return false;
      if (claim.type === 'leads') return facts.leader(region) === store;
      return facts
        .all('raft/became-leader')
        .some(({ node, event }) => node === store && event.region === region);
    }
    case 'campaigned':
      return isSince(claim.since, 'raft/became-pre-candidate', 'raft/became-candidate');
    case 'recovered':
      return isSince(
        claim.since,
        'raftstore/leader-forced',
        'raftstore/region-recreated',
        'raftstore/region-salvaged',
        'raftstore/members-edited',
      );
    case 'entry':
      return (
        facts.highest('logged', claim.region) >= claim.index &&
        claim.savedBy.every((store) => facts.highest('saved', store, claim.region) >= claim.index)
      );
    case 'inherited':
      return (
        facts.highest('saved', claim.store, claim.region) >=
        facts.highest('committed', claim.from, claim.region)
      );
    case 'op':
      return statusOf(facts, claim.op) === claim.is;
    case 'txn':
      if (claim.is === 'balanced') return isBalanced(facts, claim.startTs);
      return isCommitted(facts, claim.startTs) === (claim.is === 'committed');
    case 'key':
      return (facts.stages.get(`${claim.startTs} ${claim.key}`) ?? 'untouched') === claim.is;
    case 'version':
      return versionClaimHolds(facts, claim);
    case 'conflict':
      return facts
        .all('client/txn-ended')
        .every(({ event }) => event.startTs !== claim.startTs || event.status !== 'committed');
    case 'met':
      return facts.meetings.has(`${claim.startTs} ${claim.key} ${claim.holder}`);
    case 'operator': {
      const created = facts
        .all('pd/operator-created')
        .findLast(({ event }) => event.operator.id === claim.id);
      const finished = facts
        .all('pd/operator-step-finished')
        .filter(({ at, event }) => event.operator === claim.id && at >= (created?.at ?? 0));
      return facts.operators.has(claim.id) && finished.length === claim.step;
    }
    case 'load':
      return facts.loads.has(claim.client);
    case 'tuned':
      return tunedClaimHolds(facts, claim);
    case 'voters':
      return (
        facts.regions.get(claim.region)?.peers.filter(({ role }) => role !== 'Learner').length ===
        claim.count
      );
    case 'unsteady':
      return (
        regionClaimHolds(facts, { type: 'region', region: claim.region, is: 'vacant' }) ||
        [...facts.all('raft/became-pre-candidate'), ...facts.all('raft/became-leader')].some(
          ({ at, event }) => event.region === claim.region && now - at <= UNSTEADY_TIME,
        )
      );
    case 'took': {
      const started = facts.all('client/op-started').findLast(({ event }) => event.op === claim.op);
      const ended = facts.all('client/op-ended').findLast(({ event }) => event.op === claim.op);
      return ended?.event.outcome.status === 'ok' && ended.at - (started?.at ?? 0) === claim.time;
    }
    case 'given':
      return facts
        .all('command/given')
        .some(({ at, event }) => at === claim.at && event.command.type === claim.command);
    case 'event': {
      const type = RECORD_OF[claim.event];
      return type === null || facts.all(type).some(({ at }) => at === claim.at);
    }
    case 'behind':
      // Why's oracle checks the need, which Why and the headline take from the same place.
      return claim.need === undefined || claim.need.at <= now;
    case 'needs-snapshot':
      return (
        facts.highest('compacted', claim.region) > facts.highest('saved', claim.store, claim.region)
      );
    case 'tie':
    case 'gap':
    case 'stranded':
    case 'discarded':
    case 'retried':
    case 'caught-up':
    case 'asked':
      return isTurningPoint(facts, claim);
    case 'traffic':
    case 'earlier':
    case 'dip':
      return facts.traffic.holds(claim, now);
    case 'violation':
      return claim.at <= now;
  }
}

/** Checks the facts implied by the headline's kind, beyond those that it asserts explicitly. */
function fitsKind(facts: Evidence, { kind, claims }: Narration): boolean {
  const stages = claims.flatMap((claim) => (claim.type === 'key' ? claim.is : []));
  const isDecided = claims.some((claim) => claim.type === 'txn' && claim.is === 'committed');
  if (facts.stopped().length > 0) return ['stopped', 'forced', 'broken'].includes(kind);
  if (kind === 'locked') return !isDecided && stages.every((stage) => stage === 'locked');
  if (kind === 'safe' || kind === 'committed') return isDecided && stages.includes('locked');
  if (kind === 'finished' || kind === 'both-finished')
    return stages.every((stage) => stage === 'committed' || stage === 'unlocked');
  return kind !== 'undone' || !isDecided;
}

export class NarrationOracle {
  #facts = new Evidence();

  get traffic(): TrafficOracle {
    return this.#facts.traffic;
  }

  /** Adds records. Record 0 resets the oracle, because it starts a new journal, as after an Undo. */
  take(records: readonly JournalRecord[]): void {
    for (const record of records) {
      if (record.n === 0) this.#facts = new Evidence();
      this.#facts.take(record);
    }
  }

  /** Lists the problems in a narration, given the records so far. */
  check(narration: Narration, at: number): string[] {
    const { what, kind, claims } = narration;
    const problems = claims
      .filter((claim) => !holds(this.#facts, claim, at))
      .map((claim) => `wrongly claims ${JSON.stringify(claim)}`);
    if (claims.length === 0) problems.push('claims nothing');
    if (!fitsKind(this.#facts, narration)) problems.push(`cannot be of the kind ${kind}`);
    return problems.map((problem) => `At ${at} µs, “${what}” ${problem}`);
  }
}
