// How a store or a client reaches PD. It calls the member that it takes for the leader. If that one refuses, cannot be
// reached or stays silent, it asks all members who leads, and repeats its open calls there. With a lone PD it only sends.
// (PD: client/servicediscovery; TiKV: components/pd_client/src/util.rs)

import { microsOf, type Settings } from '../config.ts';
import { PD_NODE, pdNodes, type Micros, type NodeId } from '../ids.ts';
import type { Sink } from '../outbox.ts';
import { isRoutineCall, type PdCall, type PdRequest, type PdResponse } from './message.ts';

const TIMER = 'pd-discovery';
/** No caller numbers a call like this. */
const MEMBERS_CALL = 0;
/** Calls that are kept to be repeated; the oldest one gives way. */
const OPEN_MAX = 1024;

interface OpenCall {
  readonly call: PdCall;
  readonly at: Micros;
  /** `refused`: it has to be sent again. `checked`: the leader has said since that it still leads. */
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
    // PD does not answer a Region's heartbeat.
    if (!this.#isGroup || call.type === 'region-heartbeat') return;
    const [oldest] = this.#open.size >= OPEN_MAX ? this.#open.keys() : [];
    if (oldest !== undefined) this.#open.delete(oldest);
    this.#open.set(id, { call, at: this.#open.get(id)?.at ?? sink.now, state: 'sent' });
    if (!this.#isWatching) this.#watch();
  }

  /** True if the answer is about the group, and so not for the caller. */
  onResponse(from: NodeId, { id, answer }: PdResponse): boolean {
    if (!this.#isGroup) return false;
    if (answer.type !== 'not-leader' && answer.type !== 'get-members') {
      this.#open.delete(id);
      return false;
    }
    if (answer.type === 'not-leader') this.onUnreachable(from, id);
    if (answer.leader !== null && answer.revision > this.#revision)
      this.#turnTo(answer.leader, answer.revision);
    else if (answer.type === 'get-members' && answer.leader === from && from === this.#leader)
      this.#confirmed();
    return true;
  }

  /** True if the call will be repeated, so that the caller should keep waiting. */
  onUnreachable(to: NodeId, id: number): boolean {
    const open = this.#open.get(id);
    if (open !== undefined && to === this.#leader)
      this.#open.set(id, { ...open, state: 'refused' });
    return this.#isGroup;
  }

  #turnTo(leader: NodeId, revision: number): void {
    this.#leader = leader;
    this.#revision = revision;
    this.#forgetOld();
    for (const [id, open] of Array.from(this.#open)) this.#repeat(id, open);
    this.#options.onNewLeader?.();
  }

  #confirmed(): void {
    for (const [id, open] of Array.from(this.#open))
      if (open.state === 'refused') this.#repeat(id, open);
      else this.#open.set(id, { ...open, state: 'checked' });
  }

  /** The next heartbeat or routine call has newer figures. */
  #repeat(id: number, { call }: OpenCall): void {
    if (call.type === 'store-heartbeat' || isRoutineCall(id)) this.#open.delete(id);
    else this.send(id, call);
  }

  /** True if the timer belongs to this object. */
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
    if (this.#open.size > 0) this.#watch();
    return true;
  }

  #forgetOld(): void {
    const { sink, patience } = this.#options;
    for (const [id, { at }] of this.#open) if (sink.now - at >= patience()) this.#open.delete(id);
  }

  #watch(): void {
    const { sink } = this.#options;
    this.#isWatching = true;
    sink.timer(TIMER, sink.now + this.#interval());
  }

  /** Longer than a call that the group has to commit. */
  #interval(): Micros {
    const { settings } = this.#options;
    const way = settings['network.latency'] + settings['network.jitter'];
    return microsOf(Math.max(300, 5 * way));
  }

  save() {
    const leader = this.#leader;
    const revision = this.#revision;
    const isWatching = this.#isWatching;
    return { open: [...this.#open], leader, revision, isWatching };
  }
}
