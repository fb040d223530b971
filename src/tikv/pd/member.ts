// One member of a PD group. The members elect a Raft leader, which then writes its name into the leader key. The holder
// of that key serves requests for as long as a majority renews its lease. A successor first waits for that lease to
// end, so two members never serve at once. (PD: server/server.go leaderLoop, pkg/member, pkg/election/lease.go)
//
// A member hands over after three wins in a row within five minutes, whereas the real PD also counts wins that are not
// in a row. It also hands over when a write has taken two leases, where the real PD loses its lease or resigns.

import type { Rng } from '../../base/rng.ts';
import { microsOf, type SettingChanges, type Settings } from '../config.ts';
import type { DiskImage } from '../disk.ts';
import { PD_NODE, pdNodes, type Micros, type NodeId } from '../ids.ts';
import type { Sink } from '../outbox.ts';
import { holds } from '../rules/decide.ts';
import type { PdCommand } from './command.ts';
import { Etcd, type Applied, type EtcdRequest } from './etcd.ts';
import type { PdEvent, StepDownReason } from './event.ts';
import { deleteByRevision, leaderLease, tsoStaysCleared, waitOutLease } from './group-rules.ts';
import type { PdOrder, PdRaftMessage, PdRequest, PdResponse } from './message.ts';
import { Leadership } from './leadership.ts';
import { LOGICAL_MAX } from './tso.ts';

const TICK_TIMER = 'member-tick';
const LEASE_TIMER = 'member-lease';
/** As in PD, a member that wins this many campaigns in a row within `CAMPAIGNS_WITHIN` lets another member lead. */
const CAMPAIGNS_MAX = 3;
const CAMPAIGNS_WITHIN: Micros = 300_000_000;

/** How long a leader may serve after a majority has confirmed it. */
export const leaseOf = (settings: Settings): Micros =>
  Math.max(microsOf(settings['pd.lease']), electionTimeout(settings));

/**
 * How long a successor waits for the old lease to end. The extra quarter allows the old leader's clock to run 10% slow
 * while the successor's runs 10% fast.
 */
const leaseWaitOf = (settings: Settings): Micros => Math.ceil((leaseOf(settings) * 5) / 4);

const tickOf = (settings: Settings): Micros =>
  microsOf(settings['raftstore.raft-base-tick-interval']);

const electionTimeout = (settings: Settings): Micros =>
  tickOf(settings) * settings['raftstore.raft-election-timeout-ticks'];

export interface MemberOptions {
  readonly id: NodeId;
  /** The sink's clock is monotonic. It may drift, but setting the time of day does not move it. */
  readonly sink: Sink<PdResponse | PdOrder | PdRaftMessage, PdEvent>;
  /** Returns the time of day, on which timestamps are based. */
  readonly wall: () => Micros;
  readonly settings: Settings;
  readonly rng: Rng;
  /** The rules that are currently switched off. */
  readonly broken: { readonly rules: readonly string[] };
}

interface MemberState {
  ticks: number;
  /** Identifies the member's latest proposal, so that it is not repeated before an election timeout has passed. */
  asked: string;
  askedAt: Micros;
  /** The times at which this member has acquired the leader key since another member last held it. */
  wins: readonly Micros[];
  /**
   * The timestamp that stays in the member's memory after it steps down. This is 0 unless the rule
   * `pd/tso-stays-cleared` is switched off.
   */
  leftover: number;
}

type Saved = ReturnType<Member['save']>;

export class Member {
  readonly #options: MemberOptions;
  readonly #etcd: Etcd;
  readonly #state: MemberState;
  #leadership: Leadership | null;

  constructor(options: MemberOptions, disk: DiskImage, saved?: Saved) {
    this.#options = options;
    this.#etcd = new Etcd(options, disk, saved?.etcd);
    this.#state = { ticks: 0, asked: '', askedAt: 0, wins: [], leftover: 0, ...saved?.state };
    this.#leadership = saved?.leadership
      ? new Leadership(options.sink, options, saved.leadership)
      : null;
  }

  /** Starts the member. The first member of a new group campaigns at once, without waiting for an election timeout. */
  start(): void {
    const { id, sink, settings } = this.#options;
    sink.emit({ type: 'pd/member-changed', role: 'Follower', term: this.#etcd.term });
    if (id === PD_NODE && this.#etcd.term === 0) this.#etcd.campaign();
    sink.timer(TICK_TIMER, sink.now + tickOf(settings));
  }

  // ---- inputs ----------------------------------------------------------------------------------------------

  /** Steps down if the lease has ended. This runs before every input, because the member may have been paused. */
  checkLease(): void {
    if (this.#leadership !== null && !this.#hasLease()) this.#stepDown('lease-expired');
  }

  #leaseEnd = (): Micros => (this.#etcd.confirmedAt ?? -Infinity) + leaseOf(this.#options.settings);

  #hasLease(): boolean {
    const { sink, broken } = this.#options;
    return holds(leaderLease, { now: sink.now, leaseEnd: this.#leaseEnd() }, broken.rules);
  }

  onRaftMessage(message: PdRaftMessage): void {
    this.#etcd.onMessage(message);
  }

  onPersisted(write: number): void {
    this.#etcd.onPersisted(write);
  }

  onRequest(from: NodeId, request: PdRequest): void {
    const { id, call } = request;
    const leadership = this.#leadership;
    if (call.type === 'get-members') this.#answerWithLeader({ to: from, id }, call.type);
    else if (
      call.type === 'tso' &&
      leadership?.driver.isReady === false &&
      this.#state.leftover > 0
    )
      this.#giveLeftover({ to: from, id }, call.count);
    else if (leadership?.onRequest(from, request) !== true)
      this.#answerWithLeader({ to: from, id });
  }

  #answerWithLeader(
    { to, id }: { readonly to: NodeId; readonly id: number },
    type: 'get-members' | 'not-leader' = 'not-leader',
  ): void {
    const { key } = this.#etcd;
    const isStale = key.leader === this.#options.id && this.#leadership === null;
    const answer = isStale ? { type, leader: null, revision: 0 } : { type, ...key };
    this.#options.sink.send(to, { type: 'pd-response', id, answer });
  }

  /**
   * Hands out timestamps from a value left over from an earlier leadership. This is the bug that `pd/tso-stays-cleared`
   * prevents.
   */
  #giveLeftover({ to, id }: { readonly to: NodeId; readonly id: number }, count: number): void {
    const { sink } = this.#options;
    const timestamp = (this.#state.leftover += count);
    sink.emit({ type: 'pd/tso-given', to, timestamp, count });
    sink.send(to, { type: 'pd-response', id, answer: { type: 'tso', timestamp, count } });
  }

  onTimer(name: string): void {
    if (name === TICK_TIMER) this.#tick();
    else if (name !== LEASE_TIMER) this.#leadership?.driver.onTimer(name);
  }

  #tick(): void {
    const { sink, settings } = this.#options;
    const etcd = this.#etcd;
    etcd.tick();
    const third = Math.ceil(settings['raftstore.raft-election-timeout-ticks'] / 3);
    const every = Math.min(settings['raftstore.raft-heartbeat-ticks'], third);
    if (++this.#state.ticks % every === 0) etcd.keepAlive();
    for (const call of this.#leadership?.takeOverdue() ?? []) this.#answerWithLeader(call);
    const isStalled = sink.now - (etcd.writingSince ?? sink.now) > 2 * leaseOf(settings);
    if (isStalled && etcd.isLeader) this.#handOver(etcd.successor(), 'slow-disk');
    sink.timer(TICK_TIMER, sink.now + tickOf(settings));
  }

  configured(changes: SettingChanges): void {
    this.#leadership?.driver.configured(changes);
  }

  command(command: PdCommand): void {
    const reason = this.#carryOut(command);
    if (reason !== null) this.#options.sink.emit({ type: 'pd/command-refused', command, reason });
  }

  #carryOut(command: PdCommand): string | null {
    const { id, settings } = this.#options;
    if (this.#leadership === null) return 'PD has no leader. Try again in a few seconds.';
    if (command.type !== 'transfer-pd-leader') {
      this.#leadership.driver.command(command);
      return null;
    }
    const member = command.member ?? this.#etcd.successor();
    if (member === id) return `${id.toUpperCase()} is already the leader.`;
    if (!pdNodes(settings['pd.members']).includes(member)) return `PD has no member ${member}.`;
    this.#handOver(member, 'resigned');
    return null;
  }

  // ---- leadership ------------------------------------------------------------------------------------------

  /** Runs after every input. It updates the leadership and processes Raft's output until nothing is left to do. */
  settle(): void {
    const { sink } = this.#options;
    for (;;) {
      this.#updateLeadership();
      const applied = this.#etcd.handleReady();
      if (applied === null) break;
      for (const each of applied) this.#onApplied(each);
    }
    if (this.#leadership !== null && this.#leaseEnd() > sink.now)
      sink.timer(LEASE_TIMER, this.#leaseEnd());
  }

  #updateLeadership(): void {
    const etcd = this.#etcd;
    const leadership = this.#leadership;
    if (leadership !== null && (!etcd.isLeader || etcd.term !== leadership.term))
      this.#stepDown('lost-raft');
    else if (leadership !== null && etcd.key.revision !== leadership.revision)
      this.#stepDown('key-deleted');
    if (this.#leadership === null) return this.#acquireLeaderKey();
    const proposal = this.#leadership.takeProposal();
    if (proposal !== null) etcd.propose(proposal);
  }

  /**
   * Tries to acquire the leader key. The member waits for the old leader's lease to end, deletes the old key, and then
   * campaigns. Each call takes one of these steps.
   */
  #acquireLeaderKey(): void {
    const { id, sink, settings, broken } = this.#options;
    const etcd = this.#etcd;
    const { leader, revision } = etcd.key;
    // This member holds the key but has stopped serving, so there is no lease to wait for.
    if (leader === id) return this.#deleteKey(revision);
    if (leader !== null) this.#state.wins = [];
    if (!etcd.isInCharge) return;
    if (leader === null) return this.#campaign();
    const times = { now: sink.now, electedAt: etcd.electedAt, leaseWait: leaseWaitOf(settings) };
    if (holds(waitOutLease, times, broken.rules)) return this.#deleteKey(revision);
    const wait = times.electedAt + times.leaseWait - times.now;
    const awaited = `await/${etcd.term}`;
    if (this.#state.asked !== awaited)
      sink.emit({ type: 'pd/lease-awaited', holder: leader, wait });
    this.#state.asked = awaited;
    sink.timer(LEASE_TIMER, sink.now + wait);
  }

  #deleteKey(revision: number): void {
    // If `pd/delete-by-revision` is switched off, the request names no revision and deletes any leader's key. The
    // sender checks the rule, because all members must get the same result when they apply the request.
    const newerKey = { seenRevision: revision, currentRevision: revision + 1 };
    const isExact = !holds(deleteByRevision, newerKey, this.#options.broken.rules);
    this.#propose(`delete/${revision}`, {
      type: 'delete-leader',
      revision: isExact ? revision : null,
    });
  }

  #campaign(): void {
    const { id, sink } = this.#options;
    const state = this.#state;
    state.wins = state.wins.filter((at) => sink.now - at < CAMPAIGNS_WITHIN);
    if (state.wins.length < CAMPAIGNS_MAX)
      return this.#propose('campaign', { type: 'campaign', member: id, at: sink.now });
    const to = this.#etcd.successor();
    state.wins = [];
    sink.emit({ type: 'pd/campaign-yielded', to });
    this.#etcd.transferTo(to);
  }

  #propose(name: string, request: EtcdRequest): void {
    const { sink, settings } = this.#options;
    const state = this.#state;
    const proposalId = `${name}/${this.#etcd.term}`;
    if (state.asked === proposalId && sink.now - state.askedAt < electionTimeout(settings)) return;
    Object.assign(state, { asked: proposalId, askedAt: sink.now });
    this.#etcd.propose(request);
  }

  #onApplied({ request, index, term }: Applied): void {
    const etcd = this.#etcd;
    if (request.type === 'txn' && request.revision === this.#leadership?.revision)
      this.#leadership.onCommitted(request.write);
    if (request.type !== 'campaign' || request.member !== this.#options.id) return;
    if (!etcd.isInCharge || term !== etcd.term || etcd.key.revision !== index) return;
    // The campaign is committed, so a majority still followed this member after it made the proposal. It is therefore
    // safe to count the lease from the time of the proposal.
    etcd.confirm(request.at);
    if (this.#hasLease()) this.#becomeLeader(term, index);
  }

  #becomeLeader(term: number, revision: number): void {
    const { sink } = this.#options;
    if (this.#leadership !== null) this.#stepDown('key-deleted');
    this.#state.wins = [...this.#state.wins, sink.now];
    sink.emit({ type: 'pd/became-leader', term, revision });
    this.#leadership = new Leadership(sink, this.#options, { term, revision });
    this.#leadership.open({ meta: [...this.#etcd.rows] }, this.#options.broken.rules);
  }

  #stepDown(why: StepDownReason): void {
    const { sink, wall, broken } = this.#options;
    const unanswered = this.#leadership?.close() ?? [];
    this.#leadership = null;
    // If `pd/tso-stays-cleared` is switched off, simulate the bug that it prevents: the periodic update sets the
    // cleared timestamp to the time of day.
    const isCleared = holds(tsoStaysCleared, { physicalMs: 0 }, broken.rules);
    this.#state.leftover = isCleared ? 0 : Math.floor(wall() / 1000) * LOGICAL_MAX;
    sink.timer(LEASE_TIMER, null);
    sink.emit({ type: 'pd/stepped-down', why });
    for (const call of unanswered) this.#answerWithLeader(call);
  }

  /**
   * Resigns in favor of another member. The key is deleted first, because Raft accepts no proposals during a leader
   * transfer. (PD: ResignEtcdLeader)
   */
  #handOver(to: NodeId, why: StepDownReason): void {
    const leadership = this.#leadership;
    if (leadership !== null) {
      this.#stepDown(why);
      this.#deleteKey(leadership.revision);
    }
    this.#etcd.transferTo(to);
  }

  save() {
    return {
      etcd: this.#etcd.save(),
      state: this.#state,
      leadership: this.#leadership?.save() ?? null,
    };
  }
}
