// Sends a store's or client's calls to the PD member that it believes is the leader. If that member refuses, is
// unreachable or stays silent, it asks all members who the leader is, and resends its open calls there. A standalone PD
// needs none of this. (PD: client/servicediscovery; TiKV: components/pd_client/src/util.rs)
//
// A caller asks all members for the leader after a refusal or a silence. The real PD's callers also poll.

import { microsOf, type Settings } from '../config.ts';
import { PD_NODE, pdNodes, type Micros, type NodeId } from '../ids.ts';
import type { Sink } from '../outbox.ts';
import { isRoutineCall, type PdCall, type PdRequest, type PdResponse } from './message.ts';

const TIMER = 'pd-discovery';
/** The call id reserved for asking who leads PD. No other call uses it. */
const MEMBERS_CALL = 0;
/** The maximum number of calls kept for resending. Beyond that, the oldest is dropped. */
const OPEN_MAX = 1024;

interface OpenCall {
  readonly call: PdCall;
  readonly at: Micros;
  /**
   * A `refused` call must be resent. `checked` means that the member it went to has since confirmed that it is still the
   * leader.
   */
  readonly state: 'sent' | 'refused' | 'checked';
}

export interface PdClientOptions {
  readonly sink: Sink<PdRequest, never>;
  readonly settings: Settings;
  /** How long a caller waits for an answer. */
  readonly patience: () => Micros;
  readonly onNewLeader?: () => void;
}

export type SavedPdClient = ReturnType<PdClient['save']>;

export class PdClient {
  readonly #options: PdClientOptions;
  readonly #isGroup: boolean;
  readonly #open: Map<number, OpenCall>;
  #leader: NodeId;
  #revision: number;
  #isWatching: boolean;

  constructor(options: PdClientOptions, saved?: SavedPdClient) {
    this.#options = options;
    this.#isGroup = options.settings['pd.members'] > 1;
    this.#open = new Map(saved?.open);
    this.#leader = saved?.leader ?? PD_NODE;
    this.#revision = saved?.revision ?? 0;
    this.#isWatching = saved?.isWatching ?? false;
  }

  send(id: number, call: PdCall): void {
    const { sink } = this.#options;
    sink.send(this.#leader, { type: 'pd-request', id, call });
    // Do not track Region heartbeats for resending, because PD does not answer them.
    if (!this.#isGroup || call.type === 'region-heartbeat') return;
    const [oldest] = this.#open.size >= OPEN_MAX ? this.#open.keys() : [];
    if (oldest !== undefined) this.#open.delete(oldest);
    this.#open.set(id, { call, at: this.#open.get(id)?.at ?? sink.now, state: 'sent' });
    if (!this.#isWatching) this.#setRetryTimer();
  }

  /** Handles a response from PD. Returns true if it only says who leads PD, and so must not be passed on to the caller. */
  onResponse(from: NodeId, { id, answer }: PdResponse): boolean {
    if (!this.#isGroup) return false;
    if (answer.type !== 'not-leader' && answer.type !== 'get-members') {
      this.#open.delete(id);
      return false;
    }
    if (answer.type === 'not-leader') this.onUnreachable(from, id);
    if (answer.leader !== null && answer.revision > this.#revision)
      this.#switchLeader(answer.leader, answer.revision);
    else if (answer.type === 'get-members' && answer.leader === from && from === this.#leader)
      this.#onLeaderConfirmed();
    return true;
  }

  /** Handles a failed send. Returns true if the call will be resent, in which case the caller should keep waiting. */
  onUnreachable(to: NodeId, id: number): boolean {
    const open = this.#open.get(id);
    if (open !== undefined && to === this.#leader)
      this.#open.set(id, { ...open, state: 'refused' });
    return this.#isGroup;
  }

  #switchLeader(leader: NodeId, revision: number): void {
    this.#leader = leader;
    this.#revision = revision;
    this.#forgetOld();
    for (const [id, open] of Array.from(this.#open)) this.#resend(id, open);
    this.#options.onNewLeader?.();
  }

  #onLeaderConfirmed(): void {
    for (const [id, open] of Array.from(this.#open))
      if (open.state === 'refused') this.#resend(id, open);
      else this.#open.set(id, { ...open, state: 'checked' });
  }

  /** Resends a call. Heartbeats and routine calls are dropped instead, because the next one has newer data. */
  #resend(id: number, { call }: OpenCall): void {
    if (call.type === 'store-heartbeat' || isRoutineCall(id)) this.#open.delete(id);
    else this.send(id, call);
  }

  /** Handles the retry timer. Returns false for any other timer. */
  onTimer(name: string): boolean {
    if (name !== TIMER) return false;
    const { sink, settings } = this.#options;
    this.#forgetOld();
    const isLate = ({ state, at }: OpenCall) =>
      state === 'refused' || (state === 'sent' && sink.now - at >= this.#interval());
    if ([...this.#open.values()].some(isLate))
      for (const member of pdNodes(settings['pd.members']))
        sink.send(member, { type: 'pd-request', id: MEMBERS_CALL, call: { type: 'get-members' } });
    this.#isWatching = false;
    if (this.#open.size > 0) this.#setRetryTimer();
    return true;
  }

  #forgetOld(): void {
    const { sink, patience } = this.#options;
    for (const [id, { at }] of this.#open) if (sink.now - at >= patience()) this.#open.delete(id);
  }

  #setRetryTimer(): void {
    const { sink } = this.#options;
    this.#isWatching = true;
    sink.timer(TIMER, sink.now + this.#interval());
  }

  /** Returns the retry interval, which is longer than the PD group needs to commit a call and answer it. */
  #interval(): Micros {
    const { settings } = this.#options;
    const oneWayMs = settings['network.latency'] + settings['network.jitter'];
    return microsOf(Math.max(300, 5 * oneWayMs));
  }

  save() {
    const leader = this.#leader;
    const revision = this.#revision;
    const isWatching = this.#isWatching;
    return { open: [...this.#open], leader, revision, isWatching };
  }
}
