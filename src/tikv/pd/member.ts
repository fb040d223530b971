// One member of a PD group. The members elect a Raft leader, and only that one may write the leader's key. Whoever has
// the key serves, for as long as a majority renews its lease. A successor first waits until that lease has surely ended,
// so no two members ever serve at once. (PD: server/server.go leaderLoop, pkg/member, pkg/election/lease.go)

import type { Rng } from '../../base/rng.ts';
import { microsOf, type SettingName, type Settings } from '../config.ts';
import type { DiskImage } from '../disk.ts';
import { PD_NODE, pdNodes, type Micros, type NodeId } from '../ids.ts';
import type { Sink } from '../outbox.ts';
import { decide } from '../rules/decide.ts';
import type { PdCommand } from './command.ts';
import { Etcd, type Applied, type EtcdRequest } from './etcd.ts';
import type { PdEvent, StepDownReason } from './event.ts';
import { deleteByRevision, leaderLease, tsoStaysCleared, waitOutLease } from './group-rules.ts';
import type { PdOrder, PdRaftMessage, PdRequest, PdResponse } from './message.ts';
import { Office } from './office.ts';
import { LOGICAL_MAX } from './tso.ts';

const TICK_TIMER = 'member-tick';
const LEASE_TIMER = 'member-lease';
/** A member that has won this often in a row within this time lets another one lead. (PD: the same) */
const CAMPAIGNS_MAX = 3;
const CAMPAIGNS_WITHIN: Micros = 300_000_000;

/** How long a leader may serve after a majority has confirmed it. */
export const leaseOf = (settings: Settings): Micros =>
  Math.max(microsOf(settings['pd.lease']), electionTimeout(settings));

/** The holder's clock may lose a tenth while the successor's gains a tenth, and 1.1 / 0.9 is below 5 / 4. */
const leaseWaitOf = (settings: Settings): Micros => Math.ceil((leaseOf(settings) * 5) / 4);

const tickOf = (settings: Settings): Micros =>
  microsOf(settings['raftstore.raft-base-tick-interval']);

const electionTimeout = (settings: Settings): Micros =>
  tickOf(settings) * settings['raftstore.raft-election-timeout-ticks'];

export interface MemberOptions {
  readonly id: NodeId;
  /** Its clock is monotonic: it may drift, but setting the time of day does not move it. */
  readonly sink: Sink<PdResponse | PdOrder | PdRaftMessage, PdEvent>;
  /** The time of day. */
  readonly wall: () => Micros;
  readonly settings: Settings;
  readonly rng: Rng;
  /** Rules that are broken on purpose, now. */
  readonly broken: { readonly rules: readonly string[] };
}

interface MemberState {
  ticks: number;
  /** What it last asked of the group. It asks for the same again only after an election timeout. */
  asked: string;
  askedAt: Micros;
  /** When it won the key, since another member last had it. */
  wins: readonly Micros[];
  /** The timestamp that it holds outside a leadership; 0: it is cleared. */
  leftover: number;
}

type Saved = ReturnType<Member['save']>;

export class Member {
  readonly #options: MemberOptions;
  readonly #etcd: Etcd;
  readonly #state: MemberState;
  #office: Office | null;

  constructor(options: MemberOptions, disk: DiskImage, saved?: Saved) {
    this.#options = options;
    this.#etcd = new Etcd(options, disk, saved?.etcd);
    this.#state = { ticks: 0, asked: '', askedAt: 0, wins: [], leftover: 0, ...saved?.state };
    this.#office = saved?.office ? new Office(options.sink, options, saved.office) : null;
  }

  /** The first member of a new group does not wait for an election timeout. */
  start(): void {
    const { id, sink, settings } = this.#options;
    sink.emit({ type: 'pd/member-changed', role: 'Follower', term: this.#etcd.term });
    if (id === PD_NODE && this.#etcd.term === 0) this.#etcd.campaign();
    sink.timer(TICK_TIMER, sink.now + tickOf(settings));
  }

  // ---- inputs ----------------------------------------------------------------------------------------------

  /** Comes before every input, because the member may have been paused for longer than its lease. */
  checkLease(): void {
    if (this.#office !== null && !this.#hasLease()) this.#stepDown('lease-expired');
  }

  #leaseEnd = (): Micros => (this.#etcd.confirmedAt ?? -Infinity) + leaseOf(this.#options.settings);

  #hasLease(): boolean {
    const { sink, broken } = this.#options;
    return decide(leaderLease, { now: sink.now, leaseEnd: this.#leaseEnd() }, broken.rules).holds;
  }

  onRaftMessage(message: PdRaftMessage): void {
    this.#etcd.onMessage(message);
  }

  onPersisted(write: number): void {
    this.#etcd.onPersisted(write);
  }

  onRequest(from: NodeId, request: PdRequest): void {
    const { id, call } = request;
    const office = this.#office;
    if (call.type === 'get-members') this.#tellLeader({ to: from, id }, call.type);
    else if (call.type === 'tso' && office?.driver.isReady === false && this.#state.leftover > 0)
      this.#giveLeftover({ to: from, id }, call.count);
    else if (office?.onRequest(from, request) !== true) this.#tellLeader({ to: from, id });
  }

  #tellLeader(
    { to, id }: { readonly to: NodeId; readonly id: number },
    type: 'get-members' | 'not-leader' = 'not-leader',
  ): void {
    const { key } = this.#etcd;
    const isStale = key.leader === this.#options.id && this.#office === null;
    const answer = isStale ? { type, leader: null, revision: 0 } : { type, ...key };
    this.#options.sink.send(to, { type: 'pd-response', id, answer });
  }

  /** Only without the rule `pd/tso-stays-cleared`: the member takes what it holds for a timestamp that it has loaded. */
  #giveLeftover({ to, id }: { readonly to: NodeId; readonly id: number }, count: number): void {
    const { sink } = this.#options;
    const timestamp = (this.#state.leftover += count);
    sink.emit({ type: 'pd/tso-given', to, timestamp, count });
    sink.send(to, { type: 'pd-response', id, answer: { type: 'tso', timestamp, count } });
  }

  onTimer(name: string): void {
    if (name === TICK_TIMER) this.#tick();
    else if (name !== LEASE_TIMER) this.#office?.driver.onTimer(name);
  }

  #tick(): void {
    const { sink, settings } = this.#options;
    const etcd = this.#etcd;
    etcd.tick();
    const third = Math.ceil(settings['raftstore.raft-election-timeout-ticks'] / 3);
    const every = Math.min(settings['raftstore.raft-heartbeat-ticks'], third);
    if (++this.#state.ticks % every === 0) etcd.keepAlive();
    for (const call of this.#office?.takeOverdue() ?? []) this.#tellLeader(call);
    const isStalled = sink.now - (etcd.writingSince ?? sink.now) > 2 * leaseOf(settings);
    if (isStalled && etcd.isLeader) this.#handOver(etcd.successor(), 'slow-disk');
    sink.timer(TICK_TIMER, sink.now + tickOf(settings));
  }

  configured(name: SettingName): void {
    this.#office?.driver.configured(name);
  }

  command(command: PdCommand): void {
    const reason = this.#carryOut(command);
    if (reason !== null) this.#options.sink.emit({ type: 'pd/command-refused', command, reason });
  }

  #carryOut(command: PdCommand): string | null {
    const { id, settings } = this.#options;
    if (this.#office === null) return 'PD has no leader. Try again in a few seconds.';
    if (command.type !== 'transfer-pd-leader') {
      this.#office.driver.command(command);
      return null;
    }
    const member = command.member ?? this.#etcd.successor();
    if (member === id) return `${id.toUpperCase()} is already the leader.`;
    if (!pdNodes(settings['pd.members']).includes(member)) return `PD has no member ${member}.`;
    this.#handOver(member, 'resigned');
    return null;
  }

  // ---- leadership ------------------------------------------------------------------------------------------

  /** After each input: does all that has become possible. */
  settle(): void {
    const { sink } = this.#options;
    for (;;) {
      this.#decide();
      const applied = this.#etcd.handleReady();
      if (applied === null) break;
      for (const each of applied) this.#onApplied(each);
    }
    if (this.#office !== null && this.#leaseEnd() > sink.now)
      sink.timer(LEASE_TIMER, this.#leaseEnd());
  }

  #decide(): void {
    const etcd = this.#etcd;
    const office = this.#office;
    if (office !== null && (!etcd.isLeader || etcd.term !== office.term))
      this.#stepDown('lost-raft');
    else if (office !== null && etcd.key.revision !== office.revision)
      this.#stepDown('key-deleted');
    if (this.#office === null) return this.#seekKey();
    const proposal = this.#office.takeProposal();
    if (proposal !== null) etcd.propose(proposal);
  }

  #seekKey(): void {
    const { id, sink, settings, broken } = this.#options;
    const etcd = this.#etcd;
    const { leader, revision } = etcd.key;
    // It knows that it has stopped serving, so nobody has to wait for its lease.
    if (leader === id) return this.#deleteKey(revision);
    if (leader !== null) this.#state.wins = [];
    if (!etcd.isInCharge) return;
    if (leader === null) return this.#campaign();
    const times = { now: sink.now, electedAt: etcd.electedAt, leaseWait: leaseWaitOf(settings) };
    if (decide(waitOutLease, times, broken.rules).holds) return this.#deleteKey(revision);
    const wait = times.electedAt + times.leaseWait - times.now;
    const awaited = `await/${etcd.term}`;
    if (this.#state.asked !== awaited)
      sink.emit({ type: 'pd/lease-awaited', holder: leader, wait });
    this.#state.asked = awaited;
    sink.timer(LEASE_TIMER, sink.now + wait);
  }

  #deleteKey(revision: number): void {
    // All members must apply the request in the same way, so the sender settles whether it may delete a newer key.
    const newerKey = { seenRevision: revision, currentRevision: revision + 1 };
    const isExact = !decide(deleteByRevision, newerKey, this.#options.broken.rules).holds;
    this.#ask(`delete/${revision}`, { type: 'delete-leader', revision: isExact ? revision : null });
  }

  #campaign(): void {
    const { id, sink } = this.#options;
    const state = this.#state;
    state.wins = state.wins.filter((at) => sink.now - at < CAMPAIGNS_WITHIN);
    if (state.wins.length < CAMPAIGNS_MAX)
      return this.#ask('campaign', { type: 'campaign', member: id, at: sink.now });
    const to = this.#etcd.successor();
    state.wins = [];
    sink.emit({ type: 'pd/campaign-yielded', to });
    this.#etcd.transferTo(to);
  }

  #ask(what: string, request: EtcdRequest): void {
    const { sink, settings } = this.#options;
    const state = this.#state;
    const asked = `${what}/${this.#etcd.term}`;
    if (state.asked === asked && sink.now - state.askedAt < electionTimeout(settings)) return;
    Object.assign(state, { asked, askedAt: sink.now });
    this.#etcd.propose(request);
  }

  #onApplied({ request, index, term }: Applied): void {
    const etcd = this.#etcd;
    if (request.type === 'txn' && request.revision === this.#office?.revision)
      this.#office.onCommitted(request.write);
    if (request.type !== 'campaign' || request.member !== this.#options.id) return;
    if (!etcd.isInCharge || term !== etcd.term || etcd.key.revision !== index) return;
    // A majority has stored the entry, and so has followed this member since it was proposed.
    etcd.confirm(request.at);
    if (this.#hasLease()) this.#takeOffice(term, index);
  }

  #takeOffice(term: number, revision: number): void {
    const { sink } = this.#options;
    if (this.#office !== null) this.#stepDown('key-deleted');
    this.#state.wins = [...this.#state.wins, sink.now];
    sink.emit({ type: 'pd/became-leader', term, revision });
    this.#office = new Office(sink, this.#options, { term, revision });
    this.#office.open({ meta: [...this.#etcd.rows] }, this.#options.broken.rules);
  }

  #stepDown(why: StepDownReason): void {
    const { sink, wall, broken } = this.#options;
    const unanswered = this.#office?.close() ?? [];
    this.#office = null;
    // Without the rule, the background update fills the cleared timestamp with the time of day.
    const isCleared = decide(tsoStaysCleared, { physicalMs: 0 }, broken.rules).holds;
    this.#state.leftover = isCleared ? 0 : Math.floor(wall() / 1000) * LOGICAL_MAX;
    sink.timer(LEASE_TIMER, null);
    sink.emit({ type: 'pd/stepped-down', why });
    for (const call of unanswered) this.#tellLeader(call);
  }

  /** The key is deleted first, because Raft takes no proposal during a transfer. (PD: ResignEtcdLeader) */
  #handOver(to: NodeId, why: StepDownReason): void {
    const office = this.#office;
    if (office !== null) {
      this.#stepDown(why);
      this.#deleteKey(office.revision);
    }
    this.#etcd.transferTo(to);
  }

  save() {
    return { etcd: this.#etcd.save(), state: this.#state, office: this.#office?.save() ?? null };
  }
}
