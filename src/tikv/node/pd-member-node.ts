// Wraps one member of a multi-member PD as a simulation node, and routes each input to the method that handles it. (PD:
// server/server.go)

import { must } from '../../base/assert.ts';
import { clonePlain, type Plain } from '../../base/plain.ts';
import type { Rng } from '../../base/rng.ts';
import type { Micros, NodeId } from '../ids.ts';
import { Outbox } from '../outbox.ts';
import { Member, type MemberOptions } from '../pd/member.ts';
import type { NodeCommand } from './command.ts';
import type { TikvEvent } from './event.ts';
import type { NodeMessage } from './message.ts';
import type { CommonNodeOptions, Node, NodeInput, NodeOutput } from './node.ts';

interface Saved {
  readonly rng: Rng;
  readonly written: number;
  readonly now: Micros;
  readonly member: ReturnType<Member['save']>;
}

export class PdMemberNode implements Node {
  readonly id: NodeId;
  readonly #out = new Outbox<NodeMessage, TikvEvent>();
  readonly #broken: { rules: readonly string[] };
  readonly #options: MemberOptions;
  #wall: Micros = 0;
  /** Null until the node has booted. */
  #member: Member | null = null;

  constructor({ id, settings, rng, broken }: CommonNodeOptions, saved?: Plain) {
    this.id = id;
    this.#broken = { rules: broken };
    const wall = () => this.#wall;
    this.#options = { id, sink: this.#out, wall, settings, rng, broken: this.#broken };
    if (saved === undefined) return;
    const state = saved as unknown as Saved;
    this.#out.now = state.now;
    this.#out.written = state.written;
    this.#member = new Member(this.#options, state.member.etcd.disk, state.member);
    Object.assign(rng, state.rng);
  }

  step(input: NodeInput): NodeOutput {
    this.#out.now = input.now;
    this.#wall = input.wall ?? input.now;
    if (input.type === 'boot') this.#member = new Member(this.#options, input.disk);
    const member = must(this.#member, 'a member that has booted');
    member.checkLease();
    this.#dispatch(member, input);
    member.settle();
    return this.#out.take();
  }

  #dispatch(member: Member, input: NodeInput): void {
    switch (input.type) {
      case 'boot':
        return member.start();
      case 'message':
        if (input.message.type === 'pd-request') member.onRequest(input.from, input.message);
        if (input.message.type === 'pd-raft') member.onRaftMessage(input.message);
        return;
      case 'timer':
        return member.onTimer(input.name);
      case 'persisted':
        return member.onPersisted(input.n);
      case 'command':
        return this.#onCommand(member, input.command);
      // A failed send needs no handling, because Raft retransmits and callers retry.
      case 'send-failed':
        return;
    }
  }

  #onCommand(member: Member, command: NodeCommand): void {
    if (command.type === 'pd') member.command(command.request);
    if (command.type === 'break-rules') this.#broken.rules = command.rules;
    if (command.type !== 'configure') return;
    Object.assign(this.#options.settings, command.changes);
    member.configured(command.changes);
  }

  save(): Plain {
    const { written, now } = this.#out;
    const member = must(this.#member, 'a member that has booted').save();
    const saved: Saved = { rng: this.#options.rng, written, now, member };
    return clonePlain(saved) as unknown as Plain;
  }
}
